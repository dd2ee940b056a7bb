import { describe, expect, test } from 'vitest';
import type { Condition } from '../../harness/cluster/script-step.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import { explainStall } from '../../explain/explain-stall.ts';
import { wrongFactOf } from '../../explain/wrong-fact-of.ts';
import { nodeFactoryOf } from '../../harness/protocol/registry.ts';
import { persistsBeforeReply } from '../../harness/suite/row.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { referenceParts } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import '../index.ts';
import { checkFields, checkPersisted, findWrongField } from './checked-steps.ts';
import { durability } from './checkers/durability.ts';
import { electionSafety } from './checkers/election-safety.ts';
import { replicationProgress } from './checkers/replication-progress.ts';
import { replyShape } from './checkers/reply-shape.ts';
import { logOf, allHoldEntry1, put, stepsWithin } from './script.ts';
import type { RequestVote } from './messages.ts';
import { freshRaftState } from './state.ts';

describe('checks of rows', () => {
  test('checkFields narrows its fact to the wrong field, and keeps the message of findWrongField', () => {
    const [state, expected] = [
      { role: 'leader', log: logOf(1, 1) },
      { role: 'leader', log: logOf(1, 2) },
    ];
    expect(checkFields(wrong.state(), state, expected, 'why')).toMatchObject({
      message: findWrongField(state, expected, 'why'),
      wrong: wrong.state('log', 1),
    });
    expect(checkFields(wrong.action('send', { to: 'S2' }), { term: 1 }, { term: 2 }, 'why')?.wrong).toEqual(
      wrong.action('send', { to: 'S2' }, 'term'),
    );
    expect(checkFields(wrong.result(), state, state, 'why')).toBeUndefined();
  });

  test('a missing write is a fact about the disk', () => {
    const before = freshRaftState();
    const outcome = { before, state: { ...before, votedFor: 'S2' }, result: null, effects: [], history: [] };
    expect(checkPersisted(outcome, ['currentTerm', 'votedFor'])?.wrong).toEqual(wrong.disk('votedFor'));
    expect(persistsBeforeReply([outcome])?.wrong).toEqual(wrong.disk());
  });
});

describe('checkers', () => {
  const request: RequestVote = { type: 'RequestVote', term: 2, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 };
  const cluster = () =>
    new TraceBuilder({ S1: { role: 'leader', currentTerm: 2, matchIndex: { S2: 5 }, nextIndex: { S2: 6 } }, S2: {} });

  test('name the peer whose index is wrong', () => {
    const factAfter = (change: object) => cluster().step('S1', change).violation(replicationProgress)?.wrong;
    expect(factAfter({ matchIndex: { S2: 4 } })).toEqual(wrong.state('matchIndex', 'S2'));
    expect(factAfter({ nextIndex: { S2: 5 } })).toEqual(wrong.state('nextIndex', 'S2'));
  });

  test('name the second of two leaders', () => {
    const trace = cluster().step('S1', {}).step('S2', { role: 'leader', currentTerm: 2 });
    expect(trace.violation(electionSafety)?.wrong).toEqual({ ...wrong.state('role'), node: 'S2' });
  });

  test('name the field that a reply lacks, or that is not on the disk', () => {
    const replying = (reply: object) =>
      cluster().stepAndPersist('S2', { currentTerm: 2 }).reply('S2', 'S1', request, reply);
    expect(replying({ term: 2 }).violation(replyShape)?.wrong).toEqual(
      wrong.action('reply', { term: 2 }, 'voteGranted'),
    );
    expect(replying({ term: 2, voteGranted: true }).violation(durability)?.wrong).toEqual(wrong.disk('votedFor'));
  });
});

describe('a run that misses an expectation', () => {
  const { until, elect } = stepsWithin(300);

  async function factOf(part: keyof typeof referenceParts, overrides: object, ...conditions: readonly Condition[]) {
    const factory = nodeFactoryOf(part);
    const parts = { ...referenceParts, [part]: { ...referenceParts[part], ...overrides } };
    const script = [
      ...elect('S1', 2),
      { do: 'ask', node: 'S1', message: put('x') } as const,
      ...conditions.map((condition) => until([condition], 'it waits')),
    ];
    const run = await runScenario({
      scenario: { name: 'a stall', ...allHoldEntry1(['S1', 'S2', 'S3']), script },
      seed: 1,
      open: openWith(factory.programOf(parts as never)),
      protocol: factory.view,
      checkers: [],
    });
    return wrongFactOf(run, explainStall(run));
  }

  test.each([
    ['leader', { onAppendEntriesReply: () => undefined }, { ...wrong.state('matchIndex', 'S2'), node: 'S1' }],
    ['commitment', { nextCommitIndex: () => 0 }, { ...wrong.state('commitIndex'), node: 'S1' }],
    ['machine', { applyCommitted: () => undefined }, { ...wrong.missing('apply', { index: 1 }), node: 'S2' }],
  ] as const)('is traced back to the stage of the %s', async (part, overrides, fact) => {
    expect(await factOf(part, overrides, { node: 'S2', field: 'lastApplied', atLeast: 2 })).toEqual(fact);
  });

  test('keeps the expected field if its value is too high', async () => {
    const field = { node: 'S2', field: 'commitIndex' };
    expect(await factOf('leader', {}, { ...field, atLeast: 2 }, { ...field, is: 1 })).toEqual({
      ...wrong.state('commitIndex'),
      node: 'S2',
    });
  });
});
