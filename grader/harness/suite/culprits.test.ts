import { expect, test } from 'vitest';
import { culpritsIn } from './culprits.ts';

const swappable = ['first', 'second', 'third', 'graded'];

/** `fails` gets the tasks whose code is still the learner's. */
async function search(fails: (own: readonly string[]) => boolean) {
  let reruns = 0;
  const culprits = await culpritsIn({ swappable }, async (replaced) => {
    reruns++;
    return !fails(swappable.filter((task) => !replaced.includes(task)));
  });
  return { culprits, reruns };
}

test('blames a graded file that fails on its own, without trying each earlier task', async () => {
  expect(await search((own) => own.includes('graded'))).toEqual({ culprits: ['graded'], reruns: 2 });
});

test('blames a faulty earlier task', async () => {
  expect(await search((own) => own.includes('second'))).toHaveProperty('culprits', ['second']);
});

test("names both if the graded file fails only together with the learner's earlier code", async () => {
  const { culprits } = await search((own) => own.includes('second') && own.includes('graded'));
  expect(culprits).toEqual(['second', 'graded']);
});

test('names nothing if two tasks are faulty, or if any replacement helps', async () => {
  expect(await search((own) => own.includes('second') || own.includes('graded'))).toHaveProperty('culprits', []);
  expect(await search((own) => own.length === swappable.length)).toHaveProperty('culprits', []);
});
