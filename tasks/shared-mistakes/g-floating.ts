import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'G-FLOATING',
  title: 'an RPC fails, and no code handles the failure',
  symptom:
    'A follower doesn’t reply in time, so the RPC’s promise is rejected, and no code catches the rejection. On a real server, that ends the process. Even if the process survives, the next step, such as a retry, never runs.',
  why: 'You start the call without awaiting it, so that the handler doesn’t block. That is right, but then the caller cannot catch the failure either.',
  fix: 'Catch the timeout where you make the RPC. Then either retry or wait for the next heartbeat.',
  hints: [
    'Suppose that the follower never replies. Which line of your code handles that?',
    'If followers crash or run slowly, or messages are lost, the leader retries AppendEntries indefinitely (Raft §5.3, §5.5). Losing an RPC is normal, so expect it wherever you make one.',
    'In every async function that you call without awaiting it, wrap the RPC in try/catch, or add .catch() to the promise. On an error, either retry or return and wait for the next heartbeat.',
  ],
  source: 'Raft §5.3, §5.5',
  step: 1,
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'an RPC timed out, and no code caught the error',
      seen: ({ found }) => found('G-FLOATING'),
    },
  ],
};
