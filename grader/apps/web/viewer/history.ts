import type { HistoryBar, HistoryDiagram } from '../../../explain/diagram/history-diagram.ts';
import { html } from './elements.ts';

/** Draws a non-linearizable history as a timeline, with one bar per operation from call to return. */
export function renderHistory(history: HistoryDiagram): HTMLElement {
  const caption = html('figcaption', {}, [html('strong', {}, history.sentence), ` ${history.claim}`]);
  return html('figure', { class: 'history' }, [...renderTimeline(history), caption]);
}

/** Replaces the text of each counterexample's history with its timeline. The headline serves as the caption. */
export function drawHistories(parent: ParentNode): void {
  for (const text of parent.querySelectorAll<HTMLElement>('pre[data-history]')) {
    const timeline = renderTimeline(JSON.parse(text.dataset['history'] ?? '') as HistoryDiagram);
    const attributes = {
      'class': 'run-picture',
      'tabindex': 0,
      'role': 'group',
      'aria-label': "The clients' operations",
    };
    text.replaceWith(html('div', attributes, html('div', { class: 'history' }, timeline)));
  }
}

function renderTimeline({ bars, times }: HistoryDiagram): readonly HTMLElement[] {
  // A rank is an index into `times`. The scale leaves space after the last tick for operations that never return.
  const toPercent = (rank: number): number => (100 * rank) / Math.max(1, times.length);
  const ticks = times.map((time, rank) =>
    html('span', { class: 'tick', style: `left: ${toPercent(rank)}%` }, time === times[rank - 1] ? '' : time),
  );
  return [
    html('div', { class: 'axis' }, [html('span', {}, 'ms'), html('div', {}, ticks)]),
    ...bars.map((bar) => renderOperation(bar, toPercent)),
  ];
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
