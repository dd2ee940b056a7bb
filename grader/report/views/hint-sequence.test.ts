import { expect, test } from 'vitest';
import type { Mistake } from '../../diagnosis/mistake.ts';
import type { Failure } from '../../harness/suite/outcome.ts';
import type { FailedTestResult } from '../../results/counterexample.ts';
import type { TaskResult } from '../../results/model.ts';
import type { StepText } from '../../study/step-texts.ts';
import { hintsForCounterexample, hintsForMistake, hintsForTypeError } from './hint-sequence.ts';

const failing = (name: string, title: string): FailedTestResult => ({
  name,
  title,
  suite: 'unit',
  source: 'Raft §5',
  points: 1,
  verdict: 'fail',
  runs: 1,
  events: 1,
  failure: { summary: 'It failed.' },
});

test('a separate finding names its test by the title', () => {
  const [shown, other] = [failing('first', 'votes once'), failing('second', 'persists its vote')];
  const { afterLastHint } = hintsForCounterexample(
    {
      kind: 'counterexample',
      test: shown,
      others: [{ mistake: 'X', title: 'the vote is lost', signs: [], foundIn: 'second' }],
    },
    { task: 'task-05-a', title: '', file: 'a.ts', tests: [shown, other], points: 0, maxPoints: 2 },
  );
  expect(afterLastHint).toEqual(['Separate finding, in “persists its vote”: the vote is lost.']);
});

function hintsFor(
  failure: Partial<Failure>,
  result: Partial<TaskResult> = {},
  verdict: FailedTestResult['verdict'] = 'fail',
  stepTexts: readonly StepText[] = [],
) {
  const test = { ...failing('first', 'votes once'), step: 2, verdict, failure: { summary: 'It failed.', ...failure } };
  return hintsForCounterexample(
    { kind: 'counterexample', test, others: [] },
    {
      task: 'task-05-a',
      title: '',
      file: 'a.ts',
      tests: [test],
      points: 0,
      maxPoints: 1,
      cause: { function: 'onVote' },
      ...result,
    },
    stepTexts,
  );
}

const rule = { id: 'VOTE', name: 'One vote', source: 'Raft §5.2' };
const rowNamed = (name: string) => ({ during: name, rows: [{ name }] });
const typeErrorIn = (name: string) => ({ line: 4, message: 'No such field.', functions: [name] });
const markAt = (line: number) => ({ marks: [{ line, function: 'tally', notes: [] }], source: [] });

test('another bug in the same function restarts the hints', () => {
  const ids = [
    hintsFor(rowNamed('a tie')),
    hintsFor(rowNamed('a late vote')),
    hintsFor(rowNamed('a tie'), {}, 'learner-error'),
    hintsFor({ rule }),
    hintsFor({ rule: { ...rule, id: 'DUR' } }),
    hintsFor({ rule }, { cause: { function: 'onVote', missing: 'reply' } }),
  ].map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
});

test('a failure keeps its hints when its line, seed or wording changes', () => {
  const idAt = (n: number) =>
    hintsFor({ rule, seed: n, summary: `S${n}`, frame: markAt(n) }, { cause: { function: 'onVote', line: n } }).id;
  expect(idAt(1)).toBe(idAt(2));
});

const chainOf = (...lines: readonly (readonly [line: number, note: string, role?: 'skips' | 'leaves-value'])[]) => ({
  excerpt: [
    {
      functions: ['onVote'],
      lines: lines.map(([line, note, role], rank) => ({
        line,
        lastLine: line,
        text: 'code',
        depth: 0,
        notes: [note],
        rank,
        ...(role && { role }),
      })),
    },
  ],
  calls: [],
  uncalled: [],
  usedFields: [],
});
const stepText = (step: number, requirements: string[], ...passages: string[]): StepText => ({
  step,
  requirements,
  passages: passages.map((text) => ({ text })),
});
const keptVote = {
  wrong: { kind: 'state', path: ['votedFor'] },
  path: chainOf([9, '4 > 4 is false, so line 10 is skipped', 'skips'], [3, 'currentTerm 3 → 4', 'leaves-value']),
} as const;
const lessonTexts = [
  stepText(1, ['clear `votedFor` always'], 'A simple version: clear `votedFor` always.'),
  stepText(2, ['restart the timer', 'clear `votedFor` in a new term'], 'Restart the timer.', 'Set `votedFor` to null.'),
  stepText(3, ['persist `votedFor`'], 'Persist `votedFor` after you set `votedFor`.'),
];
const steps = lessonTexts.map(() => ({ title: '', functions: ['onVote'] }));

test('the hints lead from the requirement, through the chain, to the part of the walkthrough', () => {
  expect(hintsFor(keptVote, { steps }, 'fail', lessonTexts)).toMatchObject({
    hints: [
      expect.stringMatching(/^Step 2 requires: “clear `votedFor` in a new term”\. Which .* `votedFor` .*\?$/),
      expect.stringMatching(/^Look at line 3: currentTerm 3 → 4\. Later code .* check line 9: 4 > 4 is false/),
      'From the walkthrough of step 2: Set `votedFor` to null.',
    ],
    lastTitle: 'what to change',
  });
});

test('an earlier step is quoted only if no later one has revised its functions', () => {
  const texts = [lessonTexts[0], stepText(2, ['count'], 'Count.')].filter((text) => text !== undefined);
  const lastHintWith = (functions: string[]) =>
    hintsFor(keptVote, { steps: [...steps.slice(0, 1), { title: '', functions }] }, 'fail', texts).hints[2];
  expect(lastHintWith(['onReply'])).toMatch(/^From the walkthrough of step 1/);
  expect(lastHintWith(['onVote'])).toMatch(/^From the walkthrough of step 2/);
});

