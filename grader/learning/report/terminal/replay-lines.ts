import type { RunTranscript } from '../../../explain/run-transcript.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import type { RunResult, TaskResult, TestResult } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { codeView, pathContextOf } from '../views/failure/code-view.ts';
import { pathView } from '../views/failure/path-view.ts';
import { linesOf } from './layout/blocks.ts';
import { pathLines } from './path-lines.ts';
import { causeLines, failureLines } from './failure-lines.ts';
import { withoutTriggerEvent, causeView } from '../views/failure/cause-view.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { codeBlocks } from './counterexample-lines.ts';
import { failureView, DURING_LABEL } from '../views/failure/failure-view.ts';
import { plural } from '../../../base/text/grammar.ts';
import type { ReportOptions } from './layout/paint.ts';
import { countRunEvents, isRunOfFailure } from '../views/failure/transcripts.ts';
import { markerOf, runTranscriptLines, type CodeNameOption } from './transcript-lines.ts';
import { taskLines } from './task-lines.ts';
import { wrap } from './layout/wrap.ts';
import { faultMarkOf } from '../views/failure/fault-place.ts';
import { FAULT_LEAD } from '../views/shared-texts.ts';
import { titleOf } from '../../../grading/results/test-title.ts';

const INDENT = '  ';

export interface ReplayOptions extends ReportOptions, CodeNameOption {
  /** Show every failing test, with every effect, write and field of its run. */
  readonly isFull: boolean;
  /** Show all runs, including passing ones, without minimizing them. */
  readonly showsAllRuns: boolean;
  /** The number of the event whose code to show. */
  readonly event?: number | undefined;
}

/**
 * Formats a replay: one failing run event by event, its outcome, and the number of other failing tests. A test's `transcripts`
 * field holds the transcripts of its runs.
 */
export function replayLines(result: RunResult, options: ReplayOptions): readonly string[] {
  return result.tasks.flatMap((task) => {
    if (task.problem) return taskLines(task, options);
    const transcribed = task.tests.filter((test) => test.transcripts?.length || isFailed(test));
    if (transcribed.length === 0) {
      return [
        `With seed ${result.firstSeed}, nothing fails in ${plural(task.tests.length, 'test')} of ${shortId(task.task)}. --whole shows runs that pass.`,
      ];
    }
    const shown =
      options.isFull || options.showsAllRuns
        ? transcribed
        : transcribed.filter(({ name }) => name === featuredTestName(task));
    const others = transcribed.filter((test) => !shown.includes(test));
    return [
      ...shown.flatMap((test, i) => [
        ...(i > 0 ? [''] : []),
        ...replayedLines(test, options),
        ...codeLines(task, test, options),
      ]),
      ...(others.length > 0
        ? [
            '',
            ...wrap(
              `${plural(others.length, 'other test')} ${others.length === 1 ? 'fails' : 'fail'} too: --test shows one of them, --all shows everything.`,
              options.width,
            ),
          ]
        : []),
    ];
  });
}

/** Returns the counterexample if it is a cluster run, and otherwise the simplest failing run, if any. */
function featuredTestName(task: TaskResult): string | undefined {
  const runs = task.tests.filter(({ transcripts }) => transcripts?.length);
  return (counterexampleOf({ ...task, tests: runs }) ?? counterexampleOf(task) ?? task.tests.find(isFailed))?.name;
}

