import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { designsIn } from '../../grading/workbook/solutions.ts';

const KEEPS_LEADER = 'elects a leader and keeps it while nothing fails';

interface Case {
  readonly bug: string;
  readonly design?: string;
  readonly edits: readonly (readonly [find: string, replace: string])[];
  readonly testName: string;
  /** The group `actor` is the server that ought to act. */
  readonly summary: RegExp;
}

const cases: readonly Case[] = [
  {
    bug: 'a leader deposes itself',
    edits: [["ctx.cancelTimer('election');", '']],
    testName: KEEPS_LEADER,
    summary: /^(?<actor>S\d) stopped leading term \d+, although no connected server had a newer term/,
  },
  {
    bug: 'heartbeats are too rare',
    edits: [['HEARTBEAT_MS = 50', 'HEARTBEAT_MS = 500']],
    testName: KEEPS_LEADER,
    summary: /^S\d began an election against the connected leader (?<actor>S\d), \d{3} ms after/,
  },
  {
    bug: 'a follower ignores heartbeats',
    edits: [['state.leaderId = from;\n  resetElectionTimer(ctx);', 'state.leaderId = from;']],
    testName: KEEPS_LEADER,
    summary: /^(?<actor>S\d) began an election against the connected leader S\d, \d\d? ms after/,
  },
  {
    bug: 'a leader stops contacting a follower that has caught up, while another has not',
    design: 'handlers',
    edits: [
      [
        'for (const [peer, { nextIndex }] of state.progress) replicate(',
        `const isBehind = ({ nextIndex }: Progress) => nextIndex <= lastIndex(state);
        const behind = [...state.progress].filter(([, progress]) => isBehind(progress));
        for (const [peer, { nextIndex }] of behind.length > 0 ? behind : state.progress) replicate(`,
      ],
    ],
    testName: 'repairs the logs of servers that were cut off',
    summary: /^S\d began an election against the connected leader (?<actor>S\d), \d{3} ms after/,
  },
  {
    bug: 'a leader never learns of a newer term',
    edits: [
      ['observeTerm(state, reply.term, ctx);', ''],
      [
        '  observeTerm(state, rpc.term, ctx);',
        `if (rpc.type === 'RequestVote' && state.leaderId !== null) return { term: state.currentTerm, success: false };
        observeTerm(state, rpc.term, ctx);`,
      ],
    ],
    testName: 'has one leader per term under partitions and lost messages',
    summary: /^(?<actor>S\d) still leads term \d+, although S\d has reached term \d+/,
  },
  {
    bug: 'a follower ignores the commit index of heartbeats',
    edits: [['commitUpTo(state, Math.min(', 'if (firstNew >= 0) commitUpTo(state, Math.min(']],
    testName: 'executes requests and applies them on every server',
    summary: /^(?<actor>S\d) has not applied entry \d+, which the leader S\d has applied/,
  },
];

test.each(cases)('a stall names its cause and the server that ought to act: $bug', async (one) => {
  const { design = 'reference', edits, testName, summary } = one;
  let code = readFileSync(designsIn(root, 'whole-raft')?.get(design) ?? '', 'utf8');
  for (const [find, replace] of edits) {
    expect(code).toContain(find);
    code = code.replace(find, replace);
  }
  const { failure } = await gradeCode('whole-raft', code, { wanted: (name) => name === testName });
  expect(failure?.violation).toMatch(summary);
  expect(failure?.nodes?.[0]).toBe(summary.exec(failure?.violation ?? '')?.groups?.['actor']);
});
