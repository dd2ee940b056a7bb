import { raftRules } from '#harness/suite';
import { ask, connect, crash, expect, note, restart, slowDisk, stepsWithin, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';

export const { until, elect } = stepsWithin(1500);

export const fiveServers = ['S1', 'S2', 'S3', 'S4', 'S5'] as const;

type Link = readonly [from: string, to: string];

/** Cuts all links except these one-way links. */
export function keepOnlyLinks(...links: readonly Link[]): ScriptStep {
  const allLinks = fiveServers.flatMap((from) =>
    fiveServers.filter((to) => to !== from).map((to) => [from, to] as const),
  );
  return {
    do: 'cut',
    links: allLinks.filter(([from, to]) => !links.some((link) => link[0] === from && link[1] === to)),
  };
}

/** Starts an election and waits until all `voters` have voted. At that point the last vote is still in flight. */
export function collectVotes(node: string, term: number, voters: readonly string[]): readonly ScriptStep[] {
  const granted = voters.flatMap((voter) => [
    { node: voter, field: 'currentTerm', is: term },
    { node: voter, field: 'votedFor', is: node },
  ]);
  return [timeout(node, 'election'), until(granted, `${voters.join(' and ')} must vote for ${node} in term ${term}`)];
}

/** Waits until `node` leads `term`. It differs from `untilElected` only in its message. */
export const untilLeader = (node: string, term: number): ScriptStep =>
  until(
    [
      { node, field: 'role', is: 'leader' },
      { node, field: 'currentTerm', is: term },
    ],
    `${node} must become the leader of term ${term}`,
  );

/** Waits until each node's log ends at `index` with an entry of `term` and is fully committed. */
export const untilCommitted = (nodes: readonly string[], index: number, term: number): ScriptStep =>
  until(
    nodes.flatMap((node) => [
      { node, field: 'commitIndex', is: index },
      { node, field: 'log.length', is: index },
      { node, field: `log.${index - 1}.term`, is: term },
    ]),
    `without a client request, the logs of ${nodes.join(', ')} must end with a committed no-op of term ${term}, as entry ${index}`,
    raftRules.firstEntry,
  );

export const expectNoSessions = (...nodes: readonly string[]): ScriptStep =>
  expect(
    nodes.map((node) => ({ node, field: 'sessions', is: {} })),
    'a no-op must open no session',
    raftRules.firstEntry,
  );

/**
 * Replays Raft Fig. 8 (a) and (b), and then S1 collects the votes for term 4. Entry 2 has term 2 on S1 and S2, and term
 * 3 on S5.
 */
export const figure8UntilTerm4: readonly ScriptStep[] = [
  note('Fig. 8(a): S1 wins term 2, and its no-op, entry 2, reaches S2 alone'),
  connect(['S1', 'S2', 'S3']),
  ...collectVotes('S1', 2, ['S2', 'S3']),
  keepOnlyLinks(['S1', 'S2'], ['S2', 'S1'], ['S3', 'S1']),
  untilLeader('S1', 2),
  until(
    [{ node: 'S2', field: 'log.length', is: 2 }],
    'S1 must append one no-op in term 2, and replicate it to S2',
    raftRules.firstEntry,
  ),
  wait(20),
  crash('S1'),
  note('Fig. 8(b): S5 wins term 3 with S3 and S4; its no-op is on its own disk alone'),
  connect(['S3', 'S4', 'S5']),
  timeout('S5', 'election'),
  wait(60),
  ...collectVotes('S5', 3, ['S3', 'S4']),
  keepOnlyLinks(['S3', 'S5'], ['S4', 'S5']),
  untilLeader('S5', 3),
  wait(20),
  crash('S5'),
  note('Fig. 8(c): S1 is back, and S2 and S3 vote for it in term 4'),
  restart('S1'),
  connect(['S1', 'S2', 'S3']),
  wait(1),
  timeout('S1', 'election'),
  wait(60),
  ...collectVotes('S1', 4, ['S2', 'S3']),
];

/** S1 crashes. S5, whose last entry has term 3, restarts and campaigns in term 5. */
export const s5TriesTerm5: readonly ScriptStep[] = [
  crash('S1'),
  restart('S5'),
  connect(['S2', 'S3', 'S4', 'S5']),
  wait(1),
  timeout('S5', 'election'),
  wait(60),
  timeout('S5', 'election'),
];

/** S1 wins term 2 with a slow disk, and S2 wins term 3 before S1's write finishes. */
export const s2WinsWhileS1Writes: readonly ScriptStep[] = [
  connect(['S1', 'S2']),
  ...collectVotes('S1', 2, ['S2']),
  note("S1's disk is slow from now on"),
  slowDisk('S1', 300),
  untilLeader('S1', 2),
  connect(['S1', 'S2', 'S3']),
  ...elect('S2', 3),
];

/** S1 has committed and applied its no-op, so it must not refuse a read. Waits up to 100 ms for a refusal. */
export const expectRead: NonNullable<Scenario['reactions']> = function* (run) {
  const askedAt = run.events.length;
  const findReply = (): unknown =>
    run.events
      .slice(askedAt)
      .flatMap((event) => (event.kind === 'leave' && event.departure.kind === 'answer' ? [event.departure.reply] : []))
      .at(0);
  yield ask('S1', { read: true });
  yield { do: 'await', isReached: () => findReply() !== undefined, withinMs: 100 };
  if ((findReply() as { readonly ok: boolean } | undefined)?.ok !== false) return;
  yield {
    do: 'fail',
    rule: raftRules.readAfterCommit,
    summary: 'S1 refused a read, although it has committed and applied its no-op',
    got: JSON.stringify(findReply()),
    expected: 'a read index',
    nodes: ['S1'],
  };
};
