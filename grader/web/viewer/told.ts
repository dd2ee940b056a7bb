import { html } from './elements.ts';

/** What happened at a moment, a line each; what that changed is set in. */
export function toldLines(lines: readonly string[]): readonly HTMLElement[] {
  return lines.map((line) => html('p', { class: line.startsWith('  ') ? 'change' : undefined }, line.trim()));
}

type Facts = readonly (readonly [label: string, text: string | undefined])[];

/** What went wrong, and below it what else is known of that. */
export function wrong(title: string, facts: Facts): readonly HTMLElement[] {
  return [html('p', { class: 'wrong' }, `✗ ${title}`), ...factList(facts)];
}

export function factList(facts: Facts): readonly HTMLElement[] {
  const rows = facts.flatMap(([label, text]) =>
    text === undefined ? [] : [html('div', {}, [html('dt', {}, label), html('dd', {}, text)])],
  );
  return rows.length > 0 ? [html('dl', { class: 'facts' }, rows)] : [];
}
