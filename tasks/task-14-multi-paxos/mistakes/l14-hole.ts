import type { Evidence, Mistake } from '#mistake';

const holeFillingTest = 'fills holes with no-ops';

/**
 * Whether a new leader re-proposes reported slots correctly, but not the gaps between them. A TypeError counts too,
 * since the code may throw on an empty slot or on the replies for it.
 */
const leavesHoles = ({ rows, failed }: Evidence): boolean =>
  rows({ test: holeFillingTest }).some(
    ({ kind, details }) => kind === 'slot-not-proposed' || (kind === 'error' && details['name'] === 'TypeError'),
  ) && !failed('proposes the highest ballot’s value in each slot, under its own');

export const mistake: Mistake = {
  id: 'L14-HOLE',
  title: 'an empty slot stays open, and the slots after it can’t be executed',
  symptom:
    'Slot 5 is chosen, but nothing was ever proposed in slot 4. From there on commands are chosen and none is executed, and clients wait for ever.',
  why: 'No promise reports a value in that slot, so there seems to be nothing to do. New commands go after the last slot, so nobody comes back to it.',
  fix: 'When you begin to lead, look at the open slots up to the last one that the promises report. Propose a no-op in each of them for which no promise reports a value.',
  hints: [
    'The promises report slots 1 and 3. Slot 3 gets chosen again. When will it be executed?',
    'The new leader fills gaps by proposing a special no-op command, which leaves the state unchanged. Commands are executed in the order of the slots (Paxos Made Simple §3).',
    'Go from fromSlot through the highest slot that the promises report. Where no promise reports a value, propose a command whose op is "noop".',
  ],
  source: 'Paxos Made Simple §3',
  affects: ['startPrepare', 'onPromise'],
  signals: [
    { kind: 'test', weight: 4, says: 'it leaves slots open that no promise reports', seen: leavesHoles },
    {
      kind: 'trace',
      weight: 2,
      says: 'in the end a leader had accepted nothing in the next slot, but something after it',
      seen: ({ broke, replicas }) => broke('LIVE') && replicas.holes.length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'a new leader proposes no no-op',
      find: (code) => {
        const handler = code.in('onPromise');
        // If `onPromise` never changes the role, it is unused: the solution awaits the promises with `ctx.rpc` instead.
        if (handler.writes('role').length === 0) return undefined;
        return handler.fields('op').length === 0 ? handler : undefined;
      },
      examples: {
        wrong: [
          "export function onPromise(s, { reply }, ctx) { s.role = 'leader'; for (const { slot, v } of reply.accepted) ctx.send('S2', { type: 'accept', n: s.ballot, slot, v }); }",
        ],
        right: [
          "export function onPromise(s, { reply }, ctx) { s.role = 'leader'; for (let slot = s.fromSlot; slot < 9; slot++) ctx.send('S2', { type: 'accept', n: s.ballot, slot, v: reply.accepted[slot]?.v ?? { op: 'noop' } }); }",
        ],
      },
    },
  ],
};
