import { describe, expect, test } from 'vitest';
import * as silentTuples from '../../../../solutions/task-11-paxos-prepare/accepted/silent-tuples.ts';
import * as wholeNumbers from '../../../../solutions/task-11-paxos-prepare/accepted/whole-numbers.ts';
import * as onlyPromisers from '../../../../solutions/task-12-paxos-accept/accepted/only-promisers.ts';
import { explore as depthFirst } from '../../../../solutions/task-13-paxos-safety/accepted/depth-first.ts';
import { explore as byLayers } from '../../../../solutions/task-13-paxos-safety/accepted/layers.ts';
import { explore as byVotes } from '../../../../solutions/task-13-paxos-safety/accepted/safe-votes.ts';
import { explore } from '../../../../solutions/task-13-paxos-safety/paxos-safety.ts';
import { paxosParts } from '../../../testing/harness/reference-parts.ts';
import { sample } from '../../../testing/sample.ts';
import { assemblePaxos } from '../assemble.ts';
import type { PaxosParts } from '../parts.ts';
import type { PaxosModel, SearchResult } from '../safety.ts';
import { createPaxosModel, createAbstractModel } from './create-model.ts';
import { drawnProtocol } from './random-variant.ts';
import { findHistoryViolations } from '../checkers/history-rules.ts';
import type { Deviation } from './variant-model.ts';
import type { NodeModelSpec } from './node-model.ts';

const explorers = {
  'breadth first': explore,
  'depth first': depthFirst,
  'layer after layer': byLayers,
  'by votes': byVotes,
};

function protocol(habits: readonly Deviation[], at = 2, seed = 1): PaxosModel {
  return createAbstractModel(
    drawnProtocol(
      {
        habits,
        at,
        asks: [
          [1, 2],
          [2, 3],
        ],
      },
      seed,
      'a test',
    ),
  );
}

/** Replays a counterexample and returns the rules that it violates. */
function violatedRules(model: PaxosModel, { counterexample }: SearchResult): readonly string[] {
  let { start: state } = model;
  const events = (counterexample?.events ?? []).flatMap((event) => {
    const { state: next, happened } = model.step(state, event);
    state = next;
    return happened;
  });
  return findHistoryViolations({ acceptors: model.acceptors, events }).map(({ rule }) => rule);
}

describe.each(Object.entries(explorers))('searching %s', (_name, search) => {
  test.each(sample([1, 301]))('finds every unsafe deviation (seed %i)', (seed) => {
    const harmful: readonly (readonly [Deviation, number, number])[] = [
      ['tells-nothing', 2, 2],
      ['takes-back', 2, 2],
      ['accepts-below', 2, 2],
      ['forgets-promise', 2, 2],
      ['forgets-vote', 2, 2],
      ['loses-promise', 3, 2],
      ['own-value', 1, 2],
      ['one-promise', 1, 2],
      ['two-values', 1, 2],
      ['first-told', 1, 3],
      ['most-told', 1, 3],
      ['no-raise', 1, 3],
    ];
    for (const [deviation, at, ballots] of harmful) {
      const model = protocol([deviation], at, seed);
      const result = search(model, { ballots, stepsMax: 20_000 });
      expect([deviation, violatedRules(model, result)]).toEqual([
        deviation,
        expect.arrayContaining([result.counterexample?.violated]),
      ]);
    }
  });

  test('reaches chosen values and finds no violation in Paxos or its safe variants', () => {
    for (const habits of [
      [],
      ['promises-again'],
      ['promises-below'],
      ['crashes'],
      ['promises-again', 'promises-below', 'crashes'],
    ] satisfies Deviation[][]) {
      const { counterexample, statesWithChoice } = search(protocol(habits), { ballots: 2, stepsMax: 20_000 });
      expect([habits, counterexample, statesWithChoice > 0]).toEqual([habits, null, true]);
    }
  });

  test('misses deviations that need three ballots when limited to two', () => {
    for (const deviation of ['first-told', 'most-told'] as const)
      expect(search(protocol([deviation], 1), { ballots: 2, stepsMax: 20_000 }).counterexample).toBeNull();
  });

  test('reports no chosen value when acceptors never accept', () => {
    expect(search(protocol(['accepts-above']), { ballots: 2, stepsMax: 20_000 })).toMatchObject({
      statesWithChoice: 0,
      counterexample: null,
    });
  });
});

