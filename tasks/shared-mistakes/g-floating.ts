import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'G-FLOATING',
  title: 'an RPC fails, and no code handles the failure',
  symptom:
    "A server doesn't reply in time, so the RPC's promise is rejected, and no code catches the rejection. On a real server, that ends the process. Even if the process survives, the next step, such as a retry, never runs.",
  why: "You start the call without awaiting it, so that the handler doesn't block. That is right, but then the caller cannot catch the failure either.",
  hints: [
    'Suppose that the other server never replies. Which line of your code handles that?',
    'Servers may crash or run slowly, and messages may be lost (Paxos Made Simple §2.1). An RPC without a reply is normal, so expect it wherever you make one.',
    'In every async function that you call without awaiting it, wrap the RPC in try/catch, or add .catch() to the promise. On an error, either retry, or return and leave the retry to a timer.',
  ],
  source: 'Paxos Made Simple §2.1',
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
