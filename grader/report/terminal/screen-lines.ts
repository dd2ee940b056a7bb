import { foldListings } from '../views/fold-listings.ts';
import type { TaskView, TestView } from '../views/view.ts';
import { blankLine, linesOf, paragraphBlocks, type Block } from './blocks.ts';
import { counterexampleBlocks } from './counterexample-lines.ts';
import type { ReportOptions } from './paint.ts';
import { stepSummaryLines } from './step-lines.ts';
import { taskViewLines, titleLine, typeErrorLines } from './task-lines.ts';
import { widthOf, wrapAfter } from './wrap.ts';
import type { PlannedView } from '../views/planned-view.ts';

const COMMAND_GAP = '     ';
/** A listing is folded until the screen has this many lines, but keeps some in any case. */
const SCREEN_LINES_MAX = 40;
const LISTED_LINES_MIN = { planned: 1, other: 8 } as const;

/**
 * Formats a task's short report: its counterexample, the likely mistake and the commands that show more. If nothing
 * failed, shows only the totals and the next function to write.
 */
export function screenLines(task: TaskView, options: ReportOptions): readonly string[] {
  return linesOf(screenBlocks(task, options));
}

/** The short report in blocks. In watch mode, keys replace the commands. */
export function screenBlocks(task: TaskView, options: ReportOptions, hasKeys = false): readonly Block[] {
  let blocks = unfoldedBlocks(task, options, hasKeys);
  const { counterexample, planned } = task;
  if (!counterexample) return blocks;
  const least = LISTED_LINES_MIN[planned ? 'planned' : 'other'];
  let count = counterexample.excerpt.flatMap(({ rows }) => rows).length;
  while (linesOf(blocks).length > SCREEN_LINES_MAX && --count >= least) {
    const excerpt = foldListings(counterexample.excerpt, count);
    blocks = unfoldedBlocks({ ...task, counterexample: { ...counterexample, excerpt } }, options, hasKeys);
  }
  return blocks;
}

function unfoldedBlocks(task: TaskView, options: ReportOptions, hasKeys: boolean): readonly Block[] {
  const { counterexample, results, steps } = task;
  const score: Block = { kind: 'score', lines: [titleLine(task, options)] };
  const shown = counterexample && results[counterexample.testIndex];
  if (task.planned) return [score, ...plannedBlocks(task, task.planned, options, hasKeys)];
  if (hasNoFailure(task) || !shown) {
    const [, ...lines] = taskViewLines(hasNoFailure(task) ? { ...task, results: [] } : task, options);
    return [score, ...reportParagraphs(lines)];
  }
  return [
    score,
    { kind: 'step', section: 'the step', lines: steps ? stepSummaryLines(steps, options) : [] },
    ...setbackBlocks(task, options),
    ...explanationBlocks(task, options),
    ...reportParagraphs(hasKeys ? [] : commandLines(task, shown, options)),
  ];
}

function setbackBlocks({ setback }: TaskView, { width }: ReportOptions): readonly Block[] {
  return setback === '' ? [] : [{ kind: 'setting', section: 'what changed', lines: wrapAfter('  ', setback, width) }];
}

/** Formats the report of a step that the learner has just reached. A trap asks the lesson's question before the code. */
function plannedBlocks(
  task: TaskView,
  { notice, question }: PlannedView,
  options: ReportOptions,
  hasKeys: boolean,
): readonly Block[] {
  const { steps, next, counterexample } = task;
  const { width, paint } = options;
  if (!steps || !next || !counterexample) return [];
  const [lesson] = next.commands;
  const commands = [
    '',
    ...(lesson ? wrapAfter('  ', `Next, ${lesson.does}: ${lesson.command}`, width, '    ') : []),
    ...(hasKeys ? [] : sideBySide([`npx grade hint ${task.id}`, `npx grade ${task.rerunArguments} --details`], width)),
  ];
  const { passingSentence } = steps;
  const news = wrapAfter('  ', `${passingSentence} ${notice}`.trim(), width).map((line) =>
    passingSentence === '' ? line : line.replace(passingSentence, paint.good),
  );
  const asked: Block = {
    kind: 'diagnosis',
    section: 'the question',
    lines: wrapAfter('  ', question, width).map(paint.strong),
  };
  return [
    { kind: 'step', section: 'the step', lines: wrapAfter('', steps.heading, width) },
    { kind: 'diagnosis', section: 'the step', lines: news },
    blankLine(),
    ...counterexampleBlocks(counterexample, options, {
      mark: paint.warn('!'),
      beforeCode: question === '' ? [] : [blankLine(), asked],
    }),
    ...reportParagraphs(commands),
  ];
}