// Models built from real node code.

const twoProposers: NodeModelSpec = {
  kind: 'noded',
  acceptors: ['S1', 'S2', 'S3'],
  proposers: [
    { id: 'C1', asks: ['S1', 'S2'], value: 'a', times: 1 },
    { id: 'C2', asks: ['S2', 'S3'], value: 'b', times: 1 },
  ],
};

function nodeModel(
  parts: { readonly [P in keyof PaxosParts]?: Partial<PaxosParts[P]> },
  protocol: NodeModelSpec = twoProposers,
): PaxosModel {
  const { prepare, accept } = paxosParts;
  return createPaxosModel(
    protocol,
    assemblePaxos({ prepare: { ...prepare, ...parts.prepare }, accept: { ...accept, ...parts.accept } }),
    () => undefined,
  );
}

/** A scope that covers all ballots; each proposer's `times` bounds the search. */
const everyBallot = { ballots: 10, stepsMax: 100_000 };

describe('a model of the nodes of tasks 11 and 12', () => {
  test.each([
    ['the references', {}],
    ['accept requests only to acceptors that promised', { accept: onlyPromisers }],
  ])('has no counterexample: %s', (_name, parts) => {
    const { counterexample, states, statesWithChoice } = explore(nodeModel(parts), everyBallot);
    expect([counterexample, states > 100, statesWithChoice > 0]).toEqual([null, true, true]);
  });

  test('throws for code that awaits', () => {
    for (const prepare of [silentTuples, wholeNumbers])
      expect(() => explore(nodeModel({ prepare }), everyBallot)).toThrow(/waits can't be explored/);
  });

  test('has no counterexample with a third ballot', () => {
    const third = {
      ...twoProposers,
      proposers: twoProposers.proposers.map((proposer) =>
        proposer.id === 'C1' ? { ...proposer, times: 2 } : proposer,
      ),
    };
    expect(explore(nodeModel({}, third), everyBallot)).toMatchObject({ counterexample: null });
  });

  test('has a counterexample when a part is buggy', () => {
    const { prepare, accept } = paxosParts;
    const hidesVote: Partial<PaxosParts['prepare']> = {
      onPrepare: (state, message, ctx) => {
        const reply = prepare.onPrepare(state, message, ctx);
        return (reply as { readonly type?: string } | undefined)?.type === 'promise'
          ? { type: 'promise', n: message.n, acceptedN: null, acceptedV: null }
          : reply;
      },
    };
    const ignoresPromise: Partial<PaxosParts['accept']> = {
      onAccept: (state, message, ctx) => accept.onAccept(Object.assign(state, { promised: null }), message, ctx),
    };
    const proposesOwnValue: Partial<PaxosParts['accept']> = {
      startAccept: (state, _promises, ctx) => accept.startAccept(state, [], ctx),
    };
    for (const [parts, rule] of [
      [{ prepare: hidesVote }, 'AGREE'],
      [{ accept: ignoresPromise }, 'PROMISE-MONO'],
      [{ accept: proposesOwnValue }, 'P2C'],
    ] as const) {
      const model = nodeModel(parts);
      const result = explore(model, everyBallot);
      expect([result.counterexample?.violated, violatedRules(model, result)]).toEqual([
        rule,
        expect.arrayContaining([rule]),
      ]);
    }
  });
});

describe('a model given to submitted code', () => {
  test('returns frozen, memoized results and accepts copies of them', () => {
    const model = protocol([]);
    const [event] = model.events(model.start);
    expect([Object.isFrozen(model.start), Object.isFrozen(event), model.events(model.start)[0] === event]).toEqual([
      true,
      true,
      true,
    ]);
    const step = model.step(model.start, event as never);
    expect(model.step(structuredClone(model.start), structuredClone(event) as never)).toBe(step);
  });

  test('rejects states and events that it never returned', () => {
    const model = protocol([]);
    expect(() => model.events({ acceptors: {} })).toThrow(/that state did not come from this model/);
    expect(() => model.step(model.start, { n: 1, do: 'crash' })).toThrow(/can't happen in that state/);
  });

  test('differs between seeds', () => {
    const variants = [1, 2, 3, 4].map((seed) => JSON.stringify(drawnProtocol({ asks: [[1, 2]] }, seed, 'a test')));
    expect(new Set(variants).size).toBe(4);
  });
});
