import { shuffled, type Random } from '../../../../harness/kernel/random.ts';
import type { QuizQuestion, Study, Witness } from '../question.ts';
import { REFUTATIONS } from '../raft/log-invariants.ts';
import { describeTerm, hasConflict, lastTerm, randomRun, type Log, type RaftRun } from '../raft/model.ts';
import { drawUntilFound, range } from '../sampling.ts';

/** With one cluster, a guess would be right half of the time. */
const CLUSTERS = ['A', 'B', 'C'];
const SERVER_COUNT = 3;
const TERM_MAX = 4;
const LOG_LENGTH_MAX = 5;

const REPLICATION_STUDY: Study = {
  lesson: 'task-01-log-replication',
  card: 'how-does-appendentries-guarantee-that-two-logs-agree-although-it-compares-only-one-entry',
  puzzle: 'long-enough',
};
const ONE_LEADER_STUDY: Study = {
  lesson: 'task-05-election-restriction',
  card: 'can-two-servers-lead-at-the-same-time-in-raft',
  puzzle: 'two-leaders',
};
const RESTRICTION_STUDY: Study = {
  lesson: 'task-05-election-restriction',
  card: 'how-does-raft-make-sure-that-a-new-leader-has-all-committed-entries',
  puzzle: 'longer-log',
};
/** What teaches each of `REFUTATIONS`. */
const STUDIES = [REPLICATION_STUDY, REPLICATION_STUDY, ONE_LEADER_STUDY, RESTRICTION_STUDY];

interface Cluster {
  readonly logs: readonly Log[];
  readonly isPossible: boolean;
  readonly witness: Witness;
}

/** Can these logs occur together? A run proves that they can, and a violated invariant that they can't. */
export function logsQuestion(random: Random): QuizQuestion {
  const invariants = shuffled(range(REFUTATIONS.length), random);
  const clusters = CLUSTERS.map((name, i) => ({
    name,
    ...(random.chance(0.5) ? possibleCluster(random, name) : impossibleCluster(random, name, invariants[i] ?? 0)),
  }));
  return {
    setting: [
      'A, B and C are separate clusters of three servers. Each number is the term of a log entry. No server has seen a term above the highest in its cluster’s logs.',
      'Messages may have been lost, and servers may have crashed, but no disk was lost. A term may end without any entry.',
    ],
    figures: clusters.map(({ name, logs }) => ({ kind: 'logs', title: `Cluster ${name}`, logs })),
    prompt: 'In which clusters could correct Raft have produced the three logs?',
    form: { kind: 'several', options: CLUSTERS },
    key: clusters.filter(({ isPossible }) => isPossible).map(({ name }) => name),
    witnesses: clusters.map(({ name, witness }) => ({ option: name, ...witness })),
    misconceptions: [
      {
        answer: clusters
          .filter(({ isPossible, witness }) => isPossible || witness.study === RESTRICTION_STUDY)
          .map(({ name }) => name),
        text: 'Your answer checks only that the logs fit together. The leader of each term must also have been able to win its election.',
      },
    ],
    study: STUDIES.findLast((study) => clusters.some(({ witness }) => witness.study === study)) ?? REPLICATION_STUDY,
  };
}

function possibleCluster(random: Random, name: string): Cluster {
  const { logs, script } = drawRun(random);
  const events = script.terms.map((term, i) => describeTerm(term, i + 1));
  return {
    logs,
    isPossible: true,
    witness: { text: `${name} is possible, for example in this run.`, events, script, study: REPLICATION_STUDY },
  };
}

/** Alters a real run's logs until the given invariant is the first that they violate. */
function impossibleCluster(random: Random, name: string, invariant: number): Cluster {
  return drawUntilFound(() => {
    const server = random.between(0, SERVER_COUNT - 1);
    const logs = drawRun(random).logs.map((log, i) => (i === server ? alterLog(random, log) : log));
    const reasons = REFUTATIONS.map((refute) => refute(logs));
    const reason = reasons[invariant];
    if (reason === undefined || reasons.find(Boolean) !== reason || !isPresentable(logs)) return undefined;
    return {
      logs,
      isPossible: false,
      witness: { text: `${name} is impossible. ${reason}`, study: STUDIES[invariant] ?? REPLICATION_STUDY },
    };
  });
}

function alterLog(random: Random, log: Log): Log {
  const [at, term] = [random.between(1, log.length), random.between(1, TERM_MAX)];
  return random.chance(0.5) ? log.toSpliced(at, 1, term) : [...log.slice(0, at), term, term];
}

function drawRun(random: Random): RaftRun {
  return drawUntilFound(() => {
    const termCount = random.between(3, TERM_MAX);
    const run = randomRun(random, SERVER_COUNT, termCount);
    return isPresentable(run.logs) && run.logs.some((log) => lastTerm(log) === termCount) ? run : undefined;
  });
}

/** Possible and impossible clusters pass the same test, so that their looks don't betray them. */
function isPresentable(logs: readonly Log[]): boolean {
  return hasConflict(logs) && logs.every(({ length }) => length > 0 && length <= LOG_LENGTH_MAX);
}
