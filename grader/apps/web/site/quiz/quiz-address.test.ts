import { expect, test } from 'vitest';
import { readQuizRequest } from './quiz-address.ts';

test.for(['7', '10000000007'])('a link with seed=%s asks the quiz of seed 7', (seed) => {
  const query = new URLSearchParams(`topic=raft&count=10&seed=${seed}`);
  expect(readQuizRequest(query)).toEqual({ topics: ['raft'], count: 10, seed: 7 });
});

test.for(['-1', '1.5', '4294967296', '14294967296'])('rejects seed=%s', (seed) => {
  expect(() => readQuizRequest(new URLSearchParams({ seed }))).toThrow('a whole number from 0 to 4294967295');
});