test('no hint words a difference from the reference as what the code does', () => {
  const cause = { function: 'onVote', did: 'DID', should: 'SHOULD', missing: 'MISSING' };
  expect(hintsFor(keptVote, { cause }).hints.join(' ')).not.toMatch(/DID|SHOULD|MISSING/);
});

test.each([
  [{}, { typeSlips: [typeErrorIn('onVote')] }, 'what to change', /type error on line 4.*field\.$/],
  [keptVote, { typeSlips: [typeErrorIn('onVote')] }, 'what to do next', /^Work through this case/],
  [{}, { typeSlips: [typeErrorIn('onTimeout')] }, 'what to do next', /following step 2 of the lesson/],
])('without a walkthrough, the last hint promises only what it has: %#', (failure, result, title, text) => {
  const { hints, lastTitle } = hintsFor(failure, result);
  expect(lastTitle).toBe(title);
  expect(hints[2]).toMatch(text);
});

test('without a chain, the second hint says where to start and how to see the values', () => {
  expect(hintsFor({ frame: markAt(7) }).hints[1]).toMatch(
    /^Start at line 7, in tally\. Print .* npx grade debug task-05$/,
  );
});

test('no hint repeats a thrown error', () => {
  const summary = 'TypeError: votes is undefined.';
  const thrown = hintsFor(
    { summary, error: { name: 'TypeError' }, location: { file: 'a.ts', line: 9, column: 1 } },
    { cause: { function: 'onVote', did: summary, should: 'returns nothing' } },
    'learner-error',
  );
  expect(thrown.hints.join(' ')).not.toMatch(/votes is undefined|returns nothing/);
});

const lostVote = { mistake: 'X', title: 'the vote is lost', signs: [] };
const twoFailures: TaskResult = {
  task: 'task-05-a',
  title: '',
  file: 'a.ts',
  tests: [failing('first', 'votes once'), failing('second', 'persists its vote')],
  points: 0,
  maxPoints: 2,
};

function hintsForLostVote(counterexample: string, others: TaskResult['diagnoses'] = []) {
  const mistake = { id: 'X', hints: ['Why?', 'The rule.', 'Do it.'], fix: 'Persist.' } as unknown as Mistake;
  return hintsForMistake(mistake, { kind: 'mistake', diagnosis: lostVote, others }, { ...twoFailures, counterexample });
}

test('the hints for a catalogued mistake restart when another test shows it', () => {
  expect(hintsForLostVote('first').id).not.toBe(hintsForLostVote('second').id);
});

test('the second hint for a catalogued mistake has the place and the rule', () => {
  const tests = [{ ...failing('first', 'votes once'), failure: { summary: '', frame: markAt(7) } }];
  const result = { ...twoFailures, tests, cause: { function: 'onVote', lines: [7] } };
  const mistake = { id: 'X', hints: ['Why?', 'The rule.', ''] } as unknown as Mistake;
  const { hints } = hintsForMistake(mistake, { kind: 'mistake', diagnosis: lostVote, others: [] }, result);
  expect(hints.slice(0, 2)).toEqual(['Why?', 'Start at line 7, in tally. The rule.']);
});

test("a catalogued mistake's place is the line of the chain that its fix is about", () => {
  const texts = ['return reply;', 'const term = message.term;', 'state.votedFor = null;'];
  const [call = expect.fail()] = chainOf([9, 'returns'], [3, 'term = 4'], [5, 'votedFor "S1" → null']).excerpt;
  const lines = call.lines.map((line, i) => ({ ...line, text: texts[i] ?? '' }));
  const failure = { summary: '', path: { ...keptVote.path, excerpt: [{ ...call, lines }] } };
  const result = { ...twoFailures, tests: [{ ...failing('first', 'votes once'), failure }] };
  const mistake = { id: 'X', hints: ['Why?', 'The rule.', 'Keep votedFor.'] } as unknown as Mistake;
  const { hints } = hintsForMistake(mistake, { kind: 'mistake', diagnosis: lostVote, others: [] }, result);
  expect(hints[1]).toMatch(/^Look at line 5: votedFor "S1" → null\. .* The rule\.$/);
});

test('a separate finding is not offered as an alternative to the named mistake', () => {
  const other = { mistake: 'Y', title: 'it never resets', signs: [], foundIn: 'second' };
  expect(hintsForLostVote('first', [other]).afterLastHint).toEqual([
    'In short: Persist.',
    'Separate finding, in “persists its vote”: it never resets.',
  ]);
});

test('a type error gets all three hints only if it is the cause', () => {
  const error = { line: 4, message: 'your reply has no term.', kind: 'missing-field' } as const;
  const hintsAt = (line: number) =>
    hintsForTypeError({ ...twoFailures, diagnoses: [lostVote], typeSlips: [{ ...error, line, isCause: true }] });
  expect(hintsAt(4)).toMatchObject({
    id: hintsAt(9)?.id,
    hints: [
      expect.stringMatching(/line 4\. Which fields/),
      expect.stringContaining('every required field'),
      expect.stringContaining('On line 4, your reply has no term.'),
    ],
    afterLastHint: [],
  });
  expect(hintsForTypeError({ ...twoFailures, typeSlips: [error] })).toBeUndefined();
});
