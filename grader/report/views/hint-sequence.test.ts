import { expect, test } from 'vitest';
import type { Mistake } from '../../diagnosis/mistake.ts';
import type { Failure, Place } from '../../harness/suite/outcome.ts';
import type { FailedTestResult } from '../../results/counterexample.ts';
import type { TaskResult } from '../../results/model.ts';
import { hintsForCounterexample, hintsForMistake } from './hint-sequence.ts';
import { hintsForTypeError } from './type-error-hints.ts';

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
  walkthroughStep?: number,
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
    { walkthroughStep },
  );
}

const rule = { id: 'VOTE', name: 'One vote', source: 'Raft §5.2' };
const rowNamed = (name: string) => ({ during: name, rows: [{ name }] });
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

const lines = [{ line: 9, lastLine: 9, text: 'code', depth: 0, notes: ['votes is undefined'] }];
const path = { excerpt: [{ functions: ['onVote'], number: 4, lines }], calls: [], uncalled: [], usedFields: [] };
const call: Place = { kind: 'call', proof: 'trial', function: 'onVote', node: 'S2', number: 4 };
const keptVote = { wrong: { kind: 'state', node: 'S2', path: ['votedFor'] }, path } as const;
const contrasts = [
  { about: 'state', fields: ['hint'], did: 'hint stays 0', should: 'hint becomes 3' },
  { about: 'state', fields: ['votedFor'], did: 'votedFor stays S1', should: 'votedFor becomes null' },
  { about: 'effect', fields: ['disk'], did: 'writes nothing', should: 'writes its vote' },
  { about: 'result', fields: [], did: 'returns true', should: 'returns false' },
] as const;
const cause = { function: 'onVote', eventNumber: 4, contrasts };

test('the hints lead from the wrong value, through the trial, to the walkthrough', () => {
  expect(hintsFor({ ...keptVote, place: call, cause }, {}, 'fail', 2)).toMatchObject({
    hints: [
      expect.stringMatching(/^The test is “votes once” \(Raft §5\)\. Which .* `votedFor` .*\?$/),
      'It goes wrong in onVote in event #4.\nWith yours: votedFor stays S1.\nWith the reference’s: votedFor becomes null.',
      'Compare your code with the walkthrough of step 2.',
    ],
    secondTitle: 'the place',
    lastTitle: 'the walkthrough',
  });
});

test.for<[string, Place, RegExp]>([
  ['a line', { ...call, kind: 'line', proof: 'throw', line: 9 }, /^Line 9 throws\.$/],
  ['a timeout’s line', { kind: 'line', proof: 'timeout', line: 7 }, /^Line 7 was running when the time ran out\.$/],
  ['the only call', { ...call, proof: 'only-call' }, /^Only onVote and its helpers ran, so it goes wrong there\.$/],
  ['a function', { ...call, kind: 'function' }, /^The bug is in onVote\.$/],
])('if %s is proven, the second hint says no more than that', ([, place, text]) => {
  expect(hintsFor({ ...keptVote, place, cause }).hints[1]).toMatch(text);
});

