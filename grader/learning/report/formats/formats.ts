import type { Discovery, Results } from '../../../grading/results/model.ts';
import type { PageFormat, PageOptions } from '../html/page.ts';
import { jsonReport } from '../json.ts';
import { withClassMark, reportCard, type ClassMark, type ReportCard } from './report-card.ts';
import { classroom50, type ClassroomSubmission } from './classroom50.ts';
import { BYTE_ORDER_MARK, csv } from './csv.ts';
import { exercism } from './exercism.ts';
import { githubClassroom } from './github-classroom.ts';
import { githubAnnotations } from './github.ts';
import { gradescope } from './gradescope.ts';
import { junit } from './junit.ts';
import { prairielearn } from './prairielearn.ts';
import { readTestCode } from './test-code.ts';

/** The input to every output format. */
export interface FormatInput extends Omit<PageOptions, 'hintRecords'> {
  readonly result: Results;
  /** The workbook's folder. */
  readonly root: string;
  /** The tasks to list in a page, with the learner's progress. Without them, the page shows only the result. */
  readonly discovery?: Discovery;
  /** Duration of the grading, if known. */
  readonly seconds?: number;
  /** Used only by Gradescope: by task id, the suites that students see before grades are published. By default all. */
  readonly visibleSuites?: ReadonlyMap<string, readonly string[]>;
  /** Set by `grade class`. It replaces the tests' total. */
  readonly mark?: ClassMark;
  /** Used only by Classroom 50. */
  readonly submission?: ClassroomSubmission;
}

export interface Format {
  readonly name: string;
  /** Includes the dot. */
  readonly extension: string;
  /**
   * A `page` is for people and has a default path; a `grade` is imported by a course platform; `data` is for other
   * tools.
   */
  readonly kind: 'page' | 'grade' | 'data';
  /** Renders the document, or returns null if no file must be written. */
  readonly write: (input: FormatInput) => string | null | Promise<string | null>;
  /**
   * Escapes a character in this format's syntax, so GitHub won't read it as part of a workflow command in a job log.
   */
  readonly escapeCharacter?: (character: string) => string;
}

const asEntity = (character: string): string => `&#${character.charCodeAt(0)};`;

/** Pages are loaded lazily, because they need the compiler and the diagram code. */
async function writePage(format: PageFormat, { result, root, discovery, ...options }: FormatInput): Promise<string> {
  const [{ renderReport }, { emptyWorkbook, readWorkbook }, { readHintRecords }] = await Promise.all([
    import('../html/page.ts'),
    import('../../study/workbook.ts'),
    import('../../progress/hint-store.ts'),
  ]);
  if (!discovery) return renderReport(format, result, emptyWorkbook, root, options);
  const [workbook, hintRecords] = await Promise.all([readWorkbook(root, discovery), readHintRecords(root)]);
  return renderReport(format, result, workbook, root, { ...options, hintRecords });
}

/** All output formats. To add one, create its module and list it here. */
export const formats: readonly Format[] = [
  {
    name: 'html',
    extension: '.html',
    kind: 'page',
    write: (input) => writePage('html', input),
  },
  {
    name: 'markdown',
    extension: '.md',
    kind: 'page',
    write: (input) => writePage('markdown', input),
    escapeCharacter: asEntity,
  },
  {
    name: 'json',
    extension: '.json',
    kind: 'data',
    write: ({ result, root, mark }) => jsonReport(result, root, mark),
  },
  {
    name: 'junit',
    extension: '.xml',
    kind: 'data',
    write: (input) => junit(cardOf(input), input.seconds),
    escapeCharacter: asEntity,
  },
  {
    name: 'csv',
    extension: '.csv',
    kind: 'data',
    write: (input) => (input.file === undefined ? '' : BYTE_ORDER_MARK) + csv(cardOf(input)),
    escapeCharacter: (character) => `'${character}`,
  },
  {
    name: 'github',
    extension: '.txt',
    kind: 'data',
    write: (input) => githubAnnotations(cardOf(input)),
  },
  {
    name: 'gradescope',
    extension: '.json',
    kind: 'grade',
    write: (input) => json(gradescope(cardOf(input), input.seconds, input.visibleSuites)),
  },
  {
    name: 'prairielearn',
    extension: '.json',
    kind: 'grade',
    write: (input) => json(prairielearn(cardOf(input))),
  },
  {
    name: 'classroom50',
    extension: '.json',
    kind: 'grade',
    write: (input) => json(classroom50(cardOf(input), submissionOf(input))),
  },
  {
    name: 'github-classroom',
    extension: '.txt',
    kind: 'grade',
    write: (input) => `${githubClassroom(cardOf(input))}\n`,
  },
  {
    name: 'exercism',
    extension: '.json',
    kind: 'grade',
    write: async (input) => json(exercism(cardOf(input), await readTestCode(input.result, input.root))),
  },
];

/** Finds a format by name or file extension. */
export function formatNamed(nameOrExtension: string): Format | undefined {
  return (
    formats.find(({ name }) => name === nameOrExtension) ??
    formats.find(({ extension }) => extension === `.${nameOrExtension}`)
  );
}

function cardOf({ result, root, mark }: FormatInput): ReportCard {
  const card = reportCard(result, root);
  return mark ? withClassMark(card, mark) : card;
}

function submissionOf({ submission }: FormatInput): ClassroomSubmission {
  if (!submission)
    throw new Error(
      'Classroom 50 requires the environment variables CLASSROOM, ASSIGNMENT, OWNER, SUBMISSION_TAG, COMMIT_URL and RELEASE_URL, and not all are set',
    );
  return submission;
}

function json(value: object | null): string | null {
  return value && `${JSON.stringify(value, null, 2)}\n`;
}
