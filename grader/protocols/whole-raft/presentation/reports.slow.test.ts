import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadMistakes } from '../../../grading/diagnosis/load-mistakes.ts';
import { diagramOf } from '../../../learning/report/diagram/diagram-of.ts';
import { gradeCode, root } from '../../../testing/grade-code.ts';
import { keyEventsIn } from '../../../explain/transcript/event-log.ts';

const reference = readFileSync(join(root, 'solutions/electives/whole-raft/whole-raft.ts'), 'utf8');

async function grade(code: string, ...tests: string[]) {
  const { result, failure } = await gradeCode('whole-raft', code, { wanted: (name) => tests.includes(name) });
  if (!failure) throw new Error('The code passed.');
  return { result, failure };
}

test('two leaders are explained by the votes, the wins and the crash, and by no function or line', async () => {
  const unsavedVote = reference.replace(/(state\.votedFor = candidate;)\s+void ctx\.persist\(\);/, '$1');
  const { result, failure } = await grade(unsavedVote, 'remembers its term and its vote');
  const story = keyEventsIn(failure.eventLog)
    .flatMap(({ sentence, details }) => [sentence, ...details])
    .join('\n');
  expect(story).toMatch(/sets votedFor .*crashes\.\n[^\n]*disk: votedFor.*sets votedFor /s);
  expect(story.match(/becomes the leader of term 1/g)).toHaveLength(2);
  const claims = [result.cause, failure.cause, failure.stoppingLine, failure.faultyEvent, failure.location];
  expect(claims.filter((claim) => claim !== undefined)).toEqual([]);

  const diagram = diagramOf(failure);
  expect(diagram?.fault).toBeUndefined();
  expect(JSON.stringify([story, failure.eventLog, diagram?.rows ?? '$'])).not.toContain('$');
});

test('a thrown error has its line', async () => {
  const [before = ''] = reference.split('state.currentTerm++;');
  const code = reference.replace('state.currentTerm++;', "throw new Error('no election');");
  const { failure } = await grade(code, 'elects a leader and keeps it while nothing fails');
  expect(failure.location?.line).toBe(before.split('\n').length);
  expect(failure.cause).toBeUndefined();
});

test('a server that ignores requests is told what a leader does with one', async () => {
  const code = reference
    .replace('return onClientRequest(state, event.message, ctx);', 'return undefined;')
    .replace('appendAndReplicate(state, null, ctx);', '');
  const { failure } = await grade(code, 'executes requests and applies them on every server');
  expect(failure.stalledState?.[0]).toContain('write x = 1');
  expect(failure.stalledState?.[0]).toMatchInlineSnapshot(
    `"S1 leads term 1, with lastApplied 0. It has not answered write x = 1 (C1, request 20). A leader must replicate a request, apply it and then reply. It last heard from S2 at 10246 ms. It last sent AppendEntries to S3 at 10230 ms."`,
  );
});

test.each([
  {
    fault: 'clears its sessions in a restart',
    find: /restoreSnapshot\(state\);(?=\s+return)/,
    added: 'state.machine.sessions.clear();',
    named: ['WR-SNAPSHOT-SESSIONS'],
  },
  {
    fault: 'keeps only 100 sessions',
    find: /machine\.sessions\.set\(.*/,
    added: 'if (machine.sessions.size > 100) machine.sessions.delete([...machine.sessions.keys()][0]);',
    named: [],
  },
])('a distant retry is blamed on a restart only if there was one: the code $fault', async ({ find, added, named }) => {
  const { result, failure } = await gradeCode(
    'whole-raft',
    reference.replace(find, `$&\n${added}`),
    { wanted: (name) => name === 'stays linearizable with retries under crashes and partitions' },
    { mistakes: await loadMistakes(root, ['whole-raft']) },
  );
  expect(failure?.rule?.id).toBe('SESSIONS');
  expect(result.diagnoses?.map(({ mistake }) => mistake)).toEqual(named);
});
