import { exitCodes } from '../../grading/results/exit-code.ts';
import { mistakenDraft, unfinishedDraft } from './drafts.ts';
import {
  editedReference,
  OLDER_COPY,
  rewordMistake,
  solveAll,
  SUBMISSIONS,
  withClass,
  withDraft,
  without,
  writeOlderCopy,
  writeWrongFile,
  WRONG_FILE,
  type Preparation,
} from './inputs.ts';
import type { Command } from './run-command.ts';
import { gradeInEditor, loadHomePage, openEditor, SITE, type Visit } from './site.ts';
import { OUTSIDE } from './workbook-copy.ts';

interface Setup {
  /**
   * The case whose files this one finds on disk, and must leave fit for others. That case has no `after` itself.
   * Without one, every round starts in a fresh workbook, which has no `.grade/` and so no cache.
   */
  readonly after?: Case;
  /** Runs before every round, and is not timed. */
  readonly prepare?: Preparation;
}

/** A row of the table: a command of `grade`, or a visit to the site. */
export type Case = Setup & { readonly name: string } & (Command | { readonly visit: Visit });

const { passed, failed, interrupted } = exitCodes;

/** The arguments in `line` are separated by spaces. */
function grade(
  name: string,
  line: string,
  exitCode: number,
  rest: Setup & Pick<Command, 'until' | 'input'> = {},
): Case {
  return { name, args: line.split(' ').filter(Boolean), exitCode, ...rest };
}

function passing(task: string): Case {
  return grade(`${task}, passing`, task, passed, { prepare: solveAll });
}

function devCheck(task: string): readonly Case[] {
  const line = `dev check ${task}`;
  const cold = grade(`${line}, cold`, line, passed);
  const prepare = rewordMistake(task);
  return [cold, grade(`${line}, after one mistake's words changed`, line, passed, { after: cold, prepare })];
}

