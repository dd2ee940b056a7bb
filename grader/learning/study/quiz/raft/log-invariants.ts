import { majorityOf } from '../sampling.ts';
import { commonPrefixLength, compareLogs, lastTerm, serverName, serverNames, serversWith, type Log } from './model.ts';

/** Returns why Raft can't produce the logs. Undefined proves nothing. */
type Refutation = (logs: readonly Log[]) => string | undefined;

/** Each assumes that those before it have found nothing. */
export const REFUTATIONS: readonly Refutation[] = [
  findFallingTerm,
  findMismatch,
  findSecondLeader,
  findImpossibleElection,
];

function findFallingTerm(logs: readonly Log[]): string | undefined {
  for (const [server, log] of logs.entries()) {
    const at = log.findIndex((term, i) => term < (log[i - 1] ?? 0));
    if (at >= 0)
      return `${serverName(server)}'s entry ${at + 1} has a lower term than its entry ${at}. Terms never decrease along a log, because a leader's term is at least that of every entry that it has.`;
  }
  return undefined;
}

function findMismatch(logs: readonly Log[]): string | undefined {
  for (const { a, b, names } of pairsOf(logs)) {
    const shared = commonPrefixLength(a, b);
    const at = a.findIndex((term, i) => i > shared && term === b[i]);
    if (at >= 0)
      return `${names} have the same term at index ${at + 1}, but differ at index ${shared + 1}. By Log Matching, logs that agree on one entry agree on all earlier ones.`;
  }
  return undefined;
}

function findSecondLeader(logs: readonly Log[]): string | undefined {
  for (const { a, b, names } of pairsOf(logs)) {
    const term = a.find((one) => b.includes(one) && a.indexOf(one) !== b.indexOf(one));
    if (term !== undefined)
      return `In the logs of ${names}, term ${term} starts at different indexes, ${a.indexOf(term) + 1} and ${b.indexOf(term) + 1}. That would take two leaders in one term, which Election Safety forbids.`;
  }
  return undefined;
}

/**
 * Assumes that no server has seen a term above those in the logs. After a vote in that term, only its leader can change
 * the voter's log, so a log that is no prefix of the leader's is the one that the server would have voted with.
 */
function findImpossibleElection(logs: readonly Log[]): string | undefined {
  const term = Math.max(...logs.map(lastTerm));
  const atElection = logs.find((log) => lastTerm(log) === term)?.filter((one) => one < term) ?? [];
  const refusing = serversWith(logs, (log) => lastTerm(log) < term && compareLogs(log, atElection) > 0);
  if (logs.length - refusing.length >= majorityOf(logs.length)) return undefined;
  const leadersLog = atElection.length === 0 ? 'an empty log' : `the log [${atElection.join(' ')}]`;
  return `The leader of term ${term} must have been elected with ${leadersLog}. ${serverNames(refusing)} have more up-to-date logs, which they can't have received after voting in term ${term}. They would have refused, by the election restriction.`;
}

function pairsOf(logs: readonly Log[]): readonly { a: Log; b: Log; names: string }[] {
  return logs.flatMap((a, i) => logs.flatMap((b, j) => (i < j ? [{ a, b, names: serverNames([i, j]) }] : [])));
}
