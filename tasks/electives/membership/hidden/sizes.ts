import { addServer, foundedBy, membershipInvariants, membershipRules } from '#harness/suite';
import { put, removeServer, replicasOf } from '#harness/suite';
import { ask, crash, stepsWithin, timeout, wait } from '#harness/suite';
import type { Scenario, Size, SizeTable } from '#harness/suite';
import { formatSet } from './calls.ts';

/*
 * Raft's table has no changes of membership. Its shapes of logs and its retries are missing here, because the reference
 * solutions repair the logs, and a change is requested only once.
 */
const axes = {
  members: [1, 2, 3, 4, 5, 6, 7],
  change: ['adds a server', 'removes a follower', 'removes itself'],
  /** The entries before the change, which a new server lacks. Each member would have to apply 1,100, which is slow. */
  entries: [10, 130],
  /** The commands that arrive together with the request. */
  commands: [0, 10],
  /** Whether as many followers are down as both configurations tolerate. */
  down: ['none', 'a minority'],
} as const;

type MembershipSize = Size<typeof axes>;
type Reactions = NonNullable<Scenario['reactions']>;

/** Far more than 20 rounds of catching up take in a healthy cluster. */
const WITHIN_MS = 10_000;
const { until } = stepsWithin(WITHIN_MS);

function downCount({ members, change, down }: MembershipSize): number {
  const smallerSize = change === 'adds a server' ? members : members - 1;
  return down === 'none' ? 0 : Math.floor((smallerSize - 1) / 2);
}

/** Requires `{ ok: true }` for the request, which is the only one that isn't a command. */
function* expectSuccess(run: Parameters<Reactions>[0]): ReturnType<Reactions> {
  let next = 0;
  const replies: unknown[] = [];
  const isAnswered = (): boolean => {
    for (let event = run.events[next]; event; event = run.events[++next]) {
      if (event.kind !== 'leave' || event.departure.kind !== 'answer') continue;
      if (!('command' in (event.departure.request as object))) replies.push(event.departure.reply);
    }
    return replies.length > 0;
  };
  yield { do: 'await', isReached: isAnswered, withinMs: WITHIN_MS };
  if (isAnswered() && (replies[0] as { readonly ok?: unknown } | null)?.ok === true) return;
  yield {
    do: 'fail',
    rule: membershipRules.completion,
    summary: 'S1 must complete the change and reply, even if no further request arrives',
    got: replies.length === 0 ? 'no reply' : JSON.stringify(replies[0]),
    expected: '{"ok":true}',
    nodes: ['S1'],
  };
}

function scenarioAt(size: MembershipSize): Scenario {
  const { members, change, entries, commands } = size;
  const isAdding = change === 'adds a server';
  const founders = replicasOf(members);
  const down = founders.slice(members - downCount(size));
  const server = isAdding ? `S${members + 1}` : change === 'removes itself' ? 'S1' : 'S2';
  const { servers, start } = foundedBy(members, isAdding ? 1 : 0);
  const log = Array.from({ length: entries }, (_, i) => ({ term: 1, ...put(`k${i % 4}`) }));
  return {
    name: [
      `S1 ${change} after ${entries} entries`,
      members === 1 ? 'one member' : `${members} members`,
      ...(down.length > 0 ? [`${formatSet(down)} down`] : []),
      commands === 0 ? 'no commands' : `${commands} commands at once`,
    ].join('; '),
    servers,
    start: { ...start, ...Object.fromEntries(founders.map((id) => [id, { ...start[id], currentTerm: 1, log }])) },
    manualTimers: ['election'],
    script: [
      ...down.map(crash),
      wait(200),
      timeout('S1', 'election'),
      until(
        [{ node: 'S1', field: 'lastApplied', atLeast: entries + 1 }],
        'S1 must win an election, and commit its no-op',
        membershipRules.progress,
      ),
      ask('S1', isAdding ? addServer(server) : removeServer(server)),
      ...Array.from({ length: commands }, (_, i) => ask('S1', put(`x${i}`))),
    ],
    *reactions(run) {
      yield* expectSuccess(run);
      if (server !== 'S1') return;
      yield until(
        [{ node: 'S1', field: 'role', is: 'follower' }],
        'S1 must step down once its own removal is committed',
        membershipRules.removedServer,
      );
    },
  };
}

export const sizes: SizeTable<typeof axes> = {
  axes,
  checkers: membershipInvariants,
  isPossible: (size) =>
    (size.members > 1 || size.change === 'adds a server') && (size.down === 'none' || downCount(size) > 0),
  scenarioAt,
};
