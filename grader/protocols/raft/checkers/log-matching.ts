import { canonicalText } from '../../../harness/kernel/plain.ts';
import { entryOf, firstDifference, lastIndexOf, termOf, type RaftStateCopy, type RaftTypes } from '../trace-types.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { indexSubject, wrongEntry } from './subjects.ts';

interface SeenEntry {
  readonly command: string;
  readonly prevTerm: number | undefined;
  /** The first node that had the entry. */
  readonly node: string;
  /** The entry's term, if that node won it with its own vote alone, and so without waiting for the disk. */
  readonly unopposedTerm?: number;
}

/** The entries seen so far, by index and term. */
type SeenEntries = Readonly<Record<string, SeenEntry>>;

/**
 * If two logs contain an entry with the same index and term, they are identical up through that index. A leader creates
 * at most one entry per index and term, so this holds across the whole history. By induction, it suffices to check that
 * each (index, term) always has the same command and previous term.
 *
 * A single server is not checked, and has the state null. It leads before its term is on disk, so after a crash it may
 * use that term again. So may the only member of a larger cluster, whose entries of that term are then forgotten.
 */
export const logMatching = defineChecker<RaftTypes, SeenEntries | null>({
  id: 'LM',
  name: 'Log Matching',
  statement: 'If two logs have an entry with the same index and term, they are identical up to that entry',
  source: 'Raft §5.3, Fig. 3',
  initial: {},
  onBegin(seen, { states }) {
    if (seen === null || Object.keys(states).length === 1) return null;
    let updated: SeenEntries | Broken = seen;
    for (const [node, state] of Object.entries(states)) {
      updated = checkEntries(updated, node, state, state.lastDiscardedIndex + 1);
      if (updated instanceof Broken) return updated;
    }
    return updated;
  },
  onCrash: (seen, { node, disk }) => seen && withoutLostTerms(seen, node, disk.currentTerm),
  onStep: (seen, { node, before, after, changed }) =>
    seen && changed.includes('log') ? checkEntries(seen, node, after, firstDifference(before, after)) : seen,
});

/** A node sends no message in a term before the term is on disk, so no other node has these entries. */
function withoutLostTerms(seen: SeenEntries, crashed: string, termOnDisk: number): SeenEntries {
  const entries = Object.entries(seen);
  const kept = entries.filter(([, { node, unopposedTerm = 0 }]) => !(node === crashed && unopposedTerm > termOnDisk));
  return kept.length === entries.length ? seen : Object.fromEntries(kept);
}

function isUnopposedLeader({ role, votesGranted }: RaftStateCopy): boolean {
  return role === 'leader' && votesGranted.length === 1;
}

function checkEntries(seen: SeenEntries, node: string, state: RaftStateCopy, from: number): SeenEntries | Broken {
  let updated = seen;
  for (let index = from; index <= lastIndexOf(state); index++) {
    const entry = entryOf(state, index);
    if (!entry) continue;
    const key = `${index}:${entry.term}`;
    const command = canonicalText(entry.command);
    const prevTerm = termOf(state, index - 1);
    const known = updated[key];
    if (!known) {
      const unopposed = isUnopposedLeader(state) && { unopposedTerm: entry.term };
      updated = { ...updated, [key]: { command, prevTerm, node, ...unopposed } };
    } else if (known.command !== command) {
      return new Broken({
        summary: `${known.node} and ${node} have different commands in entry ${index} of term ${entry.term}`,
        got: command,
        expected: known.command,
        nodes: [known.node, node],
        offendingEntry: { node, index },
        subjects: [indexSubject(index, [known.node, node])],
        wrong: { ...wrongEntry(state, index), node },
      });
    } else if (known.prevTerm !== prevTerm && prevTerm !== undefined && known.prevTerm !== undefined) {
      return new Broken({
        summary: `${known.node} and ${node} both have entry ${index} of term ${entry.term}, but they differ at entry ${index - 1}`,
        got: `entry ${index - 1} of ${node} has term ${prevTerm}`,
        expected: `term ${known.prevTerm}, as in the log of ${known.node}`,
        nodes: [known.node, node],
        offendingEntry: { node, index: index - 1 },
        subjects: [indexSubject(index - 1, [known.node, node])],
        wrong: { ...wrongEntry(state, index), node },
      });
    }
  }
  return updated;
}
