import type { ToldRun } from '../../harness/suite/outcome.ts';
import type { RunResult, TaskResult, TestResult } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import { causeLines } from './cause-lines.ts';
import { atItsEvent, causeView } from '../views/cause-view.ts';
import { escapeText } from '../../support/escape.ts';
import { failureLines } from './failure-lines.ts';
import { failureView } from '../views/failure-view.ts';
import { plural } from '../../support/plural.ts';
import type { ReportOptions } from './paint.ts';
import { eventsIn } from '../views/replayed-runs.ts';
import { toldAmong } from './screen-lines.ts';
import { storyLines } from './story-lines.ts';
import { taskLines } from './task-lines.ts';
import { taskView } from '../views/view.ts';
import { wrap } from './wrap.ts';
import { wrongScene } from '../views/wrong-scene.ts';

const INDENT = '  ';

export interface ReplayOptions extends ReportOptions {
  /** Every failing test, and of its run every effect, write and field. */
  readonly isFull: boolean;
  /** Runs are told as they were, those that pass too: whoever asks for that wants each of them. */
  readonly isWhole: boolean;
}

/** A replay for a terminal: the run that a report shows, event by event, and how it ended; then which other tests fail. */
export function replayLines(result: RunResult, options: ReplayOptions): readonly string[] {
  return result.tasks.flatMap((task) => {
    if (task.problem) return taskLines(task, options);
    const told = task.tests.filter((test) => test.told?.length || isFailed(test));
    if (told.length === 0) {
      return [
        `With seed ${result.firstSeed}, nothing fails in ${plural(task.tests.length, 'test')} of ${shortId(task.task)}. --whole tells runs that pass.`,
      ];
    }
    const shown =
      options.isFull || options.isWhole ? told : told.filter(({ name }) => name === shownIn(task, options.root));
    const others = told.filter((test) => !shown.includes(test));
    return [
      ...shown.flatMap((test, i) => [...(i > 0 ? [''] : []), ...replayedLines(task, test, options)]),
      ...(others.length > 0
        ? [
            '',
            ...wrap(
              `${plural(others.length, 'other test')} ${others.length === 1 ? 'fails' : 'fail'} too: --test tells one of them, --all tells everything.`,
              options.width,
            ),
          ]
        : []),
    ];
  });
}

/** The test that the report of this task would show. */
function shownIn(task: TaskResult, root: string): string | undefined {
  const failing = taskView(task, root).results.filter(({ tone }) => tone === 'bad');
  const name = toldAmong(failing)?.test.name;
  return (task.tests.find((test) => escapeText(test.name) === name) ?? task.tests.find(isFailed))?.name;
}

/** The runs that were told of a test, and below them what was wrong. */
function replayedLines({ file }: TaskResult, test: TestResult, options: ReplayOptions): readonly string[] {
  const { failure, told = [] } = test;
  const { width, paint, isFull, root } = options;
  if (told.length === 0) return testLines(test, options);
  const cause = failure?.cause;
  const failed = told.find(({ ending }) => ending);
  // It was found in the run as it is shown: in the whole one, the same may have done no harm before.
  const isAsFound = !options.isWhole || failure?.shrunkFrom === undefined;
  const wrong = cause && isAsFound ? wrongScene(failed?.story ?? [], cause) : undefined;
  const runs = told.flatMap((run) => [
    '',
    ...indented(aboutRun(run, isFull), options),
    '',
    ...storyLines(run, {
      width,
      paint,
      isFull,
      isCut: failure !== undefined,
      file,
      ...(run === failed && { cause, wrong }),
    }),
  ]);
  if (!failure) return [...titleLines(test, options), ...runs];
  // What has been told already is not said again.
  const { schedule: _schedule, during: _during, ...rest } = failure;
  const ending = failureLines(failureView(rest, root), width - INDENT.length);
  const view = cause && causeView(cause, file);
  const fault = view ? causeLines(wrong ? atItsEvent(view) : view, { width, paint }) : [];
  return [
    ...titleLines(test, options),
    ...runs,
    '',
    ...[...ending, ...fault].map((line) => INDENT + line),
    ...(wrong
      ? indented(`It goes wrong at event ${wrong.number}, marked ▶ above.`, options).map(paint.strong)
      : stuckLines(told, options)),
  ];
}

function aboutRun(run: ToldRun, isFull: boolean): string {
  const { during, seed, hash } = run;
  return [
    during,
    ...(seed === undefined ? [] : [`seed ${seed}`]),
    plural(eventsIn(run), 'event'),
    ...(isFull ? [`sha-256 ${hash}`] : []),
  ].join(', ');
}

/** Where something never came about, the last event that changed anything at a server that lacks it. */
function stuckLines(told: readonly ToldRun[], options: ReplayOptions): readonly string[] {
  return told.flatMap(({ story = [], ending }) => {
    if (!ending?.rule || ending.isEvent) return [];
    return ending.nodes.flatMap((node) => {
      const last = story.findLast(
        ({ number, nodes, isQuiet }) => number !== undefined && nodes[0] === node && !isQuiet,
      );
      return last
        ? indented(`Nothing changes at ${node} after event ${last.number}.`, options).map(options.paint.strong)
        : [];
    });
  });
}

/** A failure of which no run is told. */
export function testLines(test: TestResult, options: ReportOptions): readonly string[] {
  const { root, width, paint } = options;
  const { failure } = test;
  if (!failure) return titleLines(test, options);
  const cause = failure.cause ? causeLines(causeView(failure.cause), { width, paint }) : [];
  return [
    ...titleLines(test, options),
    ...[...failureLines(failureView(failure, root), width - INDENT.length), ...cause].map((line) => INDENT + line),
  ];
}

function titleLines(test: TestResult, { width, paint }: ReportOptions): readonly string[] {
  const { name, source } = test;
  const mark = isFailed(test) ? paint.bad('✗') : paint.good('✓');
  const [first = '', ...rest] = wrap(escapeText(name), width - INDENT.length);
  return [
    `${mark} ${paint.strong(first)}`,
    ...rest.map((line) => INDENT + paint.strong(line)),
    ...wrap(escapeText(source), width - INDENT.length).map((line) => INDENT + paint.dim(line)),
  ];
}

function indented(text: string, { width }: ReportOptions): readonly string[] {
  return wrap(escapeText(text), width - INDENT.length).map((line) => INDENT + line);
}

function isFailed({ verdict }: TestResult): boolean {
  return verdict !== 'pass' && verdict !== 'not-run';
}