test('if nothing is proven, the second hint names no function or line, and says what to step through', () => {
  const unproven = { ...keptVote, cause, frame: markAt(7) };
  expect(hintsFor(unproven)).toMatchObject({
    secondTitle: 'where to look',
    hints: { 1: 'Check each line that ran:\nnpx grade task-05 --details' },
  });
  expect(hintsFor({ ...unproven, keyEvents: [], seed: 3 }).hints[1]).toMatch(
    /^[^#]* any event[^#]*\nnpx grade replay task-05 --seed 3 --test ".*"$/,
  );
});

test.for<[Failure['wrong'], string]>([
  [{ kind: 'state', path: ['votedFor'] }, 'votedFor stays S1'],
  [{ kind: 'disk', path: ['term'] }, 'writes nothing'],
  [{ kind: 'result', path: [] }, 'returns true'],
  [undefined, 'hint stays 0; votedFor stays S1'],
])('the second hint omits the differences that are not about %j', ([wrong, did]) => {
  const [, place] = hintsFor({ ...(wrong && { wrong }), place: call, cause }).hints;
  expect(place.split('\n')[1]).toBe(`With yours: ${did}.`);
});

test('the second hint tells the replaced call from the event in which the difference shows', () => {
  expect(hintsFor({ place: call, cause: { ...cause, eventNumber: 6 } }).hints[1]).toContain(
    'in onVote in event #4. The difference shows in event #6.',
  );
});

test('without a walkthrough, the last hint promises only what it has', () => {
  const { hints, lastTitle } = hintsFor({ ...keptVote, place: call });
  expect(lastTitle).toBe('what to do next');
  expect(hints[2]).toMatch(/^Work through this case on paper, following step 2 of the lesson/);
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

function hintsForTwoBugs(failure: Partial<Failure>, walkthroughStep?: number) {
  const mistake = {
    id: 'X',
    hints: ['Why?', 'The rule.', 'Fix them all.'],
    fix: 'Persist.',
    affects: ['onTimeout', 'onVote', 'onReply'],
    fixes: { onTimeout: 'Persist the term.', onVote: 'Persist the vote.' },
  } as unknown as Mistake;
  const tests = [{ ...failing('first', 'votes once'), failure: { summary: '', ...failure } }];
  const advice = { kind: 'mistake', diagnosis: lostVote, others: [] } as const;
  return hintsForMistake(mistake, advice, { ...twoFailures, tests }, { walkthroughStep });
}

test('the second hint for a catalogued mistake has the rule, and begins with the place if there is one', () => {
  expect(hintsForTwoBugs({ place: call })).toMatchObject({
    hints: { 1: expect.stringMatching(/in onVote in event #4\.\nThe rule\.$/) as unknown },
    secondTitle: 'the place and the rule',
  });
  expect(hintsForTwoBugs({ frame: markAt(7) })).toMatchObject({
    hints: { 1: expect.stringMatching(/^The rule\.\nCheck each line/) as unknown },
    secondTitle: 'the rule',
  });
});

const WALKTHROUGH = ['the walkthrough', 'Compare your code with the walkthrough of step 2.'];

test.for<[string, Partial<Failure>, string[]]>([
  ['a function with its own fix', { place: call }, ['the fix', 'Persist the vote.']],
  ['another of its functions', { place: { ...call, function: 'onReply' } }, ['the fix', 'Fix them all.']],
  ['the mistake itself', { finding: 'X' }, ['the fix', 'Fix them all.']],
  ['a function that it doesn’t affect', { place: { ...call, function: 'onStart' } }, WALKTHROUGH],
  ['nothing', { cause }, WALKTHROUGH],
])('the last hint for a catalogued mistake, if %s is proven', ([, failure, expected]) => {
  const { lastTitle, hints } = hintsForTwoBugs(failure, 2);
  expect([lastTitle, hints[2]]).toEqual(expected);
});

test('a function’s own fix is not followed by the fix for all functions', () => {
  expect(hintsForTwoBugs({ place: call }).afterLastHint).toEqual([]);
});

test('without a walkthrough, an unproven mistake ends with its general fix', () => {
  const sequence = hintsForTwoBugs({});
  expect(sequence.hints[2]).toBe('Fix them all.');
  expect(JSON.stringify(sequence)).not.toContain('walkthrough');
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

test('the second hint lists unconfirmed mistakes as things to check, and none is called likely', () => {
  const unconfirmedMistakes = ['the vote is lost', 'the term is old'].map((title) => ({
    mistake: 'X',
    title,
    signs: [],
  }));
  const sequence = hintsFor({}, { diagnoses: [], unconfirmedMistakes });
  expect(sequence.hints[1]).toMatch(/\nCommon mistakes to check for.*: the vote is lost; the term is old\.$/);
  expect(JSON.stringify(sequence)).not.toMatch(/likely/i);
  expect(hintsFor({}).hints[1]).not.toContain('Common mistakes');
});
