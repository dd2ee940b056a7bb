import { expect, test } from 'vitest';
import { adviceFor } from '../../../grading/diagnosis/advice.ts';
import type { Catalogue, LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import type { Place } from '../../../explain/findings.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { fakeFailure, type FailureFields } from '../../../testing/fake-failure.ts';
import { hintsFor } from './hint-sequence.ts';

const task = 'task-05-a';
const lostVote = { mistake: 'X', title: 'the vote is lost', signals: [] };
const catalogue: Catalogue = {
  mistakes: [
    {
      id: 'X',
      task,
      step: 3,
      title: lostVote.title,
      hints: ['Why?', 'The rule.', 'Fix them all.'],
      fix: 'In short, persist.',
      fixes: { onTimeout: 'Persist the term.', onVote: 'Persist the vote.' },
    } as unknown as LoadedMistake,
  ],
  checklist: ['the term is old', 'votedFor is kept'].map((title) => ({ task, file: '', step: 2, title })),
};
const empty: Catalogue = { mistakes: [], checklist: [] };

function sequenceFor(
  failure: FailureFields,
  fields: Partial<TaskResult> = {},
  sources: Parameters<typeof hintsFor>[2] = { catalogue, walkthroughStep: 2 },
) {
  const base = { title: 'votes once', suite: 'unit', source: 'Raft §5', points: 1, runs: 1, events: 1, step: 2 };
  const name = fields.counterexample ?? 'first';
  const tests = [
    { ...base, name, verdict: 'fail', failure: fakeFailure({ summary: 'It failed.', ...failure }) },
  ] as const;
  const result = { task, title: '', file: 'a.ts', tests, points: 0, maxPoints: 1, ...fields };
  const advice = adviceFor(result);
  const sequence =
    advice.kind === 'mistake' || advice.kind === 'counterexample' ? hintsFor(result, advice, sources) : undefined;
  return sequence ?? expect.fail('There are no hints.');
}

const titlesOf = ({ hints }: ReturnType<typeof sequenceFor>) => hints.map(({ title }) => title);
const rule = { id: 'VOTE', name: 'A server votes once per term', source: 'Raft §5.2' };
const call: Place = { kind: 'call', proof: 'trial', function: 'onVote', node: 'S2', number: 4 };
const contrasts = [{ about: 'result', fields: [], did: 'returns true', should: 'returns false' }] as const;
const compared = { rule, place: call, cause: { function: 'onVote', eventNumber: 4, contrasts } };
const comparison = 'In event #4, a correct onVote returns false. Yours returns true.';
const named = { diagnoses: [lostVote] };

test('without a mistake, the hints lead from a correct solution, through things to check, to the walkthrough', () => {
  expect(sequenceFor(compared).hints).toEqual([
    { title: 'what a correct solution does', paragraphs: [comparison] },
    {
      title: 'things to check',
      paragraphs: [expect.stringContaining("can't tell whether")],
      items: ['The term is old.', 'votedFor is kept.'],
    },
    { title: 'the walkthrough of step 2', paragraphs: [], hasWalkthrough: true },
  ]);
});

test('a level that has nothing to add is skipped', () => {
  expect(titlesOf(sequenceFor({ rule, place: call }))).toEqual(['things to check', 'the walkthrough of step 2']);
  expect(titlesOf(sequenceFor({}, {}, { catalogue: empty, walkthroughStep: 2 }))).toEqual([
    'the walkthrough of step 2',
  ]);
});

test('an edition without walkthroughs offers none, and admits it if it has no hint', () => {
  expect(titlesOf(sequenceFor({}, {}, { catalogue }))).toEqual(['things to check']);
  expect(sequenceFor({}, {}, { catalogue: empty }).hints).toEqual([
    { title: 'what to read', paragraphs: [expect.stringMatching(/knows no more .* step 2 of the lesson: tasks/)] },
  ]);
});

test('a step that is not begun has nothing to check', () => {
  expect(titlesOf(sequenceFor({}, { isPlannedFailure: true }))).toEqual(['the walkthrough of step 2']);
  expect(titlesOf(sequenceFor({}, { isPlannedFailure: true, mayBeAttempted: true }))).toContain('things to check');
});

test('only a planned failure, whose screen has no rule, gets the rule in its hint', () => {
  expect(sequenceFor(compared, { isPlannedFailure: true }).hints[0]?.paragraphs).toEqual([
    comparison,
    expect.stringMatching(/^Rule: A server votes once per term.*Raft §5\.2/),
  ]);
  expect(JSON.stringify(sequenceFor(compared, { isPlannedFailure: true, mayBeAttempted: true }))).not.toContain('§5.2');
});

test('names the mistake of a failure that is only perhaps planned, because no report does', () => {
  const { hints } = sequenceFor(compared, { ...named, isPlannedFailure: true, mayBeAttempted: true });
  expect(hints[0]?.paragraphs[0]).toMatch(/^Most likely: /);
});

test('a named mistake has the rule and one fix, and no question, which its name has answered', () => {
  const sequence = sequenceFor(compared, named);
  expect(sequence.hints.map(({ paragraphs }) => paragraphs)).toEqual([
    [comparison, 'The rule.'],
    ['Persist the vote.'],
  ]);
  expect(JSON.stringify(sequence)).not.toContain('In short');
});

test("the rule is left to `--all` if an example's screen has already explained it", () => {
  const example = { rule, rows: [{ name: 'a tie' }] };
  const sequence = sequenceFor(example, named);
  expect(titlesOf(sequence)).toEqual(['the fix']);
  expect(sequence.background).toContain('The rule: The rule.');
  expect(sequenceFor({ ...compared, ...example }, named).hints[0]?.paragraphs).toEqual([comparison]);
  expect(titlesOf(sequenceFor(example, { ...named, isPlannedFailure: true }))).toContain('the rule');
});

test('a planned mistake is named after its question', () => {
  const [question, explanation] = sequenceFor({}, { ...named, isPlannedFailure: true }).hints;
  expect(question?.paragraphs).toEqual(['Why?']);
  expect(explanation?.paragraphs).toEqual(['Most likely: the vote is lost.', 'The rule.']);
});

test.for([{ place: { ...call, function: 'toString' } }, {}])('the fix is the general one for %j', (failure) => {
  expect(sequenceFor(failure, named).hints.at(-1)?.paragraphs).toEqual(['Fix them all.']);
});

test('of two mistakes that behave alike, each gets its fix', () => {
  const other = { id: 'Y', task, file: '', title: 'the term is old', fix: 'Adopt the term.' };
  const diagnoses = [lostVote, { mistake: 'Y', title: other.title, signals: [] }];
  const both = { ...catalogue, mistakes: [...catalogue.mistakes, other] };
  expect(sequenceFor({}, { diagnoses }, { catalogue: both }).hints.at(-1)?.paragraphs).toEqual([
    'Fix them all.',
    "If it isn't that, it may be that the term is old. Adopt the term.",
  ]);
});

test('a mistake that is only a sentence has what a correct solution does, or else that sentence', () => {
  const sources = { catalogue: { mistakes: [{ id: 'X', task, file: '', title: lostVote.title }], checklist: [] } };
  expect(titlesOf(sequenceFor(compared, named, sources))).toEqual(['what a correct solution does']);
  const { hints, background } = sequenceFor({}, named, sources);
  expect(hints).toEqual([{ title: 'the likely mistake', paragraphs: ['The vote is lost.'] }]);
  expect(JSON.stringify(background)).not.toContain('undefined');
});

test('a type error gets the only hint if it is the cause, and its message is not repeated', () => {
  const error = { line: 4, message: 'your reply has no term.', kind: 'missing-field' } as const;
  const { hints } = sequenceFor({}, { ...named, typeErrors: [{ ...error, isCause: true }] });
  expect(hints).toEqual([{ title: 'what to change', paragraphs: [expect.stringMatching(/^Correct line 4 first/)] }]);
  expect(JSON.stringify(hints)).not.toContain('no term');
  expect(sequenceFor({}, { ...named, typeErrors: [error] }).hints).toHaveLength(2);
});

const row = (name: string, actual = 1) => ({ during: name, rows: [{ name, mismatch: { kind: 'result', actual } }] });

test.for([{}, named])('a new failure restarts the hints, with the diagnoses %j', (fields) => {
  const ids = [
    sequenceFor(row('a tie'), fields),
    sequenceFor(row('a tie', 2), fields),
    sequenceFor(row('a late vote'), fields),
    sequenceFor({ rule }, fields),
    sequenceFor({ rule }, { ...fields, counterexample: 'second' }),
    sequenceFor({ rule: { ...rule, id: 'DUR' } }, fields),
    sequenceFor({ rule }, { ...fields, cause: { function: 'onVote' } }),
    sequenceFor({ rule }, { ...fields, cause: { function: 'onVote', missing: 'reply' } }),
  ].map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
});

test('a failure keeps its hints when its line, seed or wording changes', () => {
  const idAt = (n: number) =>
    sequenceFor({ rule, seed: n, summary: `S${n}` }, { cause: { function: 'onVote', line: n } }).id;
  expect(idAt(1)).toBe(idAt(2));
});

test('an item begins with a capital, unless it begins with a name from code', () => {
  const checklist = ['a vote is lost', 'f replicas suffice', "it's late"].map((title) => ({ task, file: '', title }));
  const [hint] = sequenceFor({}, {}, { catalogue: { mistakes: [], checklist } }).hints;
  expect(hint?.items).toEqual(['A vote is lost.', 'f replicas suffice.', "It's late."]);
});
