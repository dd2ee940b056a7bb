/** A released design that is now known to be wrong, and so rightly fails. */
export interface KnownFault {
  readonly path: string;
  readonly release: string;
  /** Exactly the tests that it fails. */
  readonly tests: readonly string[];
  readonly reason: string;
}

export const KNOWN_FAULTS: readonly KnownFault[] = [
  {
    path: 'solutions/task-07-apply-channel/accepted/polled-queue.ts',
    release: '0.1.0+3955a851',
    tests: ['tells waiting clients the truth when it steps down'],
    reason: 'After it steps down, it never answers a client whose committed entry a snapshot replaces.',
  },
  {
    path: 'solutions/task-09-snapshots/accepted/chunks.ts',
    release: '0.1.0+3955a851',
    tests: [
      'takes a snapshot of what is applied, and of nothing else',
      'cuts off what a snapshot includes, and nothing else',
      'loses nothing that goes beyond the snapshot',
    ],
    reason: 'It writes snapshots as JSON, which loses the contents of every Set in the state machine.',
  },
  {
    path: 'solutions/task-10-linearizable-kv/accepted/read-index.ts',
    release: '0.1.0+3955a851',
    tests: ['confirms its leadership after a read has come, not before'],
    reason: "A deposed leader begins another round for its reads, and so sends its entries in the next leader's term.",
  },
  {
    path: 'solutions/task-12-paxos-accept/accepted/asked-by-rpc.ts',
    release: '0.1.0+3955a851',
    tests: ['learns what a majority has accepted under one ballot'],
    reason: "It counts only the highest ballot's votes, so it misses a majority for a lower ballot.",
  },
  {
    path: 'solutions/task-13-paxos-safety/accepted/layers.ts',
    release: '0.1.0+3955a851',
    tests: ['finds what two ballots can break', 'finds what it takes three ballots to break'],
    reason: 'It checks an event without the earlier events of the same step, so it misses violations within one step.',
  },
  {
    path: 'solutions/task-20-tendermint/accepted/awaited-writes.ts',
    release: '0.1.0+3955a851',
    tests: ['decides by the votes of one round, whichever that is'],
    reason:
      'It starts no precommit timeout until it has prevoted. Its lesson and Algorithm 1, line 47, start that timeout at the first quorum of precommits, in any step.',
  },
];
