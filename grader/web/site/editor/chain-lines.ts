import type { Text } from '@codemirror/state';
import { Decoration, type DecorationSet } from '@codemirror/view';
import type { PathRow } from '../../../report/views/path-view.ts';
import { html } from '../../viewer/elements.ts';
import { noteBeside } from './notes.ts';
import type { Chain } from './shown-values.ts';

export interface ChainLink extends PathRow {
  /** The place in the chain, from 1. */
  readonly number: number;
  /** Names the call or event. */
  readonly title: string;
}

export function linksOf({ parts }: Chain): readonly ChainLink[] {
  return parts
    .flatMap(({ title, rows }) => rows.map((row) => ({ ...row, title })))
    .map((link, i) => ({ ...link, number: i + 1 }));
}

/** Numbers the chain's lines and puts their values beside them. The other lines stay as they are: they may have run. */
export function decorateChain(chain: Chain, doc: Text): DecorationSet {
  // The title bar names the call of a chain that has only one.
  const hasTitles = chain.parts.length > 1;
  const ranges = linksOf(chain)
    .filter(({ line }) => line <= doc.lines)
    .flatMap((link) => {
      const line = doc.line(link.line);
      const highlight = Decoration.line({ class: `cm-chain-line${link.isStressed ? ' cm-chain-end' : ''}` });
      const note = noteBeside(line, { text: link.note, render: () => renderNote(link, hasTitles) });
      return [highlight.range(line.from), note];
    });
  return Decoration.set(ranges, true);
}

function renderNote({ number, note, title }: ChainLink, hasTitle: boolean): HTMLElement {
  return html('span', { class: 'cm-chain-note' }, [
    html('span', { class: 'cm-chain-number' }, String(number)),
    ` ${note} `,
    ...(hasTitle ? [html('span', { class: 'cm-chain-occasion' }, title)] : []),
  ]);
}
