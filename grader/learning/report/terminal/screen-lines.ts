import type { TaskResult } from '../../../grading/results/model.ts';
import { foldListings } from '../views/failure/code-view.ts';
import { unabridgedPointers, watchPointers } from '../views/failure/pointers.ts';
import { taskView, type TaskView, type TestView } from '../views/view.ts';
import { blankLine, linesOf, paragraphBlocks, type Block, type PagedReport } from './layout/blocks.ts';
import { counterexampleBlocks } from './counterexample-lines.ts';
import type { ReportOptions } from './layout/paint.ts';
import { CODE_SECTION } from './path-lines.ts';
import { countPrints, printedLines, stepSummaryLines, taskViewLines, titleLine, typeErrorLines } from './task-lines.ts';
import { widthOf, wrapAfter } from './layout/wrap.ts';
import type { PlannedView } from '../views/planned-view.ts';

const OUTPUT_SECTION = 'what your code printed';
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

/** Formats a task's report for watch mode, where a key shows what the first page omits. */
export function pagedScreen(result: TaskResult, options: ReportOptions): PagedReport {
  const task = taskView(result, options.root, watchPointers);
  const whole = taskView(result, options.root, unabridgedPointers);
  const output = hasNoFailure(whole) ? printedLines(whole, options) : [];
  return {
    blocks: screenBlocks(task, options, true),
    unabridged: [
      ...unfoldedBlocks(whole, options, true).filter(({ section }) => section !== OUTPUT_SECTION),
      ...paragraphBlocks(output, 'paragraph', OUTPUT_SECTION),
    ],
  };
}

function unfoldedBlocks(task: TaskView, options: ReportOptions, hasKeys: boolean): readonly Block[] {
  const { counterexample, results, steps } = task;
  const score: Block = { kind: 'score', lines: [titleLine(task, options)] };
  const shown = counterexample && results[counterexample.testIndex];
  if (task.planned) return [score, ...plannedBlocks(task, task.planned, options, hasKeys)];
  if (hasNoFailure(task) && hasKeys) {
    const [, ...lines] = taskViewLines({ ...task, results: [], printed: [] }, options);
    return [score, ...outputNoticeBlocks(task, options), ...reportParagraphs(lines)];
  }
  if (hasNoFailure(task) || !shown) {
    const [, ...lines] = taskViewLines(hasNoFailure(task) ? { ...task, results: [] } : task, options);
    return [score, ...reportParagraphs(lines)];
  }
  return [
    score,
    { kind: 'step', section: 'the step', lines: steps ? stepSummaryLines(steps, options) : [] },
    ...setbackBlocks(task, options),
    ...explanationBlocks(task, options, hasKeys),
    ...reportParagraphs(hasKeys ? [] : commandLines(task, shown, options)),
  ];
}

function outputNoticeBlocks({ printed }: TaskView, { width }: ReportOptions): readonly Block[] {
  if (printed.length === 0) return [];
  const lines = wrapAfter('  ', countPrints(printed), width);
  return [{ kind: 'paragraph', section: OUTPUT_SECTION, lines }];
}

function setbackBlocks({ setback }: TaskView, { width }: ReportOptions): readonly Block[] {
  return setback === '' ? [] : [{ kind: 'setting', section: 'what changed', lines: wrapAfter('  ', setback, width) }];
}

/**
 * Formats the report of a step that the learner has just reached. A trap asks the lesson's question before the code. In
 * watch mode it asks last, because the page may have no room for the code.
 */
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
  const nextLines = lesson ? wrapAfter('  ', `Next, ${lesson.does}: ${lesson.command}`, width, '    ') : [];
  const { passingSentence } = steps;
  const news = wrapAfter('  ', `${passingSentence} ${notice}`.trim(), width).map((line) =>
    passingSentence === '' ? line : line.replace(passingSentence, paint.good),
  );
  const opening: readonly Block[] = [
    { kind: 'step', section: 'the step', lines: wrapAfter('', steps.heading, width) },
    { kind: 'diagnosis', section: 'the step', lines: news },
    blankLine(),
  ];
  const mark = paint.warn('!');
  const afterCode = [typeErrorBlock(task.relevantTypeErrors, options)];
  if (!hasKeys) {
    const commands = sideBySide([`npx grade hint ${task.id}`, `npx grade ${task.rerunArguments} --details`], width);
    return [
      ...opening,
      ...counterexampleBlocks(counterexample, options, {
        mark,
        afterCode,
        beforeCode: questionBlocks(question, ' ', options),
      }),
      ...reportParagraphs(['', ...nextLines, ...commands]),
    ];
  }
  const blocks: readonly Block[] = [
    ...opening,
    ...counterexampleBlocks(counterexample, options, { mark, afterCode, hasKeys }),
    ...questionBlocks(question, paint.warn('?'), options),
  ];
  return [
    ...(question === '' ? blocks : withRoom(blocks)),
    { kind: question === '' ? 'spacing' : 'margin-below-question', lines: [''] },
    { kind: 'changes', section: 'the next step', lines: nextLines },
  ];
}

function questionBlocks(question: string, mark: string, { width, paint }: ReportOptions): readonly Block[] {
  if (question === '') return [];
  const lines = wrapAfter('', question, width - 2).map((line, i) => `${i === 0 ? mark : ' '} ${paint.strong(line)}`);
  return [blankLine(), { kind: 'question', section: 'the question', lines }];
}

/** Keeps the blank lines in a short window. The code gives way instead, and is shown whole or not at all. */
function withRoom(blocks: readonly Block[]): readonly Block[] {
  const code = blocks.filter(({ section }) => section === CODE_SECTION);
  return blocks.flatMap((block): readonly Block[] => {
    if (block.kind === 'spacing') return [{ ...block, kind: 'margin' }];
    if (!code.includes(block)) return [block];
    return block === code[0] ? [{ kind: 'path-of-run', section: CODE_SECTION, lines: linesOf(code) }] : [];
  });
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
  hasKeys = false,
): readonly Block[] {
  const { width, paint } = options;
  const afterCode: readonly Block[] = [
    typeErrorBlock(relevantTypeErrors, options),
    {
      kind: 'diagnosis',
      section: 'a likely mistake',
      lines: diagnoses
        .slice(0, 2)
        .flatMap(({ lead, title }) => wrapAfter('  ', `${lead}: ${title}`, width).map(paint.strong)),
    },
  ];
  return counterexample ? counterexampleBlocks(counterexample, options, { afterCode, hasKeys }) : afterCode;
}

function typeErrorBlock(errors: readonly string[], options: ReportOptions): Block {
  return {
    kind: 'type-error',
    section: 'a type error',
    lines: errors.slice(0, 1).flatMap((text) => typeErrorLines(text, options)),
  };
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
  const needsTest = run.isUnitTest || run.needsScenario || results.some(({ status }) => status === 'still to do');
  if (run === shown) return [needsTest ? run.replay : command];
  const isOnlyRun = results.every((other) => other === run || (other.replay === '' && other.sameAs === null));
  return [isOnlyRun && !needsTest ? command : run.replay];
}