/** Formats a test's transcripts, followed by its failure. */
function replayedLines(test: TestResult, options: ReplayOptions): readonly string[] {
  const { failure, transcripts = [] } = test;
  const { width, paint, isFull, root, codeName } = options;
  if (transcripts.length === 0) return testLines(test, options);
  const cause = failure?.cause;
  const failed = transcripts.find((run) => isRunOfFailure(run, failure));
  const mark = failure && failed && faultMarkOf(failure);
  const runs = transcripts.flatMap((run) => [
    '',
    ...indented(describeRun(run, isFull), options),
    '',
    ...runTranscriptLines(run, {
      width,
      paint,
      isFull,
      codeName,
      shortensLongRun: failure !== undefined,
      ...(run === failed && { mark }),
    }),
  ]);
  if (!failure) return [...titleLines(test, options), ...runs];
  // Omit the fields that the transcript already shows.
  const details = failureView(failure, root);
  const facts = details.facts.filter(({ label }) => label !== DURING_LABEL);
  const ending = failureLines({ ...details, facts, schedule: [] }, width - INDENT.length);
  const view = cause && causeView(mark?.cause ? withoutTriggerEvent(cause) : cause, codeName);
  const fault = view ? causeLines(view, { width, paint }) : [];
  return [
    ...titleLines(test, options),
    ...runs,
    '',
    ...[...ending, ...fault].map((line) => INDENT + line),
    ...stuckLines(failed, options),
    ...(mark
      ? indented(`${FAULT_LEAD} at event ${mark.event}, marked ${markerOf(failed, mark, isFull)} above.`, options).map(
          paint.strong,
        )
      : []),
  ];
}

/** Formats the path of the requested event, or else the failure's excerpt. */
function codeLines({ file }: TaskResult, { failure }: TestResult, options: ReplayOptions): readonly string[] {
  const { event, root } = options;
  const { path, events = Infinity } = failure ?? {};
  if (event === undefined) {
    const pointer =
      path && events < Infinity
        ? ['', ...indented('To see the code that ran in any event, add --event <number>.', options)]
        : [];
    return failure && path ? [...linesOf(codeBlocks(codeView({ file }, failure, root), options)), ...pointer] : [];
  }
  const say = (text: string): readonly string[] => ['', ...indented(text, options)];
  if (event > events) return say(`This run has no event #${event}. Give --event a number from 1 to ${events}.`);
  if (!failure || !path?.requested)
    return say(
      '--event needs a failure of your own code that can be repeated. To see the code of any other run, use: npx grade play',
    );
  if (path.requested.functions.length === 0)
    return say(`None of your code ran in ${failure.kind === 'row' ? 'call ' : 'event #'}${event}.`);
  return [
    '',
    ...pathLines(pathView({ ...path.requested, isDeciding: true }, pathContextOf(failure)), escapeText(file), options),
  ];
}

/** Formats a run's heading. `during` is the name of its scenario. */
function describeRun(run: RunTranscript, isFull: boolean): string {
  const { during, seed, hash } = run;
  return [
    during,
    ...(seed === undefined ? [] : [`seed ${seed}`]),
    plural(countRunEvents(run), 'event'),
    ...(isFull ? [`sha-256 ${hash}`] : []),
  ].join(', ');
}

/** For a liveness failure, describes the stuck server. */
function stuckLines(run: RunTranscript | undefined, options: ReportOptions): readonly string[] {
  const lines = run?.ending?.stall?.lines;
  return lines ? indented(`At the end, ${lines.join('\n')}`, options).map(options.paint.strong) : [];
}

/** Formats a test that has no transcript. */
export function testLines(test: TestResult, options: ReportOptions & CodeNameOption): readonly string[] {
  const { root, width, paint, codeName } = options;
  const { failure } = test;
  if (!failure) return titleLines(test, options);
  const cause = failure.cause ? causeLines(causeView(failure.cause, codeName), { width, paint }) : [];
  return [
    ...titleLines(test, options),
    ...[...failureLines(failureView(failure, root), width - INDENT.length), ...cause].map((line) => INDENT + line),
  ];
}

function titleLines(test: TestResult, { width, paint }: ReportOptions): readonly string[] {
  const mark = isFailed(test) ? paint.bad('✗') : paint.good('✓');
  const [first = '', ...rest] = wrap(escapeText(titleOf(test)), width - INDENT.length);
  return [
    `${mark} ${paint.strong(first)}`,
    ...rest.map((line) => INDENT + paint.strong(line)),
    ...wrap(escapeText(test.source), width - INDENT.length).map((line) => INDENT + paint.dim(line)),
  ];
}

function indented(text: string, { width }: ReportOptions): readonly string[] {
  return wrap(escapeText(text), width - INDENT.length).map((line) => INDENT + line);
}

function isFailed({ verdict }: TestResult): boolean {
  return verdict !== 'pass' && verdict !== 'not-run';
}
