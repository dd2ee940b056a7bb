import type { Cause } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import type { Fact } from './failure-view.ts';
import { withLine } from './with-line.ts';

/** The function at fault, and what it did there. */
export interface CauseView {
  /** Such as `onAppendEntries (line 42), at S2`. */
  readonly place: string;
  /** The same with the file, such as `onAppendEntries, at S2, log-matching.ts:42`; empty where the line isn't known. */
  readonly fileAndLine: string;
  readonly facts: readonly Fact[];
}

/** It is of use in pages as well, which have nothing of Node.js. */
export function causeView({ function: name, line, node, event, did, should, order }: Cause, file = ''): CauseView {
  const at = node === undefined ? '' : `, at ${node}`;
  const place = `${withLine(name, line)}${at}`;
  const fileAndLine = line === undefined ? '' : `${name}${at}, ${file.replace(/^.*[/\\]/, '')}:${line}`;
  const inOrder = order?.map((one) => withLine(one.did, one.line)).join('; ');
  const facts = [
    ['When', event],
    ['It did', did],
    ['Correct', should],
    ['In order', inOrder],
  ] as const;
  return {
    place: escapeText(place),
    fileAndLine: escapeText(fileAndLine),
    facts: facts.flatMap(([label, text]) =>
      text === undefined ? [] : [{ label, text: escapeText(text), isCode: true }],
    ),
  };
}

/** The same where the event has been told already. */
export function atItsEvent({ facts, ...view }: CauseView): CauseView {
  return { ...view, facts: facts.filter(({ label }) => label !== 'When') };
}
