import type { Random } from '../../../../harness/kernel/random.ts';
import type { QuizQuestion, Witness } from '../question.ts';
import { figure8Run, randomCluster, RESTARTED_CLUSTER } from '../raft/random-clusters.ts';
import {
  commonPrefixLength,
  compareLogs,
  electableServers,
  serverName,
  serverNames,
  serversWith,
  votersFor,
  withNextTerm,
  type Log,
  type RaftRun,
} from '../raft/model.ts';
import { drawUntilFound, majorityOf } from '../sampling.ts';

/**
 * Which entries are safe to apply? In the first question, and in every second one after it, a majority stores an entry
 * that can still be overwritten. Some of the others look the same, although the entry is safe.
 */
export function commitmentQuestion(random: Random, turn: number): QuizQuestion {
  const isTrap = turn % 2 === 0;
  return isTrap || random.chance(0.15)
    ? drawUntilFound(() => questionAbout(figure8Run(random, !isTrap)))
    : drawUntilFound(() => questionAbout(randomCluster(random)));
}

/** Asks about the last leader's log. Returns undefined if there is no short proof of the answer. */
function questionAbout(run: RaftRun): QuizQuestion | undefined {
  const { logs, script } = run;
  const server = script.terms.at(-1)?.leader ?? 0;
  const log = logs[server] ?? [];
  const matchIndexes = logs.map((other) => commonPrefixLength(log, other));
  const winners = electableServers(logs);
  const safeIndex = Math.min(...matchIndexes.filter((_, other) => winners.includes(other)));
  const safety = proveSafe(logs, log.slice(0, safeIndex));
  if (!safety) return undefined;
  const [majorityIndex = 0, indexWithSpareCopy] = matchIndexes
    .toSorted((a, b) => b - a)
    .slice(majorityOf(logs.length) - 1);
  const rival = winners.find((other) => matchIndexes[other] === safeIndex && safeIndex < log.length);
  return {
    setting: [
      `${RESTARTED_CLUSTER} From now on, any message may be lost and any server may crash, but no disk is lost.`,
      'Call an entry safe if every future leader will have it, so that none can overwrite it. You see all the logs, so you may know more than any server does.',
    ],
    figures: [{ kind: 'logs', logs }],
    prompt: `Up to which index are ${serverName(server)}'s entries safe to apply?`,
    form: { kind: 'number', max: log.length },
    key: [String(safeIndex)],
    witnesses: rival === undefined ? [safety] : [safety, explainOverwrite(run, server, rival, safeIndex + 1)],
    misconceptions: [
      {
        answer: [String(majorityIndex)],
        text: 'Your answer is the last entry that a majority stores. That is not enough while a server without the entry can win an election, as in Figure 8 of the Raft paper.',
      },
      {
        answer: [String(Math.min(...matchIndexes))],
        text: 'Your answer counts only the entries that all servers store. It is enough that every server that can ever win has them.',
      },
    ],
    guesses: [[String(majorityIndex - 1)], [String(indexWithSpareCopy)]],
    study: {
      lesson: 'task-03-commitment',
      card: 'why-may-a-leader-not-commit-an-entry-of-an-earlier-term-once-it-is-on-a-majority',
      puzzle: 'figure-8',
    },
  };
}

/**
 * It is not enough that today's possible winners have the prefix: one of them can replace a voter's later entries with
 * older ones, and so let another server win. The prefix itself must therefore beat every log that lacks it.
 */
function proveSafe(logs: readonly Log[], prefix: Log): Witness | undefined {
  const hasPrefix = (log: Log): boolean => commonPrefixLength(prefix, log) === prefix.length;
  if (prefix.length === 0 || logs.some((log) => !hasPrefix(log) && compareLogs(log, prefix) >= 0)) return undefined;
  const others = serversWith(logs, (log) => !hasPrefix(log));
  const reason =
    others.length === 0
      ? 'every server has it, so every future leader does'
      : `${serverNames(serversWith(logs, hasPrefix))} have it, and they are a majority. Any log with that entry is more up-to-date than ${others.length === 1 ? 'that' : 'those'} of ${serverNames(others)}, so no server can win without it`;
  return { text: `Entry ${prefix.length} is safe: ${reason}.` };
}

function explainOverwrite({ logs, script }: RaftRun, server: number, leader: number, index: number): Witness {
  const voters = votersFor(logs, leader);
  return {
    text: `Entry ${index} is not safe: ${serverName(leader)} doesn't have ${serverName(server)}'s entry ${index}, and can win with the votes of ${serverNames(voters)}. When it then replicates a new entry, ${serverName(server)} deletes its own entries from index ${index} on.`,
    script: withNextTerm(script, { leader, voters, rounds: [{ entryCount: 1, followers: [server] }] }),
  };
}
