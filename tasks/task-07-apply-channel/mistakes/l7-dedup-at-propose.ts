import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a retry of an already applied request is executed again in both test cases, at the leader and at a follower,
 * while ordinary entries are applied correctly.
 */
function reexecutesRetry({ rows, found }: Evidence): boolean {
  const reexecutions = rows({
    tag: 'late-retry',
    kind: 'wrong-result',
    details: { op: 'get', result: { ok: true, value: 1 } },
  });
  return (
    reexecutions.length === 2 &&
    rows({ test: 'applies what is committed, and answers who waits for it' }).length === 0 &&
    !found('G-HIDDEN-STATE')
  );
}

export const mistake: Mistake = {
  id: 'L7-DEDUP-AT-PROPOSE',
  title: 'a repeated request is recognised when it is proposed, if at all, not when it is applied',
  symptom:
    'Both copies of a request are in the log, because the second came before the first was executed, or went to another leader. Each server executes both: money is moved twice.',
  why: 'Checking the sessions before the request goes into the log saves an entry, and in a quiet system it catches every retry. But it misses copies that are in the log and not applied yet.',
  fix: 'Check when the entry is applied, on every server: there all copies come by, one after the other. You may check at the proposal as well, but only as a shortcut.',
  hints: [
    'The client asks twice within a millisecond, and nothing has been executed yet. What do your sessions say when the second copy comes in, and does your code look at them again?',
    'If the state machine receives a command whose serial number has already been executed, it responds without executing it again (Raft §8). It receives commands from the log, in the same order on all servers, so there all servers decide alike.',
    'Before you hand an entry to the machine, check whether the client’s session has its seq or a higher one. If so, hand over { op: "noop" } at that index, so that the machine counts it, and take the stored result. Otherwise execute the command, and store seq and result with no await in between.',
  ],
  source: 'Raft §8, thesis §6.3',
  affects: ['onCommitAdvanced'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a request was executed again long after its first copy, at the leader and at a follower',
      seen: reexecutesRetry,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a server executed a request again',
      seen: ({ broke }) => broke('RESULT'),
    },
    {
      kind: 'code',
      weight: 2,
      says: 'sessions are looked up for a request that comes in, and not for an entry that is applied',
      find: (code) => {
        const [requestHandler] = code.in('onRequest').reads('sessions', 'sessions[]') ? [code.in('onRequest')] : [];
        const applyComparisons = ['onCommitAdvanced', 'onTimer'].flatMap((name) => code.in(name).comparisons);
        return requestHandler && !applyComparisons.some((one) => one.reads('seq', 'sessions[].seq'))
          ? requestHandler
          : undefined;
      },
      examples: {
        wrong: [
          'export function onRequest(s, { command }) { const known = s.sessions[command.clientId]; return known && known.seq === command.seq ? known.result : undefined; }\nexport function onCommitAdvanced(s, ctx, parts) { const { command } = s.log[s.lastApplied]; const result = parts.machine.applyCommand(s.machine, { command }); s.sessions[command.clientId] = { seq: command.seq, result }; }',
        ],
        right: [
          'export function onRequest(s, { command }) { const known = s.sessions[command.clientId]; return known && known.seq === command.seq ? known.result : undefined; }\nexport function onCommitAdvanced(s, ctx, parts) { const { command } = s.log[s.lastApplied]; if (s.sessions[command.clientId].seq >= command.seq) return; s.sessions[command.clientId] = { seq: command.seq, result: parts.machine.applyCommand(s.machine, { command }) }; }',
          'export function onRequest(s, { command }) { const known = s.sessions[command.clientId]; return known && known.seq === command.seq ? known.result : undefined; }\nexport function onCommitAdvanced(s, ctx) { ctx.setTimer("apply", 0); }\nexport function onTimer(s, name, ctx, parts) { const { command } = s.log[s.lastApplied]; if (s.sessions[command.clientId].seq >= command.seq) return; s.sessions[command.clientId] = { seq: command.seq, result: parts.machine.applyCommand(s.machine, { command }) }; }',
        ],
      },
    },
  ],
};
