import type { Random } from '../../../../harness/kernel/random.ts';
import type { QuizQuestion, Witness } from '../question.ts';
import {
  electableServers,
  lastTerm,
  serverName,
  serverNames,
  serversWith,
  votersFor,
  withNextTerm,
  type Log,
  type RaftRun,
} from '../raft/model.ts';
import { randomCluster, RESTARTED_CLUSTER } from '../raft/random-clusters.ts';

/** Which of these servers can be elected? */
export function electionQuestion(random: Random): QuizQuestion {
  return questionAbout(randomCluster(random));
}

function questionAbout(run: RaftRun): QuizQuestion {
  const { logs } = run;
  const winners = electableServers(logs);
  return {
    setting: [`${RESTARTED_CLUSTER} Any server may time out, as often as it takes, and any message may be lost.`],
    figures: [{ kind: 'logs', logs }],
    prompt: 'Which servers could become the next leader?',
    form: { kind: 'several', options: logs.map((_, server) => serverName(server)) },
    key: winners.map(serverName),
    witnesses: logs.map((log, server) => ({
      option: serverName(server),
      ...(winners.includes(server) ? explainWin(run, server) : explainLoss(logs, log, server)),
    })),
    misconceptions: [
      {
        answer: electableServers(logs, (a, b) => a.length - b.length).map(serverName),
        text: 'Your answer fits a vote by length alone. A voter compares the last terms first, and the lengths only if those are equal.',
      },
      {
        answer: electableServers(logs, (a, b) => lastTerm(a) - lastTerm(b)).map(serverName),
        text: 'Your answer fits a vote by the last term alone. If the last terms are equal, a voter with a longer log refuses.',
      },
      {
        answer: serversWith(logs, (_, server) => votersFor(logs, server).length === logs.length - 1).map(serverName),
        text: 'You chose only the most up-to-date log. A candidate needs the votes of a majority, not of every server.',
      },
    ],
    study: {
      lesson: 'task-05-election-restriction',
      card: 'why-is-the-last-term-compared-before-the-length',
      puzzle: 'longer-log',
    },
  };
}

function explainWin({ logs, script }: RaftRun, leader: number): Witness {
  const voters = votersFor(logs, leader);
  return {
    text: `${serverName(leader)} can win: its log is at least as up-to-date as those of ${serverNames(voters)}. With its own vote, it has ${voters.length + 1} of ${logs.length}.`,
    script: withNextTerm(script, { leader, voters, rounds: [] }),
  };
}

function explainLoss(logs: readonly Log[], own: Log, candidate: number): Witness {
  const newer = serversWith(logs, (log) => lastTerm(log) > lastTerm(own));
  const longer = serversWith(logs, (log) => lastTerm(log) === lastTerm(own) && log.length > own.length);
  const refusals = [
    newer.length > 0 && `by ${serverNames(newer)} (higher last term)`,
    longer.length > 0 && `by ${serverNames(longer)} (same last term, longer log)`,
  ].filter(Boolean);
  const voteCount = logs.length - newer.length - longer.length;
  return {
    text: `${serverName(candidate)} can't win: it is refused ${refusals.join(', and ')}. That leaves ${voteCount} of ${logs.length} votes.`,
  };
}
