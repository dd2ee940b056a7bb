import { html } from './elements.ts';

/** Renders transcript lines as paragraphs. Indented lines are styled as state changes. */
export function renderTranscriptLines(lines: readonly string[]): readonly HTMLElement[] {
  return lines.map((line) => html('p', { class: line.startsWith('  ') ? 'change' : undefined }, line.trim()));
}

type Facts = readonly (readonly [label: string, text: string | undefined])[];

/** Renders a failure's title and details. */
export function renderFailure(title: string, facts: Facts): readonly HTMLElement[] {
  return [html('p', { class: 'wrong' }, `✗ ${title}`), ...factList(facts)];
}

export function factList(facts: Facts): readonly HTMLElement[] {
  const rows = facts.flatMap(([label, text]) =>
    text === undefined ? [] : [html('div', {}, [html('dt', {}, label), html('dd', {}, text)])],
  );
  return rows.length > 0 ? [html('dl', { class: 'facts' }, rows)] : [];
}
