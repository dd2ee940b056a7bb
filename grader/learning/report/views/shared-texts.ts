// The wording that several screens share, unless a view model has it. Browsers load this module, so it imports nothing.

/** A template reads these as `{{@text.notRun}}`. */
export const TEXT = {
  // A result
  mostLikely: 'Most likely',
  plannedFailure: 'Planned failure',
  notRun: 'Not run',
  sameAs: 'the same as in',
  itPrinted: 'It printed',
  moreLinesRan: 'more lines ran.',
  middleOmitted: 'Many lines ran, so those in the middle are left out.',
  graderError: 'Internal grader error, not a problem in your code.',
  pointsUnchanged: 'Your points are unchanged.',
  gradeAgain: 'Grade again to update it.',
  differencesFromFile: 'Differences from your file',

  // A cluster
  watchThisRun: 'Watch this run',
  watchFailingRun: 'Watch a failing run',
  watchItRun: 'Watch it run',
  sendWrite: 'Send a write',
  startOver: 'Start over',
  startingCluster: 'Starting the cluster…',
  compilingCode: 'Compiling your code…',
  cannotBePlayed: "can't be played, because its code does not run inside a single server.",
  infiniteLoop: 'Is there an infinite loop?',

  // Progress
  noTasks: 'There are no tasks in this workbook yet.',
  eachMarkIsAStep: 'Each mark is a step',
  anyOrder: 'the grader uses reference code for the tasks you skip.',
  notCounted: 'not counted in the total',
  yourMistakes: 'Your mistakes',
  youHaveBuilt: 'You have built',
  whatToTryNext: 'What to try next',

  // Study
  ctxReference: 'What your code can call',
  partialMatches: 'These match only in part',
  practiseInterview: 'Practise interview questions',
  yourPractice: 'Your practice',
  seeRecord: 'See your record',
  askAll: 'Ask all, due or not',
  drillFinished: 'That is all for now',
  howDidItGo: 'How did it go?',
  noPuzzles: 'This workbook has no puzzles.',
  nothingAnswered: 'No questions answered.',
  par: 'Par is the length of the shortest known solution.',
} as const;

/** Begins a sentence that names the place of a proven fault, such as `It goes wrong in call 3`. */
export const FAULT_LEAD = 'It goes wrong';

/** Stands before the name of the faulty function. */
export const FAULT_LABEL = 'Where it goes wrong';

/** A terminal marks a removed line with a hyphen, and a page with a minus sign. */
type RemovalSign = '-' | '−';

export function introduceStepDiff(sign: RemovalSign): string {
  return `This step removes (${sign}) and adds (+) these lines in the reference. Your own code may look different.`;
}

export function introduceFixDiff(sign: RemovalSign): string {
  return `The bug (${sign}) and its fix (+) in code`;
}

export function describeUnsolved(subject: string, best: number, outOf: string): string {
  return `${subject} is not solved yet: your best is ${best} of ${outOf}.`;
}

export function pointToStep({ number, title }: { readonly number: number; readonly title: string }): string {
  return `Read “Step ${number}: ${title}” in the lesson`;
}

export function walkthroughTitle(step: number): string {
  return `the walkthrough of step ${step}`;
}
