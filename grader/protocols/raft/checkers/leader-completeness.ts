import { termOf, type RaftTypes } from '../trace-types.ts';
import type { Index, Term } from '../state.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import type { StepEvent } from '../../../harness/trace/typed-events.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong, type WrongFact } from '../../../harness/trace/wrong-fact.ts';
import { entrySubject, indexSubject, lastEntrySubject } from './subjects.ts';

interface CommittedEntry {
  readonly index: Index;
  /** `term` is the entry's term; `inTerm` is the term in which leader `by` committed it. */
  readonly term: Term;
  readonly inTerm: Term;
  readonly by: string;
}

interface ElectedLeader {
  readonly term: Term;
  readonly node: string;
  readonly offset: Index;
  /** The terms of the leader's entries at its election, starting at index `offset + 1`. */
  readonly terms: readonly Term[];
}

interface CheckerState {
  readonly committed: readonly CommittedEntry[];
  readonly elected: readonly ElectedLeader[];
}

/** If an entry is committed in a given term, it is present in the logs of the leaders of all higher terms. */
export const leaderCompleteness = defineChecker<RaftTypes, CheckerState>({
  id: 'LC',
  name: 'Leader Completeness',
  statement: 'A leader has every entry that was committed in an earlier term',
  source: 'Raft §5.4, Fig. 3',
  initial: { committed: [], elected: [] },
  onStep(memory, step) {
    if (step.after.role !== 'leader') return memory;
    const withLeader = recordElection(memory, step);
    return withLeader instanceof Broken ? withLeader : recordCommits(withLeader, step);
  },
});

function recordElection(memory: CheckerState, { node, before, after }: StepEvent<RaftTypes>): CheckerState | Broken {
  if (before.role === 'leader' && before.currentTerm === after.currentTerm) return memory;
  const elected: ElectedLeader = {
    term: after.currentTerm,
    node,
    offset: after.lastDiscardedIndex,
    terms: after.log.map((entry) => entry.term),
  };
  const lost = memory.committed.find((entry) => lacks(elected, entry));
  return lost
    ? missingEntryViolation(elected, lost, { ...wrong.state('role'), node })
    : { ...memory, elected: [...memory.elected, elected] };
}

/** Records the entries that a leader commits in this step, and checks them against known leaders of later terms. */
function recordCommits(memory: CheckerState, { node, before, after }: StepEvent<RaftTypes>): CheckerState | Broken {
  // This includes entries committed in the step that elects the leader.
  const committed: CommittedEntry[] = [];
  for (let index = before.commitIndex + 1; index <= after.commitIndex; index++) {
    const term = termOf(after, index);
    if (term === undefined) continue;
    const entry = { index, term, inTerm: after.currentTerm, by: node };
    const incomplete = memory.elected.find((leader) => lacks(leader, entry));
    if (incomplete) return missingEntryViolation(incomplete, entry, wrong.state('commitIndex'));
    committed.push(entry);
  }
  return committed.length === 0 ? memory : { ...memory, committed: [...memory.committed, ...committed] };
}

function lacks(leader: ElectedLeader, entry: CommittedEntry): boolean {
  if (leader.term <= entry.inTerm || entry.index <= leader.offset) return false;
  return leader.terms[entry.index - leader.offset - 1] !== entry.term;
}

function missingEntryViolation(leader: ElectedLeader, entry: CommittedEntry, fact: WrongFact): Broken {
  const actualTerm = leader.terms[entry.index - leader.offset - 1];
  return new Broken({
    summary: `${leader.node} is the leader of term ${leader.term}, but lacks entry ${entry.index} of term ${entry.term}, which ${entry.by} committed in term ${entry.inTerm}`,
    got:
      actualTerm === undefined
        ? `${leader.node} has no entry ${entry.index}`
        : `entry ${entry.index} of ${leader.node} has term ${actualTerm}`,
    expected: `entry ${entry.index} of term ${entry.term} in the log of every later leader`,
    nodes: [entry.by, leader.node],
    offendingEntry: { node: leader.node, index: entry.index },
    subjects: [
      entrySubject(entry.index, entry.term),
      indexSubject(entry.index, [leader.node]),
      lastEntrySubject(leader.node, leader.term),
    ],
    wrong: fact,
  });
}
