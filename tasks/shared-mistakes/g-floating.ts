import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'G-FLOATING',
  title: 'an RPC fails, and no code handles the failure',
  symptom:
    'A follower doesn’t answer in time, the RPC’s promise is rejected, and nothing catches it. On a real server that ends the process. Where it doesn’t, the next step, such as another attempt, never comes.',
  why: 'You start the call without awaiting it, so that nobody has to wait. That is right, but without the await nothing handles the failure either.',
  fix: 'Catch the timeout where you make the RPC, and decide there what comes next: nothing until the next heartbeat, or another attempt.',
  hints: [
    'The follower never answers. Which line of your code notices?',
    'If followers crash or run slowly, or messages are lost, the leader retries AppendEntries indefinitely (Raft §5.3, §5.5). Losing an RPC is normal, so expect it wherever you make one.',
    'In every async function that you call without awaiting it, put a try and catch around the RPC, or add a catch to the promise. There, return and leave it to the next heartbeat, or try again.',
  ],
  source: 'Raft §5.3, §5.5',
  signals: [
    {
      kind: 'rule',
      weight: 4,
      says: 'an RPC got no answer, and no code handled that',
      seen: ({ found }) => found('G-FLOATING'),
    },
  ],
};
