import type { FunctionComparison, FunctionPair } from '../../../../learning/study/compare-functions.ts';
import { PAIR_LABELS } from '../../../../learning/report/views/function-pair-labels.ts';
import { html } from '../../viewer/elements.ts';
import { highlightLines } from '../../viewer/highlight-lines.ts';
import { askWorker } from '../language/connection.ts';

/**
 * Shows a solution function by function with the learner's code, as `grade solution` does. `lineDiff` goes into a fold
 * below, which opens by itself if the functions can't be compared. Needs `solutions.css`.
 */
export function renderFunctionPairs(own: string, solution: string, lineDiff: readonly HTMLElement[]): HTMLElement {
  const status = html('p', { class: 'diff-summary', role: 'status' }, 'Comparing the functions…');
  const fold = html('details', {}, [
    html('summary', {}, 'Every line that differs, also imports and comments'),
    ...lineDiff,
  ]);
  askWorker(undefined, (worker) => worker.compareFunctions(solution, own)).then(
    (comparison) => status.replaceWith(...sectionsOf(comparison)),
    () => {
      status.textContent = 'The functions could not be compared. Reload the page to try again.';
      fold.open = true;
    },
  );
  return html('div', { class: 'function-pairs' }, [status, fold]);
}

function sectionsOf({ pairs, ownHelpers, definitions }: FunctionComparison): readonly HTMLElement[] {
  return [
    ...pairs.map((pair) => section(html('code', {}, pair.name), columnsOf(pair))),
    ...ownHelpers.map(({ name, line, lines }) =>
      section(html('code', {}, name), [column(PAIR_LABELS.onlyOwn(line), lines)]),
    ),
    ...(definitions.length > 0 ? [section(PAIR_LABELS.definitions, [column('In this design', definitions)])] : []),
  ];
}

function columnsOf({ lines, own }: FunctionPair): readonly HTMLElement[] {
  if (own === null) return [column('Only in this design', lines)];
  if (own.isSame) return [column(PAIR_LABELS.same(own.line), lines)];
  return [column(PAIR_LABELS.own(own.line), own.lines), column('In this design', lines)];
}

function section(title: string | Node, columns: readonly HTMLElement[]): HTMLElement {
  return html('section', {}, [html('h2', {}, title), html('div', { class: 'columns' }, columns)]);
}

function column(label: string, lines: readonly string[]): HTMLElement {
  const code = highlightLines(lines.join('\n')).flatMap((line) => [...line, '\n']);
  return html('div', {}, [html('p', { class: 'diff-summary' }, label), html('pre', {}, html('code', {}, code))]);
}
