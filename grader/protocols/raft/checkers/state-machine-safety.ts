import { canonicalText } from '../../../harness/kernel/plain.ts';
import { snapshotIndexOf, entryOf, lastIndexOf, type RaftTypes } from '../trace-types.ts';
import type { Index, LogEntry } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import { entrySubject, indexSubject } from './subjects.ts';

/** For each index: the first entry that a server committed or applied there. */
type CommittedEntries = Readonly<
  Record<Index, { readonly text: string; readonly term: number; readonly node: string }>
>;

/**
 * Checks that no two servers apply different entries at the same index. Committed entries count too, because they may
 * be applied at any time.
 */
export const stateMachineSafety = defineChecker<RaftTypes, CommittedEntries>({
  id: 'SMS',
  name: 'State Machine Safety',
  statement: 'No two servers apply different entries at the same index',
  source: 'Raft §5.4.3, Fig. 3',
  initial: {},
  onApply: (committed, { index, entry }, node) => recordEntry(committed, node, index, entry, 'applied'),
  onStep(committed, { node, before, after }) {
    if (after.commitIndex <= before.commitIndex) return committed;
    if (after.commitIndex > Math.max(lastIndexOf(after), snapshotIndexOf(after))) {
      return new Broken({
        summary: `${node} set commitIndex to ${after.commitIndex}, but its log ends at ${lastIndexOf(after)}`,
        got: `commitIndex ${after.commitIndex}`,
        expected: `at most ${lastIndexOf(after)}`,
        nodes: [node],
        wrong: wrong.state('commitIndex'),
      });
    }
    let updated: CommittedEntries | Broken = committed;
    for (let index = before.commitIndex + 1; index <= after.commitIndex; index++) {
      const entry = entryOf(after, index);
      if (entry) updated = recordEntry(updated, node, index, entry, 'committed');
      if (updated instanceof Broken) return updated;
    }
    return updated;
  },
});

function recordEntry(
  committed: CommittedEntries,
  node: string,
  index: Index,
  entry: LogEntry | undefined,
  verb: string,
): CommittedEntries | Broken {
  const text = canonicalText(entry);
  const known = committed[index];
  if (!known) return { ...committed, [index]: { text, term: entry?.term ?? 0, node } };
  if (known.text === text) return committed;
  const first = known.node === node ? 'it' : known.node;
  const isSameTerm = entry?.term === known.term;
  return new Broken({
    summary: isSameTerm
      ? `${node} ${verb} entry ${index}, but ${first} had committed a different command at that index`
      : `${node} ${verb} entry ${index} of term ${entry?.term ?? '?'}, but ${first} had committed entry ${index} of term ${known.term}`,
    got: text,
    expected: known.text,
    nodes: [known.node, node],
    offendingEntry: { node, index },
    subjects: [...(isSameTerm ? [] : [entrySubject(index, known.term)]), indexSubject(index, [node, known.node])],
    wrong: { ...(verb === 'applied' ? wrong.action('apply', { index }, 'entry') : wrong.state('commitIndex')), node },
  });
}
