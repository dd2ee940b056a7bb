import { narrowSizes, raftRules, raftSizes, timeout, type Scenario } from '#harness/suite';

/** If S2's log is out of date, S2 starts the first election, and must lose it. */
const staleCandidacy = ({ shape }: { readonly shape: string }): NonNullable<Scenario['reactions']> =>
  function* (run) {
    if (shape !== 'short' && shape !== 'conflicting') return;
    const hasWon = (): boolean => run.state('S2')?.['role'] === 'leader';
    yield timeout('S2', 'election');
    yield { do: 'await', isReached: hasWon, withinMs: 200 };
    if (!hasWon()) return;
    yield {
      do: 'fail',
      rule: raftRules.upToDate,
      summary: 'S2 won an election, although too few servers may vote for its out-of-date log',
      got: 'S2 is the leader',
      expected: 'no majority for S2',
      nodes: ['S2'],
    };
  };

/** Elections are over before the first command. */
export const sizes = narrowSizes(
  raftSizes(['DUR', 'ONE-VOTE', 'ES'], { beforeElection: staleCandidacy, skipsProbes: true }),
  {
    crash: ['never', 'before the election'],
    commands: [0],
    retryAfter: ['no retry'],
    clients: ['one'],
  },
);
