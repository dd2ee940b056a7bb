import type { Code, Evidence, Expression, Mistake, Place, WrongRow } from '#mistake';

/** Returns the last log index stored on each server in a failed test case. */
const lastIndicesOf = ({ inputs: { held } }: WrongRow): number[] => [...(held as readonly number[])];

/** Whether every wrong result of `quorumMatch` is the highest index stored on half of an even-sized cluster. */
function treatsHalfAsMajority({ rows }: Evidence): boolean {
  const failures = rows({ tag: 'quorum-match' });
  return failures.length > 0 && failures.every((row) => row.value === indexStoredOnHalf(lastIndicesOf(row)));
}

function indexStoredOnHalf(lastIndices: readonly number[]): number | undefined {
  if (lastIndices.length % 2 === 1) return undefined;
  return [...lastIndices].sort((a, b) => b - a)[lastIndices.length / 2 - 1];
}

const isClusterSize = (expression: Expression): boolean => expression.means('voters.length', 'voters.size');
const isHalf = (expression: Expression): boolean => {
  const { operation } = expression;
  return operation?.operator === '/' && isClusterSize(operation.left) && operation.right.is(2);
};
const isDoubled = ({ operation }: Expression): boolean =>
  operation?.operator === '*' && (operation.left.is(2) || operation.right.is(2));

/** Finds a majority check that accepts exactly half: `count >= n / 2`, `2 * count >= n`, or n / 2 rounded up. */
function findHalfThreshold(code: Code): Place | undefined {
  const comparison = code.comparisons.find(
    ({ operator, left, right }) =>
      (['>=', '<'].includes(operator) && (isHalf(right) || (isDoubled(left) && isClusterSize(right)))) ||
      (['<=', '>'].includes(operator) && (isHalf(left) || (isDoubled(right) && isClusterSize(left)))),
  );
  return comparison ?? code.calls('Math.ceil', 'Math.round').find(({ args }) => args[0] && isHalf(args[0]));
}

export const mistake: Mistake = {
  id: 'L3-HALF',
  title: 'exactly half of the servers counts as a majority',
  symptom:
    'In a cluster of four, the leader commits an entry that only two servers hold. If half is enough for a decision, the other two servers can also decide, without that entry.',
  why: 'With three or five servers, "at least half" and "more than half" need the same number of servers. So n / 2 looks correct until the cluster size is even.',
  fix: 'Require more than half: floor(n / 2) + 1 servers.',
  hints: [
    'How many of four servers must hold an entry so that any two such groups have a server in common?',
    'Committing an entry requires a majority of the servers (Raft §5.3). Then every later majority, such as the voters in an election, includes a server that has the entry (§5.4).',
    'The number of copies must be greater than half the number of voters, not equal to it: three of four, two of two.',
  ],
  source: 'Raft §5.3',
  affects: ['quorumMatch', 'nextCommitIndex'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'quorumMatch accepts exactly half of the servers in even-sized clusters, and is correct in odd-sized clusters',
      seen: treatsHalfAsMajority,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader committed an entry that exactly half of the servers held',
      seen: ({ commits }) => commits.some(({ copies, servers }) => 2 * copies === servers),
    },
    {
      kind: 'code',
      weight: 2,
      says: 'the majority check accepts exactly half of the voters',
      find: findHalfThreshold,
      examples: {
        wrong: [
          'export function quorumMatch({ voters, matchIndex }) { const needed = Math.ceil(voters.length / 2); return Object.values(matchIndex)[needed - 1]; }',
          'export function quorumMatch(view) { const n = view.voters.length; const count = 2; return count >= n / 2 ? 1 : 0; }',
          'export function quorumMatch({ voters: all }, count) { if (2 * count < all.length) return 0; return 1; }',
        ],
        right: [
          'export function quorumMatch({ voters }, count) { return count > voters.length / 2 ? 1 : 0; }',
          'export function quorumMatch({ voters }, count) { return count >= Math.floor(voters.length / 2) + 1 ? 1 : 0; }',
          'export function quorumMatch({ voters }, count) { return count >= Math.ceil((voters.length + 1) / 2) && 2 * count > voters.length ? 1 : 0; }',
        ],
      },
    },
  ],
};
