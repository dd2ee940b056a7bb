// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { allOf, canonicalText, drawCluster, drawCounter, drawList, inSteps, logOf, plainProblem } from '#harness/suite';
import { property, put, raftRules, raftSpace, sessionDimensions, shuffled, swarm, wrong } from '#harness/suite';
import type { Call, Check, ConfigurationSpace, FuzzTarget, Random, Row } from '#harness/suite';
import type { LogEntry, RaftState, Term } from '#tasks/task-08-no-op';
import { noopOf } from './calls.ts';
import { appendsNoop, appendsOneEntry, persistsState } from './checks.ts';
import { sizes } from './sizes.ts';

const checkers = [
  'ROLES',
  'NO-OP',
  'MATCH-SOUND',
  'DUR',
  'COMMIT-MONO',
  'LAO',
  'LM',
  'MAJORITY',
  'ES',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'RESULT',
  'REPLICAS',
  'READ-INDEX',
  'ANSWER',
];

export const space: ConfigurationSpace = {
  ...raftSpace,
  base: { ...raftSpace.base, checkers, mustAnswer: true },
  dimensions: {
    ...raftSpace.dimensions,
    machines: sessionDimensions.machines,
    commands: {
      'reads and writes': { command: (count) => (count % 2 === 0 ? { read: true } : put(`key ${count}`)) },
      'only reads': { command: () => ({ read: true }) },
    },
  },
};

/** A call, and a check that sees only that call's outcome. */
type Step = readonly [call: Call, check: Check];
type Cluster = ReturnType<typeof drawCluster>;

/** The state that a server keeps between its terms as leader. */
type ServerState = Pick<RaftState, 'currentTerm' | 'log' | 'commitIndex' | 'lastApplied'>;

function readStep(isAllowed: boolean, when: string, sets?: Partial<RaftState>): Step {
  return [
    { call: 'canServeRead', ...(sets && { sets }) },
    ([outcome]) =>
      outcome?.result === isAllowed
        ? undefined
        : plainProblem(
            `canServeRead returned ${canonicalText(outcome?.result)} ${when}; expected ${isAllowed}`,
            wrong.result(),
          ),
  ];
}

function lateVoteStep(length: number): Step {
  return [
    { call: 'onElected' },
    ([outcome]) =>
      outcome?.state.log.length === length
        ? undefined
        : {
            kind: 'several-entries',
            message: 'another vote in the same term changed the log',
            wrong: wrong.state('log', length),
          },
  ];
}

const drawCommands = (random: Random, term: Term): LogEntry[] =>
  logOf(...Array<Term>(random.pick([0, 0, 1, 2, 7, 20, 97])).fill(term));

const perPeer = (peers: readonly string[], index: number): Record<string, number> =>
  Object.fromEntries(peers.map((peer) => [peer, index]));

function winStep({ self, peers }: Cluster, state: ServerState): Step {
  const { currentTerm, log, commitIndex, lastApplied } = state;
  const votesGranted = [self, ...peers.slice(0, (peers.length + 1) >> 1)];
  const sets = {
    ...state,
    role: 'leader',
    leaderId: self,
    votedFor: self,
    votesGranted,
    nextIndex: perPeer(peers, log.length + 1),
    matchIndex: perPeer(peers, 0),
  };
  const commitsNothing: Check = ([outcome]) =>
    outcome?.state.commitIndex === commitIndex && outcome.state.lastApplied === lastApplied
      ? undefined
      : plainProblem(
          'onElected changed commitIndex or lastApplied; winning commits nothing',
          wrong.state(outcome?.state.commitIndex === commitIndex ? 'lastApplied' : 'commitIndex'),
        );
  return [
    { call: 'onElected', sets },
    allOf(appendsOneEntry(currentTerm, log), appendsNoop(log), persistsState, commitsNothing),
  ];
}

/**
 * Draws one term as leader: the election win, reads, commands, late votes, and sometimes a commit by the smallest
 * possible majority.
 */
