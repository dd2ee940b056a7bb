import { expect, test } from 'vitest';
import { paxosTraceBuilder } from '../testing/harness/paxos-trace-builder.ts';
import { pbftTraceBuilder } from '../testing/harness/pbft-trace-builder.ts';
import { multiPaxosTraceBuilder } from '../testing/harness/multi-paxos-trace-builder.ts';
import { TraceBuilder } from '../testing/harness/trace-builder.ts';
import { checkersNamed, nodeFactoryOf, presentationOfTrace, useProtocols } from '../harness/protocol/registry.ts';
import { releasedTasks } from '../tools/lessons/released-tasks.ts';
import { protocols, shippedProtocols } from './index.ts';
import { multiPaxos } from './multi-paxos/index.ts';
import { paxos } from './paxos/index.ts';
import { pbft } from './pbft/index.ts';
import { raft } from './raft/index.ts';

test('detects the protocol from a trace', () => {
  const log = { currentTerm: 1, log: [] };
  const runs = [
    paxosTraceBuilder().events,
    multiPaxosTraceBuilder().events,
    pbftTraceBuilder().events,
    new TraceBuilder({ S1: log, C1: {} }).events,
    [],
  ];
  expect(runs.map(presentationOfTrace)).toEqual(
    [paxos, multiPaxos, pbft, raft, raft].map(({ presentation }) => presentation),
  );
});

test('maps a part to the protocol that defines it, not to those that reuse it', () => {
  expect([nodeFactoryOf('machine'), nodeFactoryOf('prepare'), nodeFactoryOf('replica'), nodeFactoryOf('pbft')]).toEqual(
    [raft.factories[0], paxos.factories[0], multiPaxos.factories[0], pbft.factories[0]],
  );
});

test('a part of no protocol gets the Raft fixture, whatever the order of the protocols', ({ onTestFinished }) => {
  onTestFinished(() => useProtocols(protocols, shippedProtocols));
  useProtocols(protocols.toReversed());
  expect(nodeFactoryOf('courseExercise')).toBe(raft.factories[0]);
});

test('checker names are unique across the shipped protocols', () => {
  const names = shippedProtocols.flatMap(({ checkers }) => Object.keys(checkers));
  expect(new Set(names).size).toBe(names.length);
  expect(checkersNamed(names)).toHaveLength(names.length);
  expect(() => checkersNamed(['NO-SUCH'])).toThrow(/^No protocol has a rule “NO-SUCH”. There are .*MAJORITY/);
});

test('the protocol of every shipped task counts as shipped', () => {
  const tasks = shippedProtocols.flatMap(({ factories }) => factories.flatMap((one) => Object.values(one.tasks)));
  expect(tasks.toSorted()).toEqual(releasedTasks.map(({ id }) => id).toSorted());
});
