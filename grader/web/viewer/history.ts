import type { HistoryBar, HistoryDiagram } from '../../harness/diagram/history-diagram.ts';
import { html } from './elements.ts';

/** Draws a non-linearizable history as a timeline, with one bar per operation from call to return. */
export function renderHistory({ bars, times, sentence, claim }: HistoryDiagram): HTMLElement {
  // A rank is an index into `times`. The scale leaves space after the last tick for operations that never return.
  const toPercent = (rank: number): number => (100 * rank) / Math.max(1, times.length);
  const ticks = times.map((time, rank) =>
    html('span', { class: 'tick', style: `left: ${toPercent(rank)}%` }, time === times[rank - 1] ? '' : time),
  );
  return html('figure', { class: 'history' }, [
    html('div', { class: 'axis' }, [html('span', {}, 'ms'), html('div', {}, ticks)]),
    ...bars.map((bar) => renderOperation(bar, toPercent)),
    html('figcaption', {}, [html('strong', {}, sentence), ` ${claim}`]),
  ]);
}

function renderOperation(
  { client, label, from, to, isWrong }: HistoryBar,
  toPercent: (rank: number) => number,
): HTMLElement {
  const [left, right] = [toPercent(from), to === null ? 100 : toPercent(to)];
  // Right-align labels in the right half, so that they stay on the page.
  const position = left > 50 ? `right: ${100 - right}%` : `left: ${left}%`;
  return html('div', { class: `operation${isWrong ? ' wrong' : ''}`, translate: 'no' }, [
    html('span', {}, client),
    html('div', {}, [
      html('span', { class: 'words', style: position }, `${isWrong ? '✗ ' : ''}${label}`),
      html('span', {
        class: `bar-of-time${to === null ? ' open' : ''}`,
        style: `left: ${left}%; width: ${right - left}%`,
      }),
    ]),
  ]);
}
