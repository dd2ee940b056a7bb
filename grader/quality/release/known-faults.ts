/** A released design that breaks its own release's lesson, and so rightly fails today. */
export interface KnownFault {
  readonly path: string;
  readonly release: string;
  /** Exactly the tests that it fails. */
  readonly tests: readonly string[];
  readonly reason: string;
}

export const KNOWN_FAULTS: readonly KnownFault[] = [
  {
    path: 'solutions/task-20-tendermint/accepted/awaited-writes.ts',
    release: '0.1.0+3955a851',
    tests: ['decides by the votes of one round, whichever that is'],
    reason:
      'It starts no precommit timeout until it has prevoted. Its lesson and Algorithm 1, line 47, start that timeout at the first quorum of precommits, in any step.',
  },
];
