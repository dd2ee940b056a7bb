import type { Evidence, Mistake } from '#mistake';

const exactlyOnceTest = 'executes a request once, in however many slots it lies';

/**
 * Whether the test cases show a request that is chosen in two slots being executed twice, while slots are otherwise
 * executed correctly.
 */
const executesDuplicate = ({ rows, failed }: Evidence): boolean =>
  rows({ test: exactlyOnceTest, tag: 'duplicate-request', kind: 'wrong-result' }).length > 0 &&
  !failed('executes what is chosen in the order of the slots');

export const mistake: Mistake = {
  id: 'L14-TWICE',
  title: 'a request that is in two slots is executed twice',
  symptom:
    'A client asks again after a change of leaders, and its transfer happens twice. Or a newer write of another client is undone.',
  why: 'Each slot has one value, and each is executed once. But the new leader proposes the old leader’s command again, and the client sends it once more. So one request is in two slots.',
  fix: 'For each client, remember the last request that was executed, with its result. When its number comes again, report that result and let the machine do nothing. For an older number, let it do nothing either.',
  hints: [
    'A client hears nothing from a leader that has died, and asks the next one. That leader has already found the command in slot 4. Which slots may hold it now?',
    'If a command is decided in several slots, replicas execute it only in the first of them: they check whether they have performed it before (Paxos Made Moderately Complex §2; Raft §8).',
    'Where you execute, look up clientId in state.sessions. If seq is not above the stored one, hand the machine a no-op and report the stored result. Do this there and not in propose: only what is executed is the same everywhere.',
  ],
  source: 'Raft §8; Paxos Made Moderately Complex §2',
  affects: ['learn'],
  signals: [
    { kind: 'test', weight: 4, says: 'it executes a request again in a second slot', seen: executesDuplicate },
    {
      kind: 'trace',
      weight: 2,
      says: 'a request got another result in its second slot',
      seen: ({ broke, replicas }) => broke('RESULT') && replicas.repeated.length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code looks up nothing by client where it executes commands',
      find: (code) => {
        const handler = code.in('learn');
        return handler.reads('sessions', 'clientId', 'seq') ? undefined : handler;
      },
      examples: {
        wrong: [
          'export function learn(s, { slot, v }, ctx) { ctx.apply(slot, v, ctx.execute(s.machine, { index: slot, command: v })); }',
        ],
        right: [
          'export function learn(s, { slot, v }, ctx) { const known = s.sessions[v.clientId]; ctx.apply(slot, v, known ?? ctx.execute(s.machine, { index: slot, command: v })); }',
        ],
      },
    },
  ],
};
