import { ask, narrowSizes, raftRules, raftSizes, type Scenario } from '#harness/suite';

/** S1 has committed and applied its no-op, so it must serve a read. */
const expectRead: NonNullable<Scenario['reactions']> = function* (run) {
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

const table = raftSizes(['NO-OP', 'READ-INDEX'], {
  hasNoOp: true,
  replies: true,
  afterCatchUp: expectRead,
  // Only the leader's backlog matters, and each follower would apply it too.
  excludes: ({ servers, lag }) => servers > 1 && lag === 1100,
});

/** This code sees only the leader's own log, and the late votes of its followers. */
export const sizes = narrowSizes(table, {
  servers: [1, 2, 3, 5],
  shape: ['matching'],
  crash: ['never'],
  commands: [0, 10],
  retryAfter: ['no retry'],
  clients: ['one'],
});
