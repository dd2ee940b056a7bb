import type { Task } from '../../../../grading/results/model.ts';
import { hunksOf, lineDiff, type DiffLine } from '../../../../base/text/line-diff.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { introduceStepDiff, TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { backToTask, keepInUrl, labelledSelect, notice, viewSwitch, type AppPage } from './app-page.ts';
import { highlightLines } from '../../viewer/highlight-lines.ts';
import type { Design } from './study-data.ts';
import { renderFunctionPairs } from '../task/function-pairs.ts';
import { DIFF_SIGNS } from '../../play/diff-signs.ts';

const VIEWS = [
  ['', 'Solution'],
  ['diff', TEXT.differencesFromFile],
] as const;

/** Shows one of the task's designs at a time, as source or compared with the learner's file. */
export function renderDesigns(
  { workspace, query }: AppPage,
  task: Task,
  designs: readonly Design[],
): readonly HTMLElement[] {
  const [reference] = designs;
  if (!reference) return [notice('No solution is available for this task.', [backToTask(task)])];
  const designNamed = (name: string | null): Design => designs.find((one) => one.name === name) ?? reference;
  const content = html('div', { class: 'prose' });
  let design = designNamed(query.get('design'));
  let view = query.get('view') === 'diff' ? 'diff' : '';
  const show = (): void =>
    content.replaceChildren(
      ...(view === 'diff' ? renderDiff(workspace.sources()[task.id], design.text) : [renderSource(design.text)]),
    );
  const options = designs.map(({ name }) => [name, name] as const);
  const select = labelledSelect('Design', options, design.name, (name) => {
    design = designNamed(name);
    keepInUrl('design', name);
    show();
  });
  const views = viewSwitch('View', VIEWS, view, (value) => {
    view = value;
    keepInUrl('view', value);
    show();
  });
  workspace.subscribe((change) => change.kind === 'source' && change.taskId === task.id && show());
  show();
  const others = designs.length > 1 ? ` The tests also accept ${plural(designs.length - 1, 'other design')}.` : '';
  return [
    html('p', { class: 'lead' }, [`The reference is one correct solution.${others} `, backToTask(task)]),
    html('div', { class: 'design-controls' }, [views, select]),
    content,
  ];
}

function renderSource(text: string): HTMLElement {
  return listing(highlightLines(text.trimEnd()).map((code, i) => renderLine([i + 1], code)));
}

function renderDiff(own: string | undefined, text: string): readonly HTMLElement[] {
  const summary = (sentence: string): HTMLElement => html('p', { class: 'diff-summary', role: 'status' }, sentence);
  if (own === undefined) return [summary('Your file is the starter, so there is nothing to compare.')];
  const diff = lineDiff(own, text);
  if (diff.every(({ of }) => of === 'both')) return [summary('Your file is identical.')];
  const count = (side: DiffLine['of']): number => diff.filter(({ of }) => of === side).length;
  const counts = `${plural(count('first'), 'line')} of yours (−) against ${count('second')} of this design (+).`;
  return [renderFunctionPairs(own, text, [summary(counts), diffListing(own, text, diff)])];
}

/** Shows what one step changes in the reference. */
export function renderStep(task: Task, before: string, after: string): readonly HTMLElement[] {
  return [
    html('p', { class: 'lead' }, [`${introduceStepDiff('−')} `, backToTask(task)]),
    html('div', { class: 'prose' }, diffListing(before, after, lineDiff(before, after))),
  ];
}

function diffListing(firstText: string, secondText: string, diff: readonly DiffLine[]): HTMLElement {
  const [firstLines, secondLines] = [highlightLines(firstText), highlightLines(secondText)];
  const rows = hunksOf(diff).map(({ first, second, lines }) => {
    const rendered = lines.map(({ of }) => {
      const code = of === 'first' ? firstLines[first - 1] : secondLines[second - 1];
      const numbers = [of === 'second' ? '' : first++, of === 'first' ? '' : second++];
      return renderLine(numbers, [html('span', { class: 'sign' }, DIFF_SIGNS[of]), ...(code ?? [])], `of-${of}`);
    });
    return html('span', { class: 'hunk' }, rendered);
  });
  return listing(rows);
}

function listing(lines: readonly HTMLElement[]): HTMLElement {
  return html('pre', { class: 'listing', tabindex: 0 }, html('code', {}, lines));
}

/** The numbers are attributes, so that they are not copied with the code. */
function renderLine(numbers: readonly (number | string)[], code: readonly (string | Node)[], kind = ''): HTMLElement {
  return html('span', { class: `code-line ${kind}` }, [
    ...numbers.map((number) => html('span', { 'data-number': number, 'aria-hidden': 'true' })),
    ...code,
    '\n',
  ]);
}
