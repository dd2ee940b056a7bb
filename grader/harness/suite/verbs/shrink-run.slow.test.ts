import { describe, expect, test } from 'vitest';
import { raftCheckers } from '../../../protocols/raft/checkers/index.ts';
import type { RaftParts } from '../../../protocols/raft/parts.ts';
import { raftView } from '../../../protocols/raft/view.ts';
import { raftNode, referenceParts } from '../../../testing/harness/reference-parts.ts';
import { openWith } from '../../../testing/harness/small-cluster.ts';
import { replay } from '../../cluster/replay.ts';
import { generateRunConditions, serversOf, type RunConditions } from '../../cluster/run-conditions.ts';
import type { ProtocolView, Scenario } from '../../cluster/scenario.ts';
import type { Schedule } from '../../cluster/schedule.ts';
import { runScenario, type Run } from '../../cluster/simulation.ts';
import type { NodeProgram } from '../../node/node.ts';
import { shrinkFaults, shrinkRun, type Rerun } from './shrink-run.ts';

const scenario: Scenario = {
  name: 'crashes and partitions',
  servers: 5,
  network: { loss: 0.05, duplication: 0.05, late: 0.1 },
  faults: { kinds: ['crash', 'split', 'isolate', 'pause'], episodes: 4, forMs: 2000 },
  workload: { everyMs: 200, command: (count) => ({ command: { op: 'put', key: `k${count}`, value: count } }) },
  settleWithinMs: 5000,
};
const checkers = Object.values(raftCheckers);

async function firstFailure(program: NodeProgram<object>): Promise<Run> {
  for (let seed = 1; seed <= 200; seed++) {
    const run = await runScenario({
      scenario,
      seed,
      open: openWith(program),
      protocol: raftView as unknown as ProtocolView,
      checkers,
    });
    if (run.broken || run.error) return run;
  }
  throw new Error('No seed fails.');
}

const replayWith = (program: NodeProgram<object>, { seed }: Run, width = 1): Rerun<Schedule> => ({
  run: (schedule) =>
    replay({ schedule, seed, servers: serversOf(scenario), start: {}, open: openWith(program), checkers }),
  width,
});

const { commitment, follower, election } = referenceParts;

const mutants: readonly [name: string, parts: Partial<RaftParts>][] = [
  [
    'a commit by half of the cluster',
    {
      commitment: {
        ...commitment,
        nextCommitIndex: (view) => commitment.nextCommitIndex({ ...view, voters: view.voters.slice(0, 3) }),
      },
    },
  ],
  [
    'a follower that cuts its log at every message',
    {
      follower: {
        onAppendEntries: (state, message, ctx) => {
          const reply = follower.onAppendEntries(state, message, ctx);
          if (message.term === state.currentTerm)
            ctx.log.truncateFrom(state, message.prevLogIndex + message.entries.length + 1);
          return reply;
        },
      },
    },
  ],
  [
    'a vote that is not written',
    {
      election: {
        ...election,
        onRequestVote: (state, message, ctx) =>
          election.onRequestVote(state, message, {
            id: ctx.id,
            peers: ctx.peers,
            log: ctx.log,
            setTimer: () => undefined,
            random: () => 0,
            persist: () => Promise.resolve(),
          } as never),
      },
    },
  ],
];

