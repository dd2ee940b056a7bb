import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { logLines } from '../../explain/transcript/event-log.ts';
import { diagramOf } from '../../learning/report/diagram/diagram-of.ts';
import { bindTo, type HiddenTestResult } from '../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../testing/harness/reference-parts.ts';
import { decode } from '../kernel/json.ts';
import type { CommitmentPart } from '../../protocols/raft/parts.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { LoadedModule } from '../protocol/node-factory.ts';
import type { Explored } from './verbs/explore.ts';
import type { TestLine } from './outcome.ts';
import { raftRules } from '../../protocols/raft/rules.ts';
import { put } from '../../protocols/raft/script.ts';

const file = fileURLToPath(import.meta.url);
const { commitment } = referenceParts;

const twoCommands: Explored = {
  name: 'three servers, S1 leads, two commands',
  servers: 3,
  network: 'immediate',
  setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
  may: [
    { do: 'ask', nodes: ['S1'], message: put('x'), times: 1 },
    { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
  ],
  goals: [
    {
      node: 'S1',
      when: [{ field: 'commitIndex', is: 2 }],
      otherwise: 'S1 never commits entry 2',
      rule: raftRules.commitment,
    },
  ],
  checkers: ['MAJORITY', 'LC', 'SMS'],
  statesMax: 50_000,
};

interface ExploreResult extends HiddenTestResult {
  readonly end: Extract<TestLine, { kind: 'end' }>;
  readonly lines: readonly TestLine[];
}

async function run(make: () => LoadedModule, explored: Partial<Explored> = {}): Promise<ExploreResult> {
  const bound = bindTo(make, file);
  const ended = await bound.runTest(() => bound.explore({ ...twoCommands, ...explored }));
  return { ...ended, lines: bound.lines, end: bound.lines.at(-1) as ExploreResult['end'] };
}

const withCommitment =
  (change: Partial<CommitmentPart>): (() => LoadedModule) =>
  () => ({ ...commitment, ...change });

describe('explore', () => {
  test('passes the reference, reports coverage and is deterministic', async () => {
    const first = await run(withCommitment({}));
    expect(first).toMatchObject({ verdict: 'pass', failure: undefined, runs: 1 });
    expect(first.end.reach?.['states explored']).toBe(first.events);
    expect(first.end.reach?.['commits by a leader']).toBeGreaterThan(0);
    expect(first.end.reach).not.toHaveProperty(['explorations cut at their bound']);
    expect((await run(withCommitment({}))).end).toEqual(first.end);
    expect(first.lines.some(({ kind }) => kind === 'alive')).toBe(true);
  });

  test('reports the shortest counterexample, replayed on real nodes', async () => {
    const { verdict, failure } = await run(
      withCommitment({ nextCommitIndex: ({ commitIndex, lastDurableSelf }) => Math.max(commitIndex, lastDurableSelf) }),
    );
    expect(verdict).toBe('fail');
    expect(failure).toMatchObject({
      rule: { id: 'MAJORITY' },
      during: twoCommands.name,
      servers: 3,
      summary: expect.stringContaining('S1 committed entry 1, which is only on the disk of S1') as unknown,
    });
    expect(failure?.seed).toBeUndefined();
    expect(failure?.states).toBeGreaterThan(0);
    expect(logLines(failure?.eventLog).join('\n')).toContain('client ──put x──▶ S1');
    const trace = decode(failure?.trace ?? null) as readonly TraceEvent[];
    expect(trace.at(-1)).toMatchObject({ kind: 'step', node: 'S1' });
  });

  test('reports an unreachable goal, without repeating the exploration to find its cause', async () => {
    const { verdict, failure, lines } = await run(
      withCommitment({ nextCommitIndex: ({ commitIndex }) => commitIndex }),
    );
    expect(verdict).toBe('fail');
    expect(failure).toMatchObject({
      rule: raftRules.commitment,
      summary: 'S1 never commits entry 2; the grader tried every order of events.',
    });
    // An `ended` line precedes every search for a cause.
    expect(lines.map(({ kind }) => kind)).not.toContain('ended');
  });

  test('reports a thrown error with its location', async () => {
    const { verdict, failure } = await run(
      withCommitment({
        nextCommitIndex: () => {
          throw new RangeError('no such index');
        },
      }),
    );
    expect(verdict).toBe('learner-error');
    expect(failure).toMatchObject({ during: expect.stringContaining(twoCommands.name) as unknown, location: { file } });
    expect(failure?.summary).toContain('no such index');
  });

  test('reports a malformed state', async () => {
    const follower = { onAppendEntries: (state: { log?: unknown }) => void (state.log = null) };
    const bound = bindTo(() => follower, file, {
      task: 'task-02-log-matching',
      part: 'follower',
      exports: ['onAppendEntries'],
    });
    const { verdict, failure } = await bound.runTest(() =>
      bound.explore({ ...twoCommands, goals: [], checkers: ['LM', 'LC'] }),
    );
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'G-SHAPE']);
  });

  test('detects hidden state', async () => {
    const { verdict, failure } = await run(() => {
      let calls = 0;
      return {
        ...commitment,
        nextCommitIndex: (view) => (++calls % 7 === 0 ? view.commitIndex : commitment.nextCommitIndex(view)),
      } satisfies CommitmentPart;
    });
    expect([verdict, failure?.finding]).toEqual(['learner-error', 'G-HIDDEN-STATE']);
    expect(failure?.got).not.toBe(failure?.expected);
    expect(failure && diagramOf(failure)?.nodes).toHaveLength(1);
  });

  test('passes an exploration that hits its bound and reports it as incomplete', async () => {
    const { verdict, end } = await run(withCommitment({}), { statesMax: 20 });
    expect(verdict).toBe('pass');
    expect(end.reach?.['explorations cut at their bound']).toBe(1);
  });
});
