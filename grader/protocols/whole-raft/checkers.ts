/** Raft's invariants, as far as a server's status and its applied entries show them. */
import { canonicalText, isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { isResultCode, type KvError } from '../../harness/node/kv.ts';
import { isClient, type NodeId } from '../../harness/node/node.ts';
import { Broken, citedRule } from '../../harness/trace/checker.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { describeKvReply } from '../../explain/transcript/describe-kv.ts';
import { applyOrder } from '../raft/checkers/apply-order.ts';
import { electionSafety, recordLeader, type LeadersByTerm } from '../raft/checkers/election-safety.ts';
import { stateMachineSafety } from '../raft/checkers/state-machine-safety.ts';
import type { Index, Term } from '../raft/state.ts';
import { committed, committedOnDisk } from './commit-checkers.ts';
import { formatValue } from './presentation/format-value.ts';
import { storedEntries } from './stored-entries.ts';
import { wrongStatus, type WholeRaftTypes } from './trace-types.ts';

/** A vote is cast in the candidate's term, so a leader's majority has reached that term. */
const elected = defineChecker<WholeRaftTypes, Readonly<Record<NodeId, Term>>>({
  id: 'ELECTED',
  name: 'A leader has the votes of a majority in its own term',
  source: 'Raft §5.2, Fig. 2 (rules for candidates)',
  initial: {},
  onBegin: (_highestTerms, { states }) =>
    Object.fromEntries(Object.keys(states).flatMap((node) => (isClient(node) ? [] : [[node, 0]]))),
  onStep: (highestTerms, { node, after: { $status } }) =>
    $status && $status.term > (highestTerms[node] ?? 0) ? { ...highestTerms, [node]: $status.term } : highestTerms,
  onDecide(highestTerms, { value: { $leads: term } }, node) {
    const servers = Object.keys(highestTerms);
    const reached = servers.filter((server) => (highestTerms[server] ?? 0) >= term);
    if (2 * reached.length > servers.length) return highestTerms;
    return new Broken({
      summary: `${node} leads term ${term}, but only ${reached.join(' and ')} ${reached.length === 1 ? 'has' : 'have'} reached that term`,
      got: `at most ${reached.length} of ${servers.length} votes`,
      expected: `${(servers.length >> 1) + 1} votes from different servers, all cast in term ${term}`,
      nodes: [node],
      wrong: wrongStatus('isLeader'),
    });
  },
});

/** For each server and peer, the highest term in which the server has received anything from that peer. */
type Contacts = Readonly<Record<NodeId, Readonly<Record<NodeId, Term>>>>;

/** A vote answers a request of its term, so it arrives when the candidate is already in that term. */
const heardVoters = defineChecker<WholeRaftTypes, Contacts>({
  ...citedRule(elected),
  initial: {},
  onBegin: (_contacts, { states }) =>
    Object.fromEntries(Object.keys(states).flatMap((node) => (isClient(node) ? [] : [[node, {}]]))),
  onStep(contacts, { node, event, before: { $status } }) {
    if (!$status || !('from' in event) || isClient(event.from)) return contacts;
    if ($status.term <= (contacts[node]?.[event.from] ?? -1)) return contacts;
    return { ...contacts, [node]: { ...contacts[node], [event.from]: $status.term } };
  },
  onDecide(contacts, { value: { $leads: term } }, node) {
    const servers = Object.keys(contacts);
    const heard = servers.filter((peer) => (contacts[node]?.[peer] ?? -1) >= term);
    if (2 * (heard.length + 1) > servers.length) return contacts;
    return new Broken({
      summary: `${node} leads term ${term}, but has heard from ${heard.length === 0 ? 'no server' : `only ${heard.join(' and ')}`} since it reached that term`,
      got: `at most ${heard.length + 1} of ${servers.length} votes`,
      expected: `${(servers.length >> 1) + 1} votes from different servers, all cast in term ${term}`,
      nodes: [node],
      wrong: wrongStatus('isLeader'),
    });
  },
});

/** A crash may lose a term that was not yet written. A restarted server has no status before its first step. */
const risingTerms = defineChecker<WholeRaftTypes, null>({
  id: 'TERM-MONO',
  name: "A server's term never decreases",
  source: 'Raft §5.1, Fig. 2',
  initial: null,
  onStep(memory, { node, before: { $status: before }, after: { $status: after } }) {
    if (!before || !after || after.term >= before.term) return memory;
    return new Broken({
      summary: `${node} lowered its term from ${before.term} to ${after.term}`,
      got: `term ${after.term}`,
      expected: `term ${before.term} or higher, or it could vote twice in a term and follow a deposed leader`,
      nodes: [node],
      wrong: wrongStatus('term'),
    });
  },
});

const oneLeaderPerTerm = defineChecker<WholeRaftTypes, LeadersByTerm>({
  ...citedRule(electionSafety),
  initial: {},
  onDecide: (leaders, { value }, node) => recordLeader(leaders, node, value.$leads, wrongStatus('isLeader')),
});

/** For each index, the first value that any server reported. */
type FirstReports = Readonly<Record<Index, { readonly node: NodeId; readonly value: unknown }>>;

/** Compares directly first, because the texts of large values are slow to build. */
const isSameValue = (a: unknown, b: unknown): boolean => isEqual(a, b) || canonicalText(a) === canonicalText(b);

/** Long enough to show where two entries differ. */
const ENTRY_LENGTH_MAX = 200;

const sameEntries = defineChecker<WholeRaftTypes, FirstReports>({
  ...citedRule(stateMachineSafety),
  initial: {},
  onApply(reports, { index, entry: { $entry: value } }, node) {
    const first = reports[index];
    if (!first) return { ...reports, [index]: { node, value } };
    if (isSameValue(first.value, value)) return reports;
    return new Broken({
      summary: `${node} applied entry ${index}, but ${first.node === node ? 'it' : first.node} had applied a different entry at that index`,
      got: formatValue(value, ENTRY_LENGTH_MAX),
      expected: formatValue(first.value, ENTRY_LENGTH_MAX),
      nodes: [...new Set([first.node, node])],
      wrong: { ...wrong.action('apply', { index }, 'entry'), node },
    });
  },
});

/** A snapshot may skip entries, so gaps are allowed. The memory has each server's last index since its start. */
const appliedInOrder = defineChecker<WholeRaftTypes, Readonly<Record<NodeId, Index>>>({
  ...citedRule(applyOrder),
  initial: {},
  onRestart: (lastIndexes, { node }) => ({ ...lastIndexes, [node]: 0 }),
  onStep(lastIndexes, { node, before, after }) {
    const [from = 0, to = 0] = [before.$status?.lastApplied, after.$status?.lastApplied];
    if (to >= from) return lastIndexes;
    return new Broken({
      summary: `${node} lowered its lastApplied`,
      got: `lastApplied ${from} → ${to}`,
      expected: `${from} or more`,
      nodes: [node],
      wrong: wrongStatus('lastApplied'),
    });
  },
  onApply(lastIndexes, { index }, node) {
    const last = lastIndexes[node] ?? 0;
    if (index > last) return { ...lastIndexes, [node]: index };
    return new Broken({
      summary: `${node} applied entry ${index} twice or out of order: its last applied entry was ${last}`,
      got: `entry ${index}`,
      expected: `entry ${last + 1}`,
      nodes: [node],
    });
  },
});

/** Returns the part of a result that every server must compute alike, or undefined if it is not an operation's result. */
function comparablePart(result: unknown): unknown {
  if (!isRecord(result) || describeKvReply(result) === undefined) return undefined;
  if (result['type'] === 'read_ok') return { type: 'read_ok', value: result['value'] };
  if (result['type'] !== 'error') return { type: result['type'] };
  const { code } = result as unknown as KvError;
  return isResultCode(code) ? { type: 'error', code } : undefined;
}

const sameResults = defineChecker<WholeRaftTypes, FirstReports>({
  id: 'SAME-RESULT',
  name: 'An entry has the same result on every server',
  source: 'Raft §2, §7',
  initial: {},
  onApply(reports, { index, result }, node) {
    const [first, value] = [reports[index], comparablePart(result)];
    if (value === undefined) return reports;
    if (!first) return { ...reports, [index]: { node, value } };
    if (isSameValue(first.value, value)) return reports;
    return new Broken({
      summary: `${node} applied entry ${index} with another result than ${first.node === node ? 'before its restart' : first.node}`,
      got: describeKvReply(value) ?? '',
      expected: describeKvReply(first.value) ?? '',
      nodes: [...new Set([first.node, node])],
      wrong: { ...wrong.action('apply', { index }, 'result'), node },
    });
  },
});

/**
 * Ordered so that a cause is reported before its consequences. The REPORTED- checkers use only what servers report,
 * unlike Raft's checkers without that prefix, which read a server's state.
 */
export const wholeRaftCheckers = {
  'REPORTED-TERM': risingTerms,
  ELECTED: elected,
  'REPORTED-VOTERS': heardVoters,
  'REPORTED-ES': oneLeaderPerTerm,
  'REPORTED-SMS': sameEntries,
  'REPORTED-ORDER': appliedInOrder,
  'REPORTED-COMMIT': committed,
  'REPORTED-DISKS': committedOnDisk,
  'REPORTED-STORED': storedEntries,
  'SAME-RESULT': sameResults,
} as const;
