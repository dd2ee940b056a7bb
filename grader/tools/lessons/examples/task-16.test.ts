import { expect, test } from 'vitest';
import { classifyFault, withstands } from '../../../../solutions/task-16-byzantine-faults/byzantine-faults.ts';
import type { Adversaries } from '../../../harness/node/behaviour.ts';
import type { Observation } from '../../../protocols/byzantine-faults/parts.ts';
import type { RequestVote, RequestVoteReply } from '../../../protocols/raft/messages.ts';
import { put } from '../../../protocols/raft/script.ts';
import type { RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const startRaft = (adversaries: Adversaries, checkers: readonly string[] = []) =>
  LessonRun.start<RaftState>('task-06-live-commitment', { servers: 3, adversaries, checkers });

/** Starts an election in which only S3 hears the candidate. */
async function askS3(run: LessonRun<RaftState>, candidate: string) {
  await run.fire(candidate, 'election');
  await run.deliverAll({ type: 'RequestVote', among: [candidate, 'S3'] });
}

test('a server that votes twice elects two leaders in one term', async () => {
  const run = await startRaft({ S3: { do: 'double-vote' } }, ['ES']);
  run.startDrawing({
    columns: { S1: 'S1', S3: 'S3, Byzantine', S2: 'S2' },
    label: ({ message, reply }) => {
      if (reply) return (reply.value as RequestVoteReply).voteGranted ? 'vote granted' : 'vote denied';
      return `RequestVote, term ${(message as RequestVote).term}`;
    },
    summary: ({ role, currentTerm }) => (role === 'follower' ? undefined : `${role} in term ${currentTerm}`),
  });
  for (const candidate of ['S1', 'S2']) await askS3(run, candidate);

  for (const node of ['S1', 'S2']) expect(run.state(node)).toMatchObject({ role: 'leader', currentTerm: 1 });
  await expectFigure('task-16-two-leaders', run.figure('One Byzantine server elects two leaders in one term'));
});

test('a correct server denies the second vote', async () => {
  const run = await startRaft({});
  for (const candidate of ['S1', 'S2']) await askS3(run, candidate);

  expect(run.state('S2').role).toBe('candidate');
});

test('after a forged acknowledgement, S2 wins its second election without the committed entry', async () => {
  const run = await startRaft({ S3: { do: 'forge-ack' } });
  await askS3(run, 'S1');
  await run.ask('S1', put('x'));
  await run.deliverAll({ among: ['S1', 'S3'] });
  expect(run.state('S1').commitIndex).toBe(1);
  await askS3(run, 'S2');
  expect(run.state('S2').role).toBe('candidate');
  await askS3(run, 'S2');

  expect(run.state('S2')).toMatchObject({ role: 'leader', currentTerm: 2, log: [] });
});

function describeObservation(seen: Observation) {
  if (seen.kind === 'signed') return `signed ${seen.place} for ${seen.value}`;
  if (seen.kind === 'accused') return `accused by ${seen.by}: ${seen.place} for ${seen.value}`;
  return 'message' in seen ? `${seen.kind} ${seen.message}` : seen.kind;
}

test('the class grows stronger as observations arrive', async () => {
  const [heartbeat, place] = [{ to: 'S2', message: 'heartbeat' }, 'vote in term 3'];
  const history: readonly Observation[] = [
    { kind: 'signed', place, value: 'S2' },
    { kind: 'lost', ...heartbeat },
    { kind: 'missed', ...heartbeat },
    { kind: 'restarted' },
    { kind: 'accused', by: 'S4', place, value: 'S4' },
    { kind: 'missed', ...heartbeat },
    { kind: 'sent', ...heartbeat },
    { kind: 'signed', place, value: 'S5' },
  ];
  const fills = { none: 'good', crash: 1, omission: 2, timing: 3, byzantine: 'bad' } as const;
  const rows = history.map((seen, i) => {
    const { class: text, witness } = classifyFault(history.slice(0, i + 1));
    return {
      label: `${i}: ${describeObservation(seen)}`,
      cells: [{ text, fill: fills[text] }, { text: `[${witness.join(', ')}]` }],
    };
  });

  expect(rows.map(({ cells }) => cells[0]?.text).join(' ')).toBe(
    'none none crash crash crash crash omission byzantine',
  );
  await expectFigure(
    'task-16-classes',
    gridFigure('The fault class after each observation', [{ headings: ['observation', 'class', 'witness'], rows }]),
  );
});

test('PBFT needs seven replicas to tolerate two Byzantine ones', () => {
  const faulty: Adversaries = { S1: { do: 'double-vote' }, S2: { do: 'double-vote' } };
  const results = [4, 6, 7].map((n) => withstands({ protocol: 'pbft', n, checksum: false }, faulty));

  expect(results).toEqual([false, false, true]);
});
