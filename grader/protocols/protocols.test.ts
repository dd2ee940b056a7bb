import { expect, test } from 'vitest';
import { handMadePaxos } from '../testing/harness/hand-made-paxos.ts';
import { handMadePbft } from '../testing/harness/hand-made-pbft.ts';
import { handMadeReplicas } from '../testing/harness/hand-made-replicas.ts';
import { HandMade } from '../testing/harness/hand-made.ts';
import { checkersNamed, kitOf, speakerIn } from '../harness/protocol/known.ts';
import { protocols } from './index.ts';
import { multiPaxos } from './multi-paxos/index.ts';
import { paxos } from './paxos/index.ts';
import { pbft } from './pbft/index.ts';
import { raft } from './raft/index.ts';
import './index.ts';

test('a run tells what is spoken in it', () => {
  const log = { currentTerm: 1, log: [] };
  const runs = [
    handMadePaxos().events,
    handMadeReplicas().events,
    handMadePbft().events,
    new HandMade({ S1: log, C1: {} }).events,
    [],
  ];
  expect(runs.map(speakerIn)).toEqual([paxos, multiPaxos, pbft, raft, raft].map(({ telling }) => telling));
});

test('a part belongs to the protocol that it was written for, not to those that build on it', () => {
  expect([kitOf('machine'), kitOf('prepare'), kitOf('replica'), kitOf('pbft')]).toEqual([
    raft.kits[0],
    paxos.kits[0],
    multiPaxos.kits[0],
    pbft.kits[0],
  ]);
});

test('no two protocols have a rule of one name', () => {
  const names = protocols.flatMap(({ checkers }) => Object.keys(checkers));
  expect(new Set(names).size).toBe(names.length);
  expect(checkersNamed(names)).toHaveLength(names.length);
  expect(() => checkersNamed(['NO-SUCH'])).toThrow(`No protocol has a rule “NO-SUCH”. There are ${names.join(', ')}.`);
});
