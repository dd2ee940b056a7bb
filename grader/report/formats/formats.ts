import type { Discovery, Results } from '../../results/model.ts';
import { jsonReport } from '../json.ts';
import { classroom50, type ClassroomSubmission } from './classroom50.ts';
import { BYTE_ORDER_MARK, csv } from './csv.ts';
import { exercism } from './exercism.ts';
import { githubClassroom } from './github-classroom.ts';
import { githubAnnotations } from './github.ts';
import { gradescope } from './gradescope.ts';
import { junit } from './junit.ts';
import { prairielearn } from './prairielearn.ts';
import { reportCard } from './report-card.ts';
import { testCodeOf } from './test-code.ts';

/** All that any format tells. */
export interface Graded {
  readonly result: Results;
  /** The workbook's folder. */
  readonly root: string;
  /** Where the document will lie, if it goes into a file: a page's links begin there. */
  readonly file?: string;
  /** Files in which failing runs can be played by hand, by the runs' places in the report's page. */
  readonly players?: ReadonlyMap<string, string>;
  /** The tasks to list in an HTML page. Without them, the page shows only the result. */
  readonly discovery?: Discovery;
  /** How long the grading took, where that is known. */
  readonly seconds?: number;
  /** For Classroom 50 alone. */
  readonly submission?: ClassroomSubmission;
}

export interface Format {
  readonly name: string;
  readonly describe: string;
  /** How names of its files end, with the dot. */
  readonly ending: string;
  /**
   * A `page` is for people, and has a usual place; a `grade` is what a course's system waits for and takes the learner's points
   * from; `data` is for everybody else's programs.
   */
  readonly kind: 'page' | 'grade' | 'data';
  /** Null where there must be no document. */
  readonly write: (graded: Graded) => string | null | Promise<string | null>;
  /** Writes a character so that it means the same there, and nothing to GitHub, which looks for commands in a job's log. */
  readonly inert?: (character: string) => string;
}

const asEntity = (character: string): string => `&#${character.charCodeAt(0)};`;

/** Pages need the compiler and all that draws runs: whoever wants none doesn't wait for them. */
const pages = () => import('../html/page.ts');

/** Every format that a result can be had in. A new one is a file of its own and an entry here. */
export const formats: readonly Format[] = [
  {
    name: 'html',
    describe: 'a page',
    ending: '.html',
    kind: 'page',
    write: async ({ result, root, file, players, discovery }) =>
      (await pages()).renderPage('html', result, root, file, players, discovery),
  },
  {
    name: 'markdown',
    describe: 'Markdown, for a job summary',
    ending: '.md',
    kind: 'page',
    write: async ({ result, root }) => (await pages()).renderPage('markdown', result, root),
    inert: asEntity,
  },
  {
    name: 'json',
    describe: 'all that is known',
    ending: '.json',
    kind: 'data',
    write: ({ result, root }) => jsonReport(result, root),
  },
  {
    name: 'junit',
    describe: 'JUnit XML, for Jenkins and GitLab',
    ending: '.xml',
    kind: 'data',
    write: (graded) => junit(cardOf(graded), graded.seconds),
    inert: asEntity,
  },
  {
    name: 'csv',
    describe: 'a row for each test',
    ending: '.csv',
    kind: 'data',
    write: (graded) => (graded.file === undefined ? '' : BYTE_ORDER_MARK) + csv(cardOf(graded)),
    inert: (character) => `'${character}`,
  },
  {
    name: 'github',
    describe: 'annotations of a GitHub job',
    ending: '.txt',
    kind: 'data',
    write: (graded) => githubAnnotations(cardOf(graded)),
  },
  {
    name: 'gradescope',
    describe: 'results.json of Gradescope',
    ending: '.json',
    kind: 'grade',
    write: (graded) => json(gradescope(cardOf(graded), graded.seconds)),
  },
  {
    name: 'prairielearn',
    describe: 'results.json of PrairieLearn',
    ending: '.json',
    kind: 'grade',
    write: (graded) => json(prairielearn(cardOf(graded))),
  },
  {
    name: 'classroom50',
    describe: 'result.json of Classroom 50',
    ending: '.json',
    kind: 'grade',
    write: (graded) => json(classroom50(cardOf(graded), submissionOf(graded))),
  },
  {
    name: 'github-classroom',
    describe: 'step output of GitHub Classroom',
    ending: '.txt',
    kind: 'grade',
    write: (graded) => `${githubClassroom(cardOf(graded))}\n`,
  },
  {
    name: 'exercism',
    describe: 'results.json of Exercism',
    ending: '.json',
    kind: 'grade',
    write: async (graded) => json(exercism(cardOf(graded), await testCodeOf(graded.result, graded.root))),
  },
];

/** By its name, or by how its files end. */
export function formatNamed(word: string): Format | undefined {
  return formats.find(({ name }) => name === word) ?? formats.find(({ ending }) => ending === `.${word}`);
}

function cardOf({ result, root }: Graded) {
  return reportCard(result, root);
}

function submissionOf({ submission }: Graded): ClassroomSubmission {
  if (!submission)
    throw new Error(
      'Classroom 50 says whose submission it is in CLASSROOM, ASSIGNMENT, OWNER, SUBMISSION_TAG, COMMIT_URL and RELEASE_URL, and not all are set',
    );
  return submission;
}

function json(value: object | null): string | null {
  return value && `${JSON.stringify(value, null, 2)}\n`;
}
