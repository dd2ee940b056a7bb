import { escapeText } from '../../../../base/text/escape.ts';
import type { HistoryDiagram } from '../../../../explain/diagram/history-diagram.ts';
import type { Explanation, ShownOperation } from '../../../../harness/checkers/linearizability/explain.ts';

/**
 * Lays out the operations (`shown`) of a non-linearizable history as bars on a time axis. `sentence` explains the
 * violation, and `claim` is the caption.
 */
export function historyView({
  sentence,
  claim,
  shown,
}: Pick<Explanation, 'sentence' | 'claim' | 'shown'>): HistoryDiagram {
  const endpoints = shown.flatMap((operation, i) => [
    endpointOf(operation, i, false),
    ...(operation.returnedAt === undefined ? [] : [endpointOf(operation, i, true)]),
  ]);
  // At equal times, invocations sort before returns, because such operations count as concurrent.
  endpoints.sort((a, b) => a.at - b.at || Number(a.isReturn) - Number(b.isReturn));
  const rankOf = (operationIndex: number, isReturn: boolean): number =>
    endpoints.findIndex((end) => end.operationIndex === operationIndex && end.isReturn === isReturn);
  return {
    sentence: escapeText(sentence),
    claim: escapeText(claim),
    times: endpoints.map(({ ms }) => (ms === undefined ? '' : String(ms))),
    bars: shown.map((operation, i) => ({
      client: escapeText(operation.client),
      // `isTelling` means that the result is informative: neither unknown nor just `ok`.
      label: escapeText(operation.isTelling ? `${operation.call} → ${operation.result}` : operation.call),
      from: rankOf(i, false),
      to: operation.returnedAt === undefined ? null : rankOf(i, true),
      isWrong: operation.isWrong,
    })),
  };
}

interface Endpoint {
  readonly operationIndex: number;
  readonly isReturn: boolean;
  readonly at: number;
  readonly ms: number | undefined;
}

function endpointOf(
  { invokedAt, returnedAt = Infinity, invokedMs, returnedMs }: ShownOperation,
  operationIndex: number,
  isReturn: boolean,
): Endpoint {
  return isReturn
    ? { operationIndex, isReturn, at: returnedAt, ms: returnedMs }
    : { operationIndex, isReturn, at: invokedAt, ms: invokedMs };
}