describe('shrinkRun', () => {
  test.each(mutants)('finds a minimal run that violates the same rule: %s', async (_name, parts) => {
    const program = raftNode(parts);
    const run = await firstFailure(program);
    const replayer = replayWith(program, run);
    const shrunk = await shrinkRun(run, replayer);

    expect(shrunk?.broken?.rule.id).toBe(run.broken?.rule.id);
    const steps = shrunk?.schedule ?? [];
    expect(steps.length).toBeLessThan(run.schedule.length);
    for (const omitted of steps) {
      if (omitted.choice.do === 'start') continue;
      const rest = await replayer.run(steps.filter((step) => step !== omitted));
      expect(rest.broken?.rule.id, `without ${JSON.stringify(omitted.choice)}`).not.toBe(run.broken?.rule.id);
    }
    // Concurrent attempts give the same result.
    expect((await shrinkRun(run, replayWith(program, run, 7)))?.schedule).toEqual(steps);
    // Replaying the shrunk schedule reproduces its trace.
    expect((await replayer.run(steps)).trace.hash()).toBe(shrunk?.trace.hash());
  });

  test('shrinks a run in which the code throws', async () => {
    const program = raftNode({
      follower: {
        onAppendEntries: (state, message, ctx) => {
          if (message.entries.length > 1) throw new Error('two entries are too many');
          return follower.onAppendEntries(state, message, ctx);
        },
      },
    });
    const run = await firstFailure(program);
    const shrunk = await shrinkRun(run, replayWith(program, run));
    expect(shrunk?.error?.fault.summary).toContain('two entries are too many');
    expect(shrunk?.schedule.length).toBeLessThan(run.schedule.length);
  });

  test('returns null for a liveness failure', async () => {
    const program = raftNode({ commitment: { ...commitment, nextCommitIndex: ({ commitIndex }) => commitIndex } });
    const run = await firstFailure(program);
    expect(run.broken?.isInvariant).toBe(false);
    expect(await shrinkRun(run, replayWith(program, run))).toBeNull();
  });
});

describe('shrinkFaults', () => {
  const rerun = (program: NodeProgram<object>, { seed }: Run): Rerun<RunConditions> => ({
    run: (conditions) =>
      runScenario({
        scenario,
        seed,
        open: openWith(program),
        protocol: raftView as unknown as ProtocolView,
        checkers,
        conditions,
      }),
    width: 1,
  });

  test('removes all faults if the code never makes progress', async () => {
    const program = raftNode({ commitment: { ...commitment, nextCommitIndex: ({ commitIndex }) => commitIndex } });
    const run = await firstFailure(program);
    const reduced = await shrinkFaults(run, generateRunConditions(scenario, run.seed), rerun(program, run));
    expect(reduced?.broken?.rule.id).toBe(run.broken?.rule.id);
    expect(
      reduced?.trace.events.some((event) => event.kind === 'crash' || (event.kind === 'links' && event.cut.length > 0)),
    ).toBe(false);
  });

  test('preserves a failure that depends on faults', async () => {
    // Votes are refused after 400 ms, so the run stalls only if the leader is lost after that.
    const program = raftNode({
      election: {
        ...election,
        onRequestVote: (state, message, ctx) =>
          ctx.now() > 400 && state.currentTerm > 1
            ? { term: state.currentTerm, voteGranted: false }
            : election.onRequestVote(state, message, ctx),
      },
    });
    const run = await firstFailure(program);
    const original = generateRunConditions(scenario, run.seed);
    const reduced = await shrinkFaults(run, original, rerun(program, run));
    expect(reduced?.broken?.rule.id).toBe(run.broken?.rule.id);
    expect(reduced?.handled).toBeLessThan(run.handled);
  });

  test('does not mistake a passing run for one that exceeds a limit', async () => {
    const correct = raftNode();
    const run = await runScenario({
      scenario,
      seed: 1,
      open: openWith(correct),
      protocol: raftView as unknown as ProtocolView,
      checkers,
    });
    const endless: Run = { ...run, exceeded: { kind: 'events', limit: 1 } };
    expect(await shrinkFaults(endless, generateRunConditions(scenario, 1), rerun(correct, run))).toBeNull();
  });

  test('returns null for a safety violation', async () => {
    const [, parts] = mutants[0] ?? ['', {}];
    const program = raftNode(parts);
    const run = await firstFailure(program);
    expect(await shrinkFaults(run, generateRunConditions(scenario, run.seed), rerun(program, run))).toBeNull();
  });
});
