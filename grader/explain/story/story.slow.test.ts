import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readMutants } from '../../teaching/authoring/mutant-files.ts';
import { diagramOf } from '../../learning/report/diagram/diagram-of.ts';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import { explanationLines } from '../../learning/report/terminal/screen-lines.ts';
import { widthOf } from '../../learning/report/terminal/layout/wrap.ts';
import { taskView } from '../../learning/report/views/view.ts';
import type { Task } from '../../grading/results/model.ts';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { referenceIn } from '../../grading/workbook/solutions.ts';
import { DiagramIndex } from '../diagram/diagram-index.ts';
import { sentenceOf } from '../diagram/sentence.ts';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import type { Failure } from '../failure.ts';
import { keyEventsIn } from '../transcript/event-log.ts';

const { tasks } = await discover(root);
const taskOf = (id: string) => tasks.find((task) => task.id.startsWith(id)) as Task;
const referenceOf = (id: string) => readFileSync(referenceIn(root, taskOf(id).id) ?? '', 'utf8');

async function withMistake(id: string, mistake: string) {
  const mutant = (await readMutants(root, taskOf(id).id)).find((one) => one.mistake === mistake && !one.design);
  const mutated = mutant && (await applyMutant(referenceOf(id), mutant));
  if (!mutated || 'problem' in mutated) throw new Error(`${mistake} has no mutant of the reference.`);
  return mutated.code;
}

/** Grades the tests with a matching title, or those of a step, and checks that the screen fits a narrow terminal. */
async function explain(id: string, code: string, selection: RegExp | number) {
  const task = taskOf(id);
  const names = task.manifest.tests
    .filter(({ name, title = name, step }) =>
      typeof selection === 'number' ? step === selection : selection.test(title),
    )
    .map(({ name }) => name);
  const { result, failure } = await gradeCode(task.id, code, {
    wanted: (name) => names.includes(name),
    options: { seeds: null, firstSeed: 1 },
  });
  const view = taskView({ ...result, file: `tasks/${task.id}/${task.manifest.file}` }, root);
  const linesAt = (width: number) => explanationLines(view, { root, width, paint: plain });
  expect(linesAt(60).filter((line) => widthOf(line) > 60)).toEqual([]);
  return { failure: failure as Failure, text: linesAt(500).join('\n') };
}

const notesOf = ({ eventLog }: Failure) => keyEventsIn(eventLog).flatMap(({ notes }) => notes);

test("tells how the longer log arose and who led meanwhile, in the cluster view's sentences", async () => {
  const code = await withMistake('task-05', 'L5-LONGER-WINS');
  const { text, failure } = await explain('task-05', code, /never elects a server that is missing/);
  expect(text).toMatch(
    /#\d+ .*S1 appends entry 2 of term 1[^]*#\d+ S2\b.*leader.* term 2\b.* commit.* entry 1[^]*S1.* election.*\n +▶.* RequestVote/,
  );
  expect(text).toMatch(/S1 +1 +1 +leads term 3\n +S2 +\[2\] /);
  const diagram = diagramOf(failure);
  const inView = sentenceOf(new DiagramIndex(diagram ?? undefined), diagram?.fault?.row ?? 0);
  expect(text).toContain(`▶ #${failure.faultyEvent} ${inView}\n`);
});

