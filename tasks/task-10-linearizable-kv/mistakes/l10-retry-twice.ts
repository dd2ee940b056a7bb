import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-RETRY-TWICE',
  title: 'a retry goes out as a new request, so the servers execute it again',
  symptom:
    'The reply is lost, the client asks again, and its operation is executed twice. A write comes back that another client has overwritten since. Or a cas finds its own value, and the client hears that it was refused.',
  why: 'Each attempt is a message of its own, so a number for each message seems natural. But the number identifies the operation, and all attempts belong to the same one.',
  fix: 'Choose one clientId and seq for each operation, before its first attempt. Use them in every attempt, and in the command that goes into the log.',
  hints: [
    'The leader has executed your client’s request, and the reply is lost. The client asks again. How does the leader, or the next one, know that it has already executed this request?',
    'Clients assign a serial number to every command. For each client, the state machine remembers the latest number and its response, and answers a repeated command without executing it again (Raft §8, thesis §6.3).',
    'Increase state.seq once, where the operation begins, and build the request before the loop. At the server, copy the request’s clientId and seq into the command: task 7 looks at nothing else.',
  ],
  source: 'Raft §8; thesis §6.3',
  affects: ['perform', 'onRequest'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'the attempts of one operation went out under different numbers',
      seen: ({ clients }) =>
        clients.operations.some(
          ({ attempts }) => new Set(attempts.map(({ clientId, seq }) => `${clientId} ${seq}`)).size > 1,
        ),
    },
    {
      kind: 'test',
      weight: 4,
      says: 'commands come into the log without clientId and seq',
      seen: ({ rows }) =>
        rows({
          test: 'turns requests into commands of the client’s session',
          kind: 'wrong-commands',
          details: { lacksSeq: true },
        }).length > 0,
    },
  ],
};
