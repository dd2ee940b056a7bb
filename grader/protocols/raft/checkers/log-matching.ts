import { canonicalText } from '../../../harness/kernel/plain.ts';
import { entryOf, firstDifference, lastIndexOf, offsetOf, termOf, type RaftCopy } from '../accessors.ts';
import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import { asRaftStep } from './raft-events.ts';

/** For each (index, term) seen so far: its command, the previous entry's term, and the first node that had it. */
type SeenEntries = Readonly<
  Record<string, { readonly command: string; readonly prevTerm: number | undefined; readonly node: string }>
>;

/**
 * If two logs contain an entry with the same index and term, they are identical up through that index. A leader creates
 * at most one entry per index and term, so this holds across the whole history. By induction, it suffices to check that
 * each (index, term) always has the same command and previous term.
 *
 * A single server is not checked, and has the state null. It leads before its term is on disk, so after a crash it may
 * use that term again.
 */
export const logMatching: Checker<SeenEntries | null> = {
  id: 'LM',
  name: 'Log Matching',
  source: 'Raft §5.3, Fig. 3',
  // The kinds of trace event passed to `step`.
  hears: ['begin', 'step'],
  start: {},
  step(seen, event) {
    if (seen === null) return null;
    if (event.kind === 'begin') {
      if (Object.keys(event.states).length === 1) return null;
      let updated: SeenEntries | Broken = seen;
      for (const [node, state] of Object.entries(event.states)) {
        const copy = state as unknown as RaftCopy;
        updated = checkEntries(updated, node, copy, offsetOf(copy) + 1);
        if (updated instanceof Broken) return updated;
      }
      return updated;
    }
    const step = asRaftStep(event);
    if (!step?.changed.includes('log')) return seen;
    return checkEntries(seen, step.node, step.after, firstDifference(step.before, step.after));
  },
};

function checkEntries(seen: SeenEntries, node: string, state: RaftCopy, from: number): SeenEntries | Broken {
  let updated = seen;
  for (let index = from; index <= lastIndexOf(state); index++) {
    const entry = entryOf(state, index);
    if (!entry) continue;
    const key = `${index}:${entry.term}`;
    const command = canonicalText(entry.command);
    const prevTerm = termOf(state, index - 1);
    const known = updated[key];
    if (!known) {
      updated = { ...updated, [key]: { command, prevTerm, node } };
    } else if (known.command !== command) {
      return new Broken({
        summary: `${known.node} and ${node} have different commands in entry ${index} of term ${entry.term}`,
        got: command,
        expected: known.command,
        nodes: [known.node, node],
      });
    } else if (known.prevTerm !== prevTerm && prevTerm !== undefined && known.prevTerm !== undefined) {
      return new Broken({
        summary: `${known.node} and ${node} agree on entry ${index} of term ${entry.term}, but not on entry ${index - 1} before it`,
        got: `at ${node}, entry ${index - 1} has term ${prevTerm}`,
        expected: `term ${known.prevTerm}, as at ${known.node}`,
        nodes: [known.node, node],
      });
    }
  }
  return updated;
}
