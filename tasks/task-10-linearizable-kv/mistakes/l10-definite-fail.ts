import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-DEFINITE-FAIL',
  title: 'a server calls a command failed that may still take effect',
  symptom:
    'A client gets a definite error, and believes that nothing has happened. Later the value is there: a new leader had the entry in its log and committed it.',
  why: 'The server lost its leadership, or an answer didn’t come. That looks like any other error. But once a command is in a log, this server no longer decides what becomes of it.',
  fix: 'Send a definite error (11, 20, 22) only if the command has not been appended and never will be, or if the machine has executed and refused it. Once the command is in a log, or handed to another server, send only a result or an indefinite error: 0 or 13.',
  hints: [
    'You tell a client that its command has failed. Which logs may hold the command at that moment, and who decides whether it is committed?',
    'A leader may crash or be deposed after an entry is in some logs, and a later leader may commit it (Raft §5.4, §8). So the client can only be told that the outcome is unknown. Maelstrom’s definite errors mean that the operation has certainly not happened; 0 and 13 leave it open.',
    'In toReply, give the outcome "unknown" a code of its own, 13, different from "not-leader" and from the machine’s refusals. If you hand a request on to another server, a timeout leaves the outcome open too. So does that server’s refusal, because servers may get the message twice.',
  ],
  source: 'Raft §8; Maelstrom, protocol.md',
  affects: ['toReply', 'onRequest'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a command whose leader lost its leadership is called failed, or refused',
      seen: ({ rows }) =>
        rows({
          test: 'says for certain only what is certain',
          tag: 'leadership-lost',
          kind: 'wrong-reply',
          details: { hasErrorCode: true },
        }).length > 0,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a server gave a definite error to a command that it had put into its log, or handed on',
      seen: ({ clients }) => clients.denials.length > 0,
    },
  ],
};
