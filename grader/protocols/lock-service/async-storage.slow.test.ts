import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runVariants } from '../../testing/harness/variants.ts';

// The contract declares the handlers synchronous, so these correct designs can't be in `accepted/`.

const root = join(import.meta.dirname, '../../..');
const reference = readFileSync(join(root, 'solutions/electives/lock-service/lock-service.ts'), 'utf8');

const CHECK = "if (hasStaleToken(state, request)) return { ok: false, error: 'fenced' };";
const CHANGE = `if ('value' in request) state.values[request.lock] = request.value;
  raiseFence(state, request, ctx);`;
const REPLY = "({ ok: true, ...(request.type === 'StorageRead' && { value: state.values[request.lock] ?? null }) })";

const handlers = {
  'awaits before it replies': `${CHECK} ${CHANGE} await ctx.persist(); return ${REPLY};`,
  'replies from a callback': `${CHECK} ${CHANGE} const id = ctx.request;
    void ctx.persist().then(() => ctx.reply(${REPLY}, id));`,
  'checks again after a write': `${CHECK} await ctx.persist(); ${CHECK} ${CHANGE} return ${REPLY};`,
  'checks again after a sleep': `${CHECK} await ctx.after(5); ${CHECK} ${CHANGE} return ${REPLY};`,
  'holds a mutex': `return ctx.runExclusive(async () => { ${CHECK} await ctx.persist(); ${CHANGE} return ${REPLY}; });`,
};

test.each(Object.entries(handlers))('the tables accept a storage server that %s', async (name, body) => {
  const code = `${reference.replaceAll(/export function (onRead|onWrite)/g, 'function $1Unused')}
    export async function onRead(state, request, ctx) { ${body} }
    export async function onWrite(state, request, ctx) { ${body} }`;
  const wanted = (testName: string): boolean => /^rejects (late writes|a former holder)/.test(testName);
  const { result, cleanUp } = await runVariants(root, [{ name, task: 'lock-service', code }], { wanted });
  onTestFinished(cleanUp);
  const tests = result.tasks.flatMap((task) => task.tests).filter((one) => wanted(one.name));
  expect(tests.map(({ verdict, failure }) => failure?.summary ?? verdict)).toEqual(['pass', 'pass']);
});
