import { isRawLine } from '../../report/diagram/raw-lines.ts';
import { html } from './elements.ts';

/** Renders transcript lines as paragraphs. Indented lines are styled as state changes. Raw data is collapsed. */
export function renderTranscriptLines(lines: readonly string[]): readonly HTMLElement[] {
  const render = (line: string): HTMLElement =>
    html('p', { class: line.startsWith('  ') ? 'change' : undefined, translate: 'no' }, line.trim());
  const raw = lines.filter(isRawLine).map(render);
  return [
    ...lines.filter((line) => !isRawLine(line)).map(render),
    ...(raw.length === 0 ? [] : [html('details', {}, [html('summary', {}, 'Raw data'), ...raw])]),
  ];
}

type Facts = readonly (readonly [label: string, text: string | undefined])[];

/** Renders a failure's title and details. */
export function renderFailure(title: string, facts: Facts): readonly HTMLElement[] {
  return [html('p', { class: 'wrong' }, `✗ ${title}`), ...factList(facts)];
}

export function factList(facts: Facts): readonly HTMLElement[] {
  const rows = facts.flatMap(([label, text]) =>
    text === undefined ? [] : [html('div', {}, [html('dt', {}, label), html('dd', { translate: 'no' }, text)])],
  );
  return rows.length > 0 ? [html('dl', { class: 'facts' }, rows)] : [];
}
