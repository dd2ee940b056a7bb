import type { BarView, HistoryView } from '../../results/history.ts';
import { html } from './elements.ts';

/** What clients saw: each operation from when it was asked to when it returned, on one axis, and what is wrong with that. */
export function historyPicture({ bars, times, sentence, claim }: HistoryView): HTMLElement {
  // An operation without an end goes on beyond the last one.
  const share = (rank: number): number => (100 * rank) / Math.max(1, times.length);
  const ticks = times.map((time, rank) =>
    html('span', { class: 'tick', style: `left: ${share(rank)}%` }, time === times[rank - 1] ? '' : time),
  );
  return html('figure', { class: 'history' }, [
    html('div', { class: 'axis' }, [html('span', {}, 'ms'), html('div', {}, ticks)]),
    ...bars.map((bar) => operation(bar, share)),
    html('figcaption', {}, [html('strong', {}, sentence), ` ${claim}`]),
  ]);
}

function operation({ client, label, from, to, isWrong }: BarView, share: (rank: number) => number): HTMLElement {
  const [left, right] = [share(from), to === null ? 100 : share(to)];
  // Words begin where the bar does, or end there where they would leave the page.
  const place = left > 50 ? `right: ${100 - right}%` : `left: ${left}%`;
  return html('div', { class: `operation${isWrong ? ' wrong' : ''}` }, [
    html('span', {}, client),
    html('div', {}, [
      html('span', { class: 'words', style: place }, `${isWrong ? '✗ ' : ''}${label}`),
      html('span', {
        class: `bar-of-time${to === null ? ' open' : ''}`,
        style: `left: ${left}%; width: ${right - left}%`,
      }),
    ]),
  ]);
}