function drawLeadership(random: Random, cluster: Cluster, start: ServerState): { steps: Step[]; end: ServerState } {
  const { currentTerm: term } = start;
  const log = [...start.log, noopOf(term), ...drawCommands(random, term)];
  const quorum = shuffled(cluster.peers, random).slice(0, cluster.servers.length >> 1);
  const replicatedTo = (followers: readonly string[], index: number): Partial<RaftState> => ({
    matchIndex: { ...perPeer(cluster.peers, 0), ...perPeer(followers, index) },
    nextIndex: { ...perPeer(cluster.peers, start.log.length + 1), ...perPeer(followers, index + 1) },
  });
  const drawLateVotes = (): Step[] => drawList(random, Math.min(2, quorum.length), () => lateVoteStep(log.length));
  const steps = [
    winStep(cluster, start),
    readStep(false, `before an entry of term ${term} was committed`, {
      log,
      ...replicatedTo(quorum.slice(1), start.log.length + 1),
    }),
    ...drawLateVotes(),
  ];
  if (!random.chance(0.7)) return { steps, end: { ...start, log } };
  const commitIndex = random.between(start.log.length + 1, log.length);
  const committed = { commitIndex, lastApplied: random.between(start.log.length + 1, commitIndex) };
  const when = `after the no-op of term ${term} was committed and applied`;
  steps.push(
    readStep(true, when, { ...committed, ...replicatedTo(quorum, commitIndex) }),
    ...drawLateVotes(),
    readStep(true, when),
  );
  return { steps, end: { ...start, ...committed, log } };
}

/** Draws a term of another leader, which may overwrite uncommitted entries and commit its own. */
function drawOtherTerm(random: Random, before: ServerState): ServerState {
  const currentTerm = before.currentTerm + 1;
  if (!random.chance(0.7)) return { ...before, currentTerm };
  const kept = before.log.slice(0, random.chance(0.5) ? before.commitIndex : before.log.length);
  const log = [...kept, noopOf(currentTerm), ...drawCommands(random, currentTerm)];
  const commitIndex = random.pick([before.commitIndex, kept.length + 1, log.length]);
  return { currentTerm, log, commitIndex, lastApplied: random.pick([commitIndex, before.lastApplied]) };
}

function drawLeadershipsRow(random: Random): Row {
  const cluster = drawCluster(random);
  const { servers, self, peers } = cluster;
  const firstTerm = drawCounter(random);
  const log = firstTerm === 0 ? [] : drawCommands(random, firstTerm);
  let state: ServerState = { currentTerm: firstTerm, log, commitIndex: 0, lastApplied: 0 };
  const steps: Step[] = [];
  // In a cluster of one, the leader never steps down, so it wins only one election.
  for (let remaining = peers.length === 0 ? 1 : random.between(1, 4); remaining > 0; remaining--) {
    if (peers.length > 0 && (steps.length > 0 || random.chance(0.5))) {
      state = drawOtherTerm(random, state);
      // The node calls `canServeRead` only on a leader, so a solution must not rely on this call to notice a change of
      // role.
      if (random.chance(0.5))
        steps.push(readStep(false, 'at a follower', { ...state, role: 'follower', leaderId: null, votedFor: null }));
    }
    const leadership = drawLeadership(random, cluster, {
      ...state,
      currentTerm: state.currentTerm + random.pick([1, 1, 2, 9]),
    });
    steps.push(...leadership.steps);
    state = leadership.end;
  }
  const gapMs = random.pick([0, 400, 60_000]);
  return {
    name: `${self} wins elections in a cluster of ${servers.length}${gapMs > 0 ? `, with ${gapMs} ms between calls` : ''}`,
    servers,
    self,
    state: {},
    ...inSteps<RaftState>(
      steps.map(([call, check], i) => ({
        calls: [{ ...call, atMs: i * gapMs }],
        check: (outcome) => check([outcome]),
      })),
    ),
    because:
      'A leader appends and persists one no-op in each of its terms, and serves reads once an entry of that term is committed.',
  };
}

export const leadershipsTarget = property({ rule: raftRules.firstEntry, row: drawLeadershipsRow });

export const targets: readonly FuzzTarget[] = [
  swarm(space, { converges: true, outlasts: true, sizes: [sizes] }),
  leadershipsTarget,
];
