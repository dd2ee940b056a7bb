import { exitCodeOfCluster, historyProblemLines } from '../../processes/cluster/cluster-lines.ts';
import { ProcessCluster, type ProcessSettings } from '../../processes/cluster/process-cluster.ts';
import { checkSession, type CheckedSession } from '../../processes/interactive/check-session.ts';
import { formatKey, explainOutsideFailure } from '../../processes/interactive/store-messages.ts';
import { LiveStore } from '../../processes/interactive/live-store.ts';
import { parseCommand, type StoreCommand } from '../../processes/interactive/parse-command.ts';
import type { StoreFolder } from '../../processes/interactive/store-folder.ts';
import { readingWidth, widthOf, wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { formatList, plural } from '../../../base/text/grammar.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { CommandContext } from '../command-context.ts';
import { openCommandReader, type CommandReader } from '../terminal/command-reader.ts';
import { shownPath } from '../terminal/shown-path.ts';
import type { Terminal } from '../terminal/terminal.ts';

export interface StoreRun {
  readonly settings: ProcessSettings;
  readonly store: StoreFolder;
  /** The task's short id, followed by `--reference` if that runs. Absent for `--bin`. */
  readonly task: string | undefined;
  readonly isReference: boolean;
  /** Says whose code runs. */
  readonly introduction: readonly string[];
}

/** `grade cluster --interactive`: starts the servers, runs commands until the input ends, and checks the history. */
export async function useStore(context: CommandContext, run: StoreRun, signal: AbortSignal): Promise<ExitCode> {
  const { terminal } = context;
  const { settings, store, task, introduction } = run;
  const folder = shownPath(context, settings.folder) || '.';
  const earlierCount = store.history.operations().length;
  const reader = openCommandReader(terminal);
  const say = (lines: readonly string[]): void => reader.print(fitLines(lines, terminal));
  const cluster: ProcessCluster = new ProcessCluster(settings, (failure) => {
    say([`✗ ${(task === undefined ? undefined : explainOutsideFailure(failure)) ?? failure.message}`]);
    void cluster.kill([failure.node]);
  });
  const stop = (): Promise<void> => {
    reader.close();
    return cluster.end();
  };
  signal.addEventListener('abort', () => void stop());
  const live = new LiveStore({ ...store, cluster, isTask: task !== undefined, progressMsMax: settings.progressMsMax });
  let hasRejectedLines = false;
  try {
    say([...introduction, ...warningLines(store, live)]);
    if (store.copy !== null)
      say([
        `Your code may have changed since the last session, so the store was copied to ${shownPath(context, store.copy)}.`,
      ]);
    await cluster.start();
    const running = settings.nodes.filter((id) => !cluster.group.down.includes(id));
    if (running.length > 0) {
      const files = store.session > 1 ? 'the files that they left' : 'new files';
      say([`Started ${formatList(running)}, with ${files} in ${folder}.`]);
      if (terminal.canAsk) say(['Try `put x 1`, `kill leader` and `get x`, or `help`.']);
      hasRejectedLines = await runCommands(live, cluster, { read: reader.read, print: say });
    }
  } finally {
    await stop();
  }
  const checked = await checkSession(store.history.operations(), earlierCount);
  const problems = [
    ...(cluster.failures.length > 0 ? [`✗ A server failed, as shown above. The logs are in ${folder}.`] : []),
    ...(live.stallCount > 0 ? [`✗ ${plural(live.stallCount, 'request')} got no result from a majority.`] : []),
  ];
  const code = exitCodeOfCluster({
    ...checked,
    isInterrupted: signal.aborted,
    failure: cluster.failures[0],
    noProgressReason: problems[0],
  });
  const canBlameCode = !run.isReference && store.changedFiles.length === 0;
  const involvesEarlierSession = canBlameCode && checked.involvesEarlierSession;
  terminal.print([
    '',
    ...fitLines(problems, terminal),
    ...verdictLines({ ...checked, involvesEarlierSession }, terminal),
  ]);
  const hasCrashed = cluster.failures.some((failure) => explainOutsideFailure(failure) === undefined);
  const looksLikeBug =
    code === exitCodes.failed &&
    (checked.history.verdict === 'violated' || live.hasUnexplainedStall || (hasCrashed && !live.isOverLimit));
  if (looksLikeBug && store.changedFiles.length > 0)
    terminal.print(
      fitLines(
        [`The change to ${formatList(store.changedFiles)} may be the cause. Choose a new folder with --data.`],
        terminal,
      ),
    );
  else if (task !== undefined) terminal.print([nextCommand(task, folder, looksLikeBug && canBlameCode)]);
  // A script's author may never see the explanation of a mistyped line.
  return code === exitCodes.passed && hasRejectedLines && !terminal.canAsk ? exitCodes.usage : code;
}

function warningLines({ changedFiles }: StoreFolder, { isOverLimit }: LiveStore): readonly string[] {
  return [
    ...(changedFiles.length > 0
      ? [
          `Something changed or removed ${formatList(changedFiles)} between sessions. Raft relies on its disks, so values may be missing or wrong.`,
        ]
      : []),
    ...(isOverLimit
      ? ['This store exceeds the limits in `help`, so it may be slow. You can still read every value.']
      : []),
  ];
}

function nextCommand(task: string, folder: string, hasBug: boolean): string {
  if (hasBug) return `To look for the cause: npx grade ${task}`;
  const data = /^[\w./:-]+$/.test(folder) ? folder : `"${folder}"`;
  return `To come back: npx grade cluster ${task} --interactive --data ${data}`;
}

/** Returns whether any line was mistyped or refused. */
async function runCommands(
  live: LiveStore,
  cluster: ProcessCluster,
  { read, print }: Pick<CommandReader, 'read' | 'print'>,
): Promise<boolean> {
  let hasRejectedLines = false;
  while (!cluster.hasEnded()) {
    const line = await read();
    if (line === null) break;
    let command: StoreCommand | null;
    try {
      command = parseCommand(line, cluster.group.ids);
      const refusal = command ? live.findRefusal(command) : undefined;
      if (refusal !== undefined) throw new UsageError(refusal);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      hasRejectedLines = true;
      print([`${error.message} Nothing was changed.`]);
      continue;
    }
    if (command) print(await live.execute(command));
  }
  return hasRejectedLines;
}

function verdictLines(checked: CheckedSession, terminal: Terminal): readonly string[] {
  const { history, resultCount, unknownCount, skippedKeys, involvesEarlierSession } = checked;
  const keys = formatList(skippedKeys.map(formatKey));
  const remarks = fitLines(
    [
      ...(unknownCount > 0 ? [`${plural(unknownCount, 'write')} ended with an unknown outcome.`] : []),
      ...(keys === '' ? [] : [`An earlier session had wrong results for ${keys}. Checking resumes with a new put.`]),
      ...(involvesEarlierSession
        ? [
            'The clients c1, c2, … are your sessions. If your code has changed since an earlier one, the old code may be the cause.',
          ]
        : []),
    ],
    terminal,
  );
  if (history.verdict !== 'linearizable') return [...historyProblemLines(checked, terminal), ...remarks];
  const verdict =
    resultCount === 0
      ? 'There are no results to check.'
      : `${terminal.paint.good('✓')} Linearizable: a single server could have given the same ${resultCount === 1 ? 'result' : `${resultCount} results`}.`;
  return [verdict, ...remarks];
}

/** Piped output is not wrapped, so that a value stays on one line. */
function fitLines(lines: readonly string[], { width, size }: Terminal): readonly string[] {
  return lines
    .map((line) => escapeText(line))
    .flatMap((line) => (size && widthOf(line) > width ? wrap(line, readingWidth(width)) : line));
}
