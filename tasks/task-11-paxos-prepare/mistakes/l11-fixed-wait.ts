import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-FIXED-WAIT',
  title: 'a rejected proposer retries after a fixed wait',
  symptom:
    "Two proposers preempt each other in turn, because each new prepare arrives during the rival's attempt. Both keep working, but no value is chosen.",
  why: 'A fixed timeout is enough to recover from a lost message. But rivals with equal waits repeat the same timing, so one collision leads to the next.',
  hints: [
    'All proposers run the same code, so they can stay in step. What could make one of them keep quiet until the other has finished, without any message between them?',
    'A rejected proposer waits for a random time before it retries. Then one proposer usually finishes before the other starts again (Paxos Made Simple §2.4).',
    'Wherever you set the retry timer, even after a nack, compute a new random wait, such as 100 + Math.floor(ctx.random() * 200) ms. ctx.random() is below 1, so multiply it before you round.',
  ],
  source: 'Paxos Made Simple §2.4',
  step: 7,
};