test('a crashed validator restarts before it acts, and the story says what it lost', async () => {
  const { text } = await explain('task-20', await withMistake('task-20', 'L20-LOCK-VOLATILE'), 7);
  expect(text).toMatch(/S2 .*faulty[^]* locks A [^]*S4 crashes.*\n.*S4 restarts.*\n +S4 .* lock\b[^]*#\d+ S4 /);
  expect(text).not.toMatch(/\b[0-9a-f]{6}\b/);
});

test('a wrong read comes with the write of its value', async () => {
  const { text } = await explain('task-10', await withMistake('task-10', 'L10-RETRY-TWICE'), /retr/);
  expect(text).toMatch(/put x 1 [^]*write x = 0: write_ok[^]*entry \d+, put x 1 [^]*┝━+read x → 1/);
});

test("a client's wrong report of failure comes with the replies that it got", async () => {
  const code = referenceOf('task-10').replace(
    'if (error?.code !== NOT_LEADER) mayTakeEffect',
    'if (!error) mayTakeEffect',
  );
  const { text } = await explain('task-10', code, /does not report failure/);
  expect(text).toMatch(/#\d+ C1 .*error 13\b[^]*▶/);
  expect(text.match(/▶.*/g)).toEqual([expect.stringMatching(/C1 .*write x = 1.*failed, error 11/)]);
});

test('shows the acknowledgement of an entry that the follower lacks', async () => {
  const code = referenceOf('whole-raft').replace(
    'state.log.push(...entries.slice(firstNew));',
    'return { term: state.currentTerm, success: true };',
  );
  const { text, failure } = await explain('whole-raft', code, /one leader per term under partitions/);
  expect(text).toMatch(
    /#\d+ (S\d) .*AppendEntries.*success: true.*\n.*entries: .*\n +\(\1 .*\{term: 2, request: null\}\)/,
  );
  expect(notesOf(failure)[0]).toMatchInlineSnapshot(`"S2 doesn't have the entry {term: 2, request: null}"`);
});

test('shows the earlier call of an example in which the state went wrong', async () => {
  const code = `${referenceOf('task-09').replace(/export ((?:async )?function) compact/, '$1 compactLog')}
export function compact(state, ctx) {
  if (state.role === 'leader' && !state.snapshot) state.nextIndex.S2 = state.lastApplied + 1;
  return compactLog(state, ctx);
}`;
  const { text } = await explain('task-09', code, 5);
  expect(text).toMatch(/call 1\b.*compact.*:\n.*nextIndex\.S2 1 → 25/);
});

test('a reply that was overtaken says when it was sent', async () => {
  const { text } = await explain('task-09', await withMistake('task-09', 'L9-DROP-SUFFIX'), /snapshot arrives late/);
  expect(text).toMatch(/▶ (#\d+) S2 .* deletes entry[^]*success.* S2.*\n +\(S2 .*\1\b.*\)/);
});

test('a duplicate is pointed out, also when the listing is of its event', async () => {
  const code = referenceOf('task-11')
    .replace('if (promises[from]) return undefined;', '')
    .replace('promises[from] = ', 'promises[Object.keys(promises).length] = ');
  const { text } = await explain('task-11', code, /chooses one value despite crashes/);
  expect(text).toMatch(/(#\d+) C\d .*promise\(.*\n.*(#\d+) C\d .*promise\(.*\n +\(.*\1\b.*\)[^]*event \2\b/);
});

test('two decisions come with the prevote that contradicts an earlier lock', async () => {
  const { text } = await explain(
    'task-20',
    await withMistake('task-20', 'L20-NIL-UNLOCK'),
    /keeps its lock when later/,
  );
  expect(text).toMatch(/▶ #\d+ S4 .* lock\b[^]*#\d+ S4 .*sends prevote\(height 1, round 2: B\)[^]*decides B/);
});

test('tells both sides of a divergence in sentences', async () => {
  const { failure } = await explain('task-08', await withMistake('task-08', 'G-HIDDEN-STATE'), /before its no-op/);
  expect(failure.expected).toMatch(/vote.* leader .* entry.*\.$/);
  expect(failure.got).toMatch(/vote.* leader .*\.$/);
  expect(failure.got).not.toContain('entry');
});

test('a failed attack shows its script, and what the goal lacks', async () => {
  const { text } = await explain('task-16', await withMistake('task-16', 'L16-WEAK-ADVERSARY'), 2);
  expect(text).toMatch(
    /no correct server becomes a leader[^]*S3 is faulty: it sends nothing[^]*2\. timeout S1[^]*4\. timeout S2/,
  );
});

test('says how many disks have an entry when it is applied too early', async () => {
  const code = await withMistake('whole-raft', 'WR-ENTRY-NOT-SAVED');
  const wanted = (name: string) =>
    taskOf('whole-raft').manifest.tests.some((one) => one.name === name && one.step === 3);
  const { failure } = await gradeCode('whole-raft', code, {
    wanted,
    options: { seeds: null, firstSeed: 1, untilFailure: true },
  });
  expect(keyEventsIn(failure?.eventLog).at(-1)?.notes).toEqual([expect.stringMatching(/on 1 of 3 disks/)]);
});