export function reportParagraphs(lines: readonly string[]): readonly Block[] {
  return paragraphBlocks(lines, 'paragraph', 'the report');
}

/** Formats the counterexample, the first type error whose code ran, and the likely mistake. */
export function explanationLines(task: TaskView, options: ReportOptions): readonly string[] {
  return linesOf(explanationBlocks(task, options));
}

function explanationBlocks(
  { counterexample, diagnoses, relevantTypeErrors }: TaskView,
  options: ReportOptions,
): readonly Block[] {
  const { width, paint } = options;
  const afterCode: readonly Block[] = [
    {
      kind: 'type-error',
      section: 'a type error',
      lines: relevantTypeErrors.slice(0, 1).flatMap((text) => typeErrorLines(text, options)),
    },
    {
      kind: 'diagnosis',
      section: 'a likely mistake',
      lines: diagnoses
        .filter(({ isSeparate }) => !isSeparate)
        .slice(0, 1)
        .flatMap(({ lead, title }) => wrapAfter('  ', `${lead}: ${title}`, width).map(paint.strong)),
    },
  ];
  return counterexample ? counterexampleBlocks(counterexample, options, { afterCode }) : afterCode;
}

function hasNoFailure({ results }: TaskView): boolean {
  return results.length > 0 && results.every(({ status }) => status !== 'failed' && status !== 'not judged');
}

/** Lists the commands side by side. Only the replay of another failure needs a description. */
function commandLines(task: TaskView, shown: TestView, options: ReportOptions): readonly string[] {
  const { id, rerunArguments, isReference } = task;
  const replays = replayCommands(task, shown);
  const isOwnRun = shown.replay !== '' && shown.tone === 'bad';
  const commands = [
    ...(isReference ? [] : [`npx grade hint ${id}`]),
    `npx grade ${rerunArguments} --details`,
    ...(isOwnRun ? replays : []),
  ];
  const others = isOwnRun ? [] : replays.flatMap((command) => ['  A cluster run also fails:', `  ${command}`]);
  return ['', ...sideBySide(commands, options.width), ...others];
}

function sideBySide(commands: readonly string[], width: number): readonly string[] {
  const indent = '  ';
  const rows: string[] = [];
  for (const command of commands) {
    const joined = `${rows.at(-1)}${COMMAND_GAP}${command}`;
    if (rows.length > 0 && widthOf(indent + joined) <= width) rows[rows.length - 1] = joined;
    else rows.push(command);
  }
  return rows.map((row) => indent + row);
}

function replayCommands({ rerunArguments, results, featuredRun }: TaskView, shown: TestView): readonly string[] {
  const featured = results[featuredRun ?? -1];
  const run = [shown, ...(featured ? [featured] : []), ...results].find(
    ({ replay, tone }) => replay !== '' && tone === 'bad',
  );
  if (!run) return [];
  const command = `npx grade replay ${rerunArguments}${run.seed === null ? '' : ` --seed ${run.seed}`}`;
  // Without --test, a replay leaves out the unit tests, and includes the later steps.
  const needsTest = run.isUnitTest || results.some(({ status }) => status === 'still to do');
  if (run === shown) return [needsTest ? run.replay : command];
  const isOnlyRun = results.every((other) => other === run || (other.replay === '' && other.sameAs === null));
  return [isOnlyRun && !needsTest ? command : run.replay];
}
