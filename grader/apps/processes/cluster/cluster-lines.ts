import { escapeText } from '../../../base/text/escape.ts';
import { plural } from '../../../base/text/grammar.ts';
import { historyLines } from '../../../learning/report/terminal/history-lines.ts';
import type { Layout } from '../../../learning/report/terminal/layout/paint.ts';
import { historyView } from '../../../learning/report/views/failure/history-view.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import type { CheckedHistory, Counts } from './history.ts';
import type { ClusterResult, ClusterStatus } from './run-cluster.ts';

/** Returns the exit code of `grade cluster`. */
export function exitCodeOfCluster({
  isInterrupted,
  failure,
  noProgressReason,
  history,
}: Pick<ClusterResult, 'isInterrupted' | 'failure' | 'noProgressReason' | 'history'>): ExitCode {
  if (isInterrupted) return exitCodes.interrupted;
  if (failure?.failedToStart) return exitCodes.usage;
  if (failure || noProgressReason !== undefined || history.verdict === 'violated') return exitCodes.failed;
  return history.verdict === 'undecided' ? exitCodes.graderError : exitCodes.passed;
}

/** Formats a run's progress on one line. */
export function statusLine({ atMs, counts, activeFaults, phase }: ClusterStatus): string {
  const progress = `${formatSeconds(atMs)}  ${countsText(counts)}`;
  switch (phase) {
    case 'starting':
      return `${formatSeconds(atMs)}  starting the nodes`;
    case 'running':
      return `${progress}  ${activeFaults.length === 0 ? 'no active faults' : activeFaults.join(', ')}`;
    case 'healing':
      return `${progress}  waiting for every node to answer`;
    case 'ending':
      return `${progress}  waiting for the last answers`;
    case 'restarting':
      return `${progress}  restarting all nodes`;
    case 'checking':
      return `${progress}  checking the history`;
  }
}

/** Formats the final report: the verdict, statistics, and the paths of the history and logs. */
export function clusterLines(result: ClusterResult, folder: string, options: Layout): readonly string[] {
  const { counts, commonReason, lastedMs, faults, messages, failure } = result;
  const perSecond = lastedMs === 0 ? 0 : Math.round(((counts.ok + counts.fail + counts.info) * 1000) / lastedMs);
  return [
    ...verdictLines(result, options),
    '',
    `  ${countsText(counts)} in ${formatSeconds(lastedMs)}, ${perSecond} a second`,
    ...(commonReason ? [`  most common failure (${commonReason.count}): “${escapeText(commonReason.why)}”`] : []),
    `  ${plural(faults, 'fault')}; between nodes ${plural(messages.delivered, 'message')} delivered, ${messages.lost} lost`,
    `  history: ${folder}/history.jsonl`,
    `  logs:    ${folder}/${failure?.node ?? 'n*'}.log`,
  ];
}

function verdictLines(result: ClusterResult, options: Layout): readonly string[] {
  const { failure, noProgressReason, history, counts, recoveredKeys = 0 } = result;
  const { paint } = options;
  const lines = [failure?.message, noProgressReason].flatMap((text) =>
    text === undefined ? [] : `${paint.bad('✗')} ${escapeText(text)}`,
  );
  if (result.wasMachineBusy && (failure?.isTimeout || noProgressReason !== undefined))
    lines.push('  All processors were busy. To rule that out, try fewer --nodes.');
  if (result.isBrokenByRestart)
    lines.push(
      `${paint.bad('✗')} All results were right until every node was killed and restarted.`,
      '  A node must save a write before it confirms it, and recover before it reads.',
    );
  lines.push(...historyProblemLines(result, options));
  if (history.verdict === 'violated') return lines;
  if (history.verdict === 'undecided') return [...lines, '  Run it again, with more --keys or a lower --rate.'];
  if (result.isInterrupted) return [...lines, `${paint.warn('·')} Interrupted. The history so far is linearizable.`];
  if (lines.length > 0) return [...lines, `${paint.dim('·')} The history so far is linearizable.`];
  return [
    `${paint.good('✓')} Linearizable: one order explains ${plural(counts.ok, 'result')}, and every node answers in the end.`,
    ...(recoveredKeys > 0
      ? [
          `${paint.good('✓')} Durable: ${plural(recoveredKeys, 'value')} survived when every node was killed and restarted.`,
        ]
      : []),
  ];
}

/** Explains a history that is not linearizable, or undecided. */
export function historyProblemLines({ history, explanation }: CheckedHistory, options: Layout): readonly string[] {
  if (history.verdict === 'linearizable') return [];
  const { paint } = options;
  const key = escapeText(history.key);
  if (history.verdict === 'undecided')
    return [`${paint.warn('?')} Undecided: on key ${key} too many operations have unknown outcomes to try all orders.`];
  return [
    `${paint.bad('✗')} Not linearizable: no order of the operations on key ${key} explains them all.`,
    ...(explanation ? ['', ...historyLines(historyView(explanation), options)] : []),
  ];
}

function countsText({ ok, fail, info }: Counts): string {
  return `${ok + fail + info} operations: ${ok} ok, ${fail} failed, ${info} unknown`;
}

function formatSeconds(ms: number): string {
  return `${(ms / 1000).toFixed(ms < 100_000 ? 2 : 0)} s`;
}