const OLD_TERM = editedReference('termAt(quorumIndex) !== currentTerm', 'false');
const ENDLESS_LOOP = editedReference(
  'if (termAt(quorumIndex) !== currentTerm) return commitIndex;',
  'while (termAt(quorumIndex) !== currentTerm);',
);
const RETRY_STORM = editedReference('RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', '1');
const INIT = { src: 'c1', dest: 'n1', body: { type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1'] } };
const RESULTS = `${OUTSIDE}/results`;
const MERGED = `${OUTSIDE}/merged`;
const CLASS = `class ${SUBMISSIONS} --out ${RESULTS} --tasks 3 --seed 1`;

/** Its grading loads most of the grader, so it also serves to warm up a copy. */
export const FAILING_RUN = grade('task-03, a failing run', 'task-03', failed, {
  prepare: withDraft('task-03', OLD_TERM),
});
const SOLVED = passing('task-03');
const ALL = grade('all', 'all', passed, { prepare: solveAll });
const RESET = grade('reset all', 'reset all --yes', passed, { prepare: solveAll });
const CLASS_OF_30 = grade('class of 30', CLASS, passed, { prepare: withClass('task-03', 30) });
const BUILT_SITE = grade('site, build', `site ${SITE} --solutions`, passed);

/** A case stands right below its `after`, which then needs no further run. */
export const CASES: readonly Case[] = [
  grade('--help', '--help', passed),
  grade('list of tasks', '', passed),
  grade('next', 'next', passed),
  grade('completion', 'completion bash', passed),
  grade('concepts, a term', 'concepts matchIndex', passed),
  grade('concepts, a question', 'concepts why are timeouts random', passed),
  grade('compare', 'compare reads-in-raft', passed),
  grade('interview', 'interview --list', passed),
  grade('quiz, 5 questions', 'quiz --count 5 --seed 1 --json', passed),
  grade('quiz, 50 questions', 'quiz --count 50 --seed 1 --json', passed),

  passing('task-01'),
  SOLVED,
  grade('task-03, unchanged', 'task-03', passed, { after: SOLVED }),
  grade('solution', 'solution task-03', passed, { after: SOLVED }),
  ...['task-07', 'task-10', 'task-20', 'whole-raft'].map(passing),
  grade('task-03, --isolated', 'task-03 --isolated', passed, { prepare: solveAll }),
  grade('task-03, the starter', 'task-03', failed),
  grade('task-03, a mistake', 'task-03', failed, { prepare: withDraft('task-03', mistakenDraft) }),
  grade('task-03, an endless loop', 'task-03', failed, { prepare: withDraft('task-03', ENDLESS_LOOP) }),
  grade('task-10, unfinished with several bugs', 'task-10', failed, { prepare: withDraft('task-10', unfinishedDraft) }),
  grade('task-11, a retry storm', 'task-11', failed, { prepare: withDraft('task-11', RETRY_STORM) }),
  FAILING_RUN,
  grade('hint', 'hint task-03', passed, { after: FAILING_RUN, prepare: without('.grade/hints.json') }),
  grade('replay', 'replay task-03', failed, { after: FAILING_RUN }),
  grade('debug, until paused', 'debug task-03 --port 0', interrupted, { after: FAILING_RUN, until: /Ctrl-C/ }),
  grade('play, a failure', 'play task-03 --failure', passed, { after: FAILING_RUN }),
  grade('play', 'play task-05', passed, { prepare: solveAll }),
  grade('watch, until the first report', 'watch task-03', interrupted, { prepare: solveAll, until: /20 ?(\/|of) ?20/ }),
  grade('fuzz, 200 cases', 'fuzz task-03 --seed 1 --seeds 200', passed, { prepare: solveAll }),
  grade('node, until its first reply', 'node task-10 --seed 1', passed, {
    prepare: solveAll,
    input: `${JSON.stringify(INIT)}\n`,
    until: /init_ok/,
  }),
  grade('cluster, until the first write', 'cluster task-10 --interactive --seed 1', passed, {
    prepare: solveAll,
    input: 'put x 1\n',
    until: /Stored x/,
  }),

  grade('report, fresh workbook', 'report', passed),
  ALL,
  grade('all, unchanged', 'all', passed, { after: ALL }),
  grade('report, every task graded', 'report', passed, { after: ALL, prepare: without('.grade/pages') }),
  RESET,
  grade('restore', 'restore task-03', passed, {
    after: RESET,
    prepare: without('tasks/task-03-commitment/commitment.ts'),
  }),
  grade('import', `import ${OLDER_COPY}`, passed, { prepare: writeOlderCopy }),

  grade('dev new', 'dev new lease-reads', passed),
  grade('dev starters', 'dev starters', passed),
  grade('dev outcomes', 'dev outcomes task-03', passed),
  grade('dev puzzles', 'dev puzzles task-03 --again', passed),
  grade('dev mistake', `dev mistake task-03 ${WRONG_FILE} overshoots`, passed, { prepare: writeWrongFile }),
  ...['task-03', 'task-10'].flatMap(devCheck),

  CLASS_OF_30,
  grade('class of 30, unchanged', CLASS, passed, { after: CLASS_OF_30 }),
  grade('class merge', `class merge ${RESULTS} --out ${MERGED}`, passed, {
    after: CLASS_OF_30,
    prepare: without(MERGED),
  }),
  grade('class of 300', CLASS, passed, { prepare: withClass('task-03', 300) }),
  grade('handout', `handout ${OUTSIDE}/handout.zip`, passed),
  grade('init', `init ${OUTSIDE}/book --no-install`, passed),

  grade('site, one task, until served', `site ${SITE} --tasks 1 --serve --port 0`, passed, { until: /Ctrl-C/ }),
  BUILT_SITE,
  { name: 'site, first load of the home page', after: BUILT_SITE, visit: loadHomePage },
  { name: 'site, a task page until the editor is usable', after: BUILT_SITE, visit: openEditor },
  { name: 'site, first grading', after: BUILT_SITE, visit: gradeInEditor },

  // This comes last, because it also deletes the compiled code that the other cases have warmed up.
  grade('first start', '', passed, { prepare: without('node_modules/.cache') }),
];

/** Returns the cases whose name contains one of the texts, or all if there are none. */
export function selectCases(texts: readonly string[]): readonly Case[] {
  const unknown = texts.find((text) => !CASES.some(({ name }) => name.includes(text)));
  if (unknown !== undefined)
    throw new Error(
      `No case's name contains “${unknown}”. The cases are:\n${CASES.map(({ name }) => `  ${name}`).join('\n')}`,
    );
  return CASES.filter(({ name }) => texts.length === 0 || texts.some((text) => name.includes(text)));
}
