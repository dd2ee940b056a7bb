import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-DEFINITE-FAIL',
  title: 'a server reports a definite failure for a command that may still commit',
  symptom:
    'A client gets a definite error and assumes that nothing happened. Later the value shows up, because a new ' +
    'leader had the entry and committed it.',
  why:
    'Losing leadership or timing out looks like any other error. But once a command is in a log, a later leader ' +
    'may still commit it.',
  hints: [
    'You tell a client that its command has failed. Which logs may hold the command at that moment, and who decides whether it is committed?',
    'A leader may crash or step down after replicating an entry, and a later leader may commit that entry ' +
      '(Raft §5.4, §8). So the server can only report an unknown outcome. A definite error means that the ' +
      'operation certainly did not happen. Errors 0 and 13 mean that it may have happened.',
    'Reply with an indefinite error, such as 13, whenever the command may still be committed. That holds for the outcome "unknown", so keep it separate from "not-leader" and from the state machine\'s errors. If you forward a request, it also holds after a timeout or a rejection.',
  ],
  fixes: {
    toReply:
      'In toReply, map the outcome "unknown" to error 13, for every kind of request. Keep it separate from "not-leader" and from the state machine\'s errors.',
    onRequest:
      "Once a request is proposed or forwarded, reply only with its result or with an indefinite error (0 or 13). If you forward it, a timeout means an unknown outcome. So does the leader's error 11, because the forwarded message may be duplicated.",
  },
  source: 'Raft §8; Maelstrom, protocol.md',
  step: 3,
  affects: ['toReply', 'onRequest'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a server returned a definite error for a command that it had appended or forwarded',
      seen: ({ clients }) => clients.denials.length > 0,
    },
  ],
};
