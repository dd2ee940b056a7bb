import type { FinalNode, StalledRun, TimedDelivery } from '../../harness/protocol/stall.ts';
import { simpleFieldsOf } from '../../harness/trace/action-of.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { lastIndexOf, snapshotIndexOf, termOf, type RaftTypes } from './trace-types.ts';
import type { AppendEntries, InstallSnapshot } from './messages.ts';

type Server = FinalNode<RaftTypes>;
type Run = StalledRun<RaftTypes>;

/** Several heartbeat intervals. A leader that has sent a follower nothing for so long has stopped sending. */
const SILENCE_MS = 500;

/** The fields that follow an entry's progress. A run that waits for the final command names none. */
const PROGRESS_FIELDS = [undefined, 'log', 'commitIndex', 'lastApplied', 'machine'];

const at = ({ id }: Server, fact: WrongFact): WrongFact => ({ ...fact, node: id });

/**
 * Follows an entry back from where it is awaited to the first stage that it has not passed: applied, committed,
 * counted, stored or sent. Returns undefined if a script waits for another field, which is then the fact.
 */
export function findStuckFact(run: Run): WrongFact | undefined {
  const { waiting, field, reachable } = run;
  const { role, currentTerm, commitIndex, lastApplied } = waiting.state;
  if (field === 'role' && role === 'candidate') return findStuckElection(waiting, run);
  if (!PROGRESS_FIELDS.includes(field)) return undefined;
  if (field !== 'log' && field !== 'commitIndex' && lastApplied < commitIndex) return findStuckApply(waiting);
  if (field === 'machine' && lastApplied >= lastIndexOf(waiting.state)) return undefined;
  if (role === 'leader') return field === 'log' ? undefined : findStuckCommit(waiting, run);
  const [leader] = reachable
    .filter(({ state }) => state.role === 'leader' && state.currentTerm >= currentTerm)
    .sort((a, b) => b.state.currentTerm - a.state.currentTerm);
  if (!leader) return field === undefined ? findStuckElection(waiting, run) : undefined;
  if (!hasLogOf(waiting, leader)) return findStuckReplication(leader, waiting);
  if (field === 'log') return undefined;
  if (commitIndex < leader.state.commitIndex) return findStuckFollowerCommit(leader, waiting);
  return currentTerm < leader.state.currentTerm
    ? at(waiting, wrong.state('currentTerm'))
    : findStuckCommit(leader, run);
}

function findStuckApply(server: Server): WrongFact {
  const index = server.state.lastApplied + 1;
  const isApplied = server.emitted.some(({ effect }) => effect.kind === 'apply' && effect.index === index);
  return at(server, isApplied ? wrong.state('lastApplied') : wrong.missing('apply', { index }));
}

function findStuckElection(server: Server, { serverCount }: Run): WrongFact {
  const hasAsked = server.sent.some(({ type, term }) => type === 'RequestVote' && term === server.state.currentTerm);
  const owesRequest = server.state.role === 'candidate' && serverCount > 1 && !hasAsked;
  return at(server, owesRequest ? wrong.missing('send', { type: 'RequestVote' }) : wrong.state('role'));
}

function findStuckCommit(leader: Server, { reachable, serverCount, field }: Run): WrongFact | undefined {
  const { state, disk } = leader;
  const last = lastIndexOf(state);
  // Only a new entry of its own term lets the leader commit anything more.
  if (state.commitIndex >= last || termOf(state, last) !== state.currentTerm)
    return field === undefined || state.commitIndex < last ? at(leader, wrong.state('log')) : undefined;
  const followers = Object.keys(state.matchIndex).filter((id) => (state.matchIndex[id] ?? 0) >= last);
  const isOnDisk = !disk || !Array.isArray(disk.log) || lastIndexOf(disk) >= last;
  if (2 * (followers.length + Number(isOnDisk)) > serverCount) return at(leader, wrong.state('commitIndex'));
  const uncounted = reachable.find(({ id }) => id !== leader.id && !followers.includes(id));
  if (!uncounted) return at(leader, isOnDisk ? wrong.state('commitIndex') : wrong.disk('log'));
  return hasLogOf(uncounted, leader)
    ? at(leader, wrong.state('matchIndex', uncounted.id))
    : findStuckReplication(leader, uncounted);
}

function hasLogOf({ state }: Server, { state: leader }: Server): boolean {
  const last = lastIndexOf(leader);
  return snapshotIndexOf(state) >= last || (lastIndexOf(state) >= last && termOf(state, last) === termOf(leader, last));
}

/** Decides from the leader's last message which of the two servers keeps the follower from getting its entries. */
function findStuckReplication(leader: Server, follower: Server): WrongFact {
  const delivery = lastOffer(leader, follower);
  if (!delivery) return at(leader, wrong.missing('send', { to: follower.id }));
  const offer = delivery.content as unknown as AppendEntries | InstallSnapshot;
  const nextIndex = at(leader, wrong.state('nextIndex', follower.id));
  const holds = (index: number, term: number | undefined): boolean =>
    index <= snapshotIndexOf(follower.state) || termOf(follower.state, index) === term;
  if (offer.type === 'InstallSnapshot')
    return holds(offer.lastIncludedIndex, offer.lastIncludedTerm) ? nextIndex : at(follower, wrong.state('snapshot'));
  const { prevLogIndex, prevLogTerm, entries } = offer;
  const leadersTerm = termOf(leader.state, prevLogIndex);
  if (prevLogIndex <= lastIndexOf(leader.state) && (leadersTerm ?? prevLogTerm) !== prevLogTerm)
    return wrongOffer(leader, follower, delivery, 'prevLogTerm');
  if (!holds(prevLogIndex, prevLogTerm)) return nextIndex;
  if (!Array.isArray(entries) || entries.length === 0) return wrongOffer(leader, follower, delivery, 'entries');
  const end = prevLogIndex + entries.length;
  return holds(end, termOf(leader.state, end)) ? nextIndex : at(follower, wrong.state('log'));
}

function findStuckFollowerCommit(leader: Server, follower: Server): WrongFact {
  const delivery = lastOffer(leader, follower);
  if (!delivery) return at(leader, wrong.missing('send', { to: follower.id }));
  const { type, leaderCommit } = delivery.content;
  return type === 'AppendEntries' && !(Number(leaderCommit) > follower.state.commitIndex)
    ? wrongOffer(leader, follower, delivery, 'leaderCommit')
    : at(follower, wrong.state('commitIndex'));
}

/** Returns the leader's last request that reached the follower, unless the leader has stopped sending to it. */
function lastOffer({ id, lastTimerAt = 0 }: Server, follower: Server): TimedDelivery | undefined {
  const last = follower.received.findLast(
    ({ from, content: { type } }) => from === id && (type === 'AppendEntries' || type === 'InstallSnapshot'),
  );
  return last && lastTimerAt - last.at < SILENCE_MS ? last : undefined;
}

function wrongOffer(leader: Server, follower: Server, { content }: TimedDelivery, field: string): WrongFact {
  return at(leader, wrong.action('send', { ...simpleFieldsOf(content), to: follower.id }, field));
}
