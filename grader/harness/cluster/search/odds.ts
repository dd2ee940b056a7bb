/*
 * The search's probabilities and ranges. Its weighted lists of phases and endings are in `mixed-phases.ts`.
 */

/** The probability of each event. */
export const CHANCE = {
  /** The next majority is drawn without preferring the servers that are paused. */
  unbiasedMajority: 0.3,
  /** An answer is lost, if clients retry. */
  lostAnswer: 0.5,
  /** The newest delayed message arrives next, which lets one conversation run far ahead of the others. */
  newestMessageFirst: 0.5,
  /** A server runs a little longer before it restarts. */
  delayedRestart: 0.5,
  /** A `straggler` phase begins with a new majority, although the running group has a leader. */
  newMajorityBeforeStraggler: 0.5,
  /** A straggler's recovery begins with messages in any order. */
  reorderedRecovery: 0.3,
  /** In `sharedDisk`, the majority that takes over includes the former leader. */
  sameLeaderAfterRestart: 0.7,
} as const;

/** The probability that a leader is given requests, on each occasion. */
export const REQUEST_RATE = {
  groupStarts: 0.7,
  elected: 0.7,
  /** At a milestone, while the group awaits more than `FEW_COMMITS` commits. */
  manyCommitsLeft: 0.7,
  otherMilestone: 0.1,
  /** Before each delivery, while messages arrive in any order. */
  reordering: 0.1,
  always: 1,
  never: 0,
} as const;
export const FEW_COMMITS = 3;

/** Probabilities that follow from another one. */
export const DERIVED_CHANCE = {
  /** A leader is asked for a read. */
  read: (requestRate: number): number => 0.7 * requestRate,
  /** A server restarts just after it has raised its term. */
  restartInNewTerm: (restartRate: number): number => restartRate / 3,
  /** A delayed message is kept after its delivery, so that it can arrive again. */
  duplicate: (oldMessagesRate: number): number => oldMessagesRate / 2,
} as const;

/** Lists from which one item is drawn. An item that is listed twice is twice as likely. */
export const CHOICES = {
  phasesPerRun: [4, 8, 14],
  /** Drawn once for each run. `Rates` in `phase.ts` says what they mean. */
  rates: {
    restart: [0.1, 0.4, 0.7],
    oldMessages: [0, 0.2, 0.6],
    loss: [0, 0, 0.1],
    sameLeader: [0.1, 0.4, 0.9],
  },
  /** Who restarts after a phase: only the server that acted last, or each member with this probability. */
  restartedShare: ['last-active', 0.5, 1],
  /** Whether a one-way link loses the messages from its server or those to it. */
  lostDirection: ['from', 'from', 'to'],
  /** When a server gets old messages, the probability that each kind is among them, and how many of that kind. */
  oldKindsShare: [0.2, 0.5],
  oldMessagesPerKind: [1, 1, 2, 3],
} as const;

/** Inclusive ranges from which the lengths of phases are drawn. */
export const RANGE = {
  minoritySteps: [2, 15],
  oneWayStepsPerServer: [2, 15],
  reorderedMessages: [10, 30],
  commitsWithoutStraggler: [4, 24],
  reorderedRecoveryMessages: [4, 16],
  commitsBeforeRestart: [1, 2],
} as const;

/** The probabilities, lists and ranges of `repeat-roles.ts`. */
export const ROLE_ODDS = {
  roundsMax: 5,
  /** Each stage after the election takes place. */
  stage: 0.6,
  favouriteRuns: 0.8,
  formerLeaderVotes: 0.25,
  /** Only a bare quorum takes part in an election. */
  bareElection: { oneCandidate: 0.8, twoCandidates: 0.3 },
  twoCandidates: 0.35,
  /** The candidate first tries with too few servers. */
  minorityElection: 0.3,
  requestsAtElection: 0.5,
  /** The requests that have no result yet come again, before a new one. */
  resubmission: 0.3,
  /** A leader that was replaced gets one more request, and then hears of its successor at once. */
  requestBeforeDeposal: 0.5,
  deposal: 0.7,
  /** The round ends before that leader hears any more. */
  endAtDeposal: 0.5,
  /** The round ends with its leader's first messages, of which many are lost. */
  endAtElection: 0.15,
  /** A change of followers brings back all outsiders. */
  allReturn: 0.5,
  lossesWhileCatchingUp: [0, 0, 0.3],
  interruptedCatchUp: { usually: 0.2, afterFiller: 0.6 },
  /** An outsider times out once before it returns. */
  lostCampaign: 0.2,
  messagesBeforeInterruption: [1, 4],
  filler: 0.5,
  readShares: [0, 0.5, 1],
  requestCounts: [1, 3, 8],
  /** A round ends at the moment of a commit. */
  unannouncedCommit: 0.3,
  unfinishedCounts: [1, 2, 4, 9],
  readsAmongLastRequests: 0.4,
  lastMomentsMs: [0, 0, 5, 10],
  /** Each follower gets other parts of the leader's last few writes. */
  scatteredWrites: 0.4,
  lossOfLastMessages: 0.5,
  // Without leaders.
  tooFewServers: 0.4,
  lossesInAttempt: [0, 0.2, 0.4],
  hurriedClients: 0.5,
  eventsPerMemberInAttempt: [2, 4, 8, 20],
  probeAfterAttempt: 0.4,
} as const;
