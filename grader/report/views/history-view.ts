import type { Explanation, ShownOperation } from '../../harness/checkers/linearizability/explain.ts';
import type { HistoryView } from '../../results/history.ts';
import { escapeText } from '../../support/escape.ts';

export function historyView({
  sentence,
  claim,
  shown,
}: Pick<Explanation, 'sentence' | 'claim' | 'shown'>): HistoryView {
  const ends = shown.flatMap((one, i) => [
    endOf(one, i, false),
    ...(one.returnedAt === undefined ? [] : [endOf(one, i, true)]),
  ]);
  // Of what happens at one moment the beginnings come first: such operations overlap.
  ends.sort((a, b) => a.at - b.at || Number(a.isReturn) - Number(b.isReturn));
  const rankOf = (place: number, isReturn: boolean): number =>
    ends.findIndex((end) => end.place === place && end.isReturn === isReturn);
  return {
    sentence: escapeText(sentence),
    claim: escapeText(claim),
    times: ends.map(({ ms }) => (ms === undefined ? '' : String(ms))),
    bars: shown.map((one, i) => ({
      client: escapeText(one.client),
      label: escapeText(one.isTelling ? `${one.call} → ${one.result}` : one.call),
      from: rankOf(i, false),
      to: one.returnedAt === undefined ? null : rankOf(i, true),
      isWrong: one.isWrong,
    })),
  };
}

interface End {
  readonly place: number;
  readonly isReturn: boolean;
  readonly at: number;
  readonly ms: number | undefined;
}

function endOf(
  { invokedAt, returnedAt = Infinity, invokedMs, returnedMs }: ShownOperation,
  place: number,
  isReturn: boolean,
): End {
  return isReturn
    ? { place, isReturn, at: returnedAt, ms: returnedMs }
    : { place, isReturn, at: invokedAt, ms: invokedMs };
}
