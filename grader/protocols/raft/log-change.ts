import { formatEntryRange } from '../../harness/protocol/diagram-adapter.ts';
import { fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { firstDifference, lastIndexOf, termOf, type RaftStateCopy } from './trace-types.ts';
import type { Index } from './state.ts';

/** Returns the index of the first entry that a step deleted or replaced, if any. */
export function truncatedFrom(before: RaftStateCopy, after: RaftStateCopy): Index | undefined {
  const first = firstDifference(before, after);
  return first <= lastIndexOf(before) ? first : undefined;
}

/** Shows the log before and after a step, for a transcript. */
export function logFieldChange(before: RaftStateCopy, after: RaftStateCopy): StateChange {
  const index = truncatedFrom(before, after);
  const truncationNote = index === undefined ? '' : `, truncated from entry ${index}`;
  return fieldChange('log', formatLogTerms(before), formatLogTerms(after) + truncationNote);
}

/** Says which entries a step deleted and appended, for its sentence. */
export function logOutcomes(before: RaftStateCopy, after: RaftStateCopy): readonly string[] {
  const [first, last] = [firstDifference(before, after), lastIndexOf(after)];
  const term = termOf(after, first);
  const ofTerm = term === termOf(after, last) ? ` of term ${inlineValue(term)}` : '';
  return [
    ...deletionFrom(first, before),
    ...(first <= last ? [`appends ${formatEntryRange(first, last)}${ofTerm}`] : []),
  ];
}

/** Says that the entries from `first` on are deleted, if the log had any. */
export function deletionFrom(first: Index, before: RaftStateCopy): readonly string[] {
  return first <= lastIndexOf(before) ? [`deletes ${formatEntryRange(first, lastIndexOf(before))}`] : [];
}

/** Formats a log as the list of its entries' terms. */
export function formatLogTerms({ log, lastDiscardedIndex }: Pick<RaftStateCopy, 'log' | 'lastDiscardedIndex'>): string {
  const discardedNote = lastDiscardedIndex > 0 ? [`(1 to ${lastDiscardedIndex} discarded)`] : [];
  const shown = log.length > 24 ? ['…', ...log.slice(-20).map(({ term }) => term)] : log.map(({ term }) => term);
  return `[${[...discardedNote, ...shown].join(' ')}]`;
}
