import { describe, expect, test } from 'vitest';
import { nodeOf, openWith, type Step } from '../../testing/harness/small-cluster.ts';
import { installGuard } from '../cluster/guard.ts';
import type { OpenNode } from '../cluster/hosted-node.ts';
import { explore } from './explore.ts';
import { findHiddenState, type HiddenStateEvidence } from './hidden-state.ts';
import type { Model } from './model.ts';

const model: Model = {
  name: 'test',
  servers: 2,
  network: 'reordering',
  may: [{ do: 'ask', message: 'count', times: 3 }, { do: 'crash', times: 1 }, { do: 'restart' }],
  statesMax: 10_000,
};

/** Each call of `evaluate` simulates loading the module: its closure variables stand for module-level variables. */
async function detect(evaluate: () => Step, testModel: Model = model): Promise<HiddenStateEvidence | undefined> {
  const open = (): OpenNode => openWith(nodeOf(evaluate()));
  const explored = open();
  const { graph, unstarted, verdict } = await explore({ model: testModel, checkers: [], open: explored });
  expect(verdict).toBe('complete');
  return findHiddenState(graph, unstarted, { walks: 200, stepsMax: 12, open: explored, openInOtherInstance: open() });
}

const counting: Step = (state, event, ctx) => {
  if (event.kind !== 'client') return;
  state['lost'] = ((state['lost'] as number) + 1) % 3;
  ctx.send(ctx.id === 'S1' ? 'S2' : 'S1', { type: 'Count' });
};

describe('findHiddenState', () => {
  test('accepts code that keeps all data in its state', async () => {
    expect(await detect(() => counting)).toBeUndefined();
  });

  test('accepts code that iterates over an object in insertion order', async () => {
    const sendsKeys: Step = (state, event, ctx) => {
      if (event.kind !== 'client') return;
      const seen = { ...(state['lost'] as object), [event.message as string]: true };
      state['lost'] = seen;
      ctx.send('S2', { type: Object.keys(seen).join() });
    };
    const may = ['a', 'b', 'c'].map((message) => ({ do: 'ask', nodes: ['S1'], message, times: 1 }) as const);
    expect(await detect(() => sendsKeys, { ...model, may })).toBeUndefined();
  });

  test('detects a closure counter that affects behaviour', async () => {
    const difference = await detect(() => {
      let calls = 0;
      return (state, event, ctx) => {
        if (++calls % 5 === 0) state['lost'] = 7;
        counting(state, event, ctx);
      };
    });
    expect(difference?.explored.length).toBeGreaterThan(0);
  });

  test('detects a counter that only matters after many calls', async () => {
    const difference = await detect(() => {
      let calls = 0;
      return (state, event, ctx) => {
        if (++calls > 40) state['lost'] = 7;
        else counting(state, event, ctx);
      };
    });
    expect(difference).toBeDefined();
  });

  test('detects a retained reference to an earlier state', async () => {
    const difference = await detect(() => {
      const seen = new Map<string, Record<string, unknown>>();
      return (state, event, ctx) => {
        // The state object is the same on a long-lived node, but different on a reopened one.
        if (seen.get(ctx.id) === state && event.kind === 'client') state['lost'] = 9;
        seen.set(ctx.id, state);
        counting(state, event, ctx);
      };
    });
    expect(difference).toBeDefined();
  });

  test('detects data that survives a crash', async () => {
    const difference = await detect(() => {
      const started = new Set<string>();
      return (state, event, ctx) => {
        if (event.kind === 'start') {
          if (started.has(ctx.id)) state['lost'] = 5;
          started.add(ctx.id);
        }
        counting(state, event, ctx);
      };
    });
    expect(difference).toBeDefined();
  });

  test('accepts behaviour that depends on ctx.random()', async () => {
    const randomized: Step = (state, event, ctx) => {
      counting(state, event, ctx);
      if (event.kind === 'client' && ctx.random() < 0.5) state['lost'] = 0;
    };
    expect(await detect(() => randomized)).toBeUndefined();
  });

  test('accepts code that sends a message and then awaits an RPC', async () => {
    const sendThenCall: Step = async (state, event, ctx) => {
      if (event.kind === 'message') return 1;
      if (event.kind !== 'client') return undefined;
      counting(state, event, ctx);
      const reply = (await ctx.rpc(ctx.id === 'S1' ? 'S2' : 'S1', { type: 'Ask' })) as number;
      state['lost'] = ((state['lost'] as number) + reply) % 3;
      return undefined;
    };
    expect(
      await detect(() => sendThenCall, { ...model, may: [{ do: 'ask', nodes: ['S1'], message: 'count', times: 2 }] }),
    ).toBeUndefined();
  });

  test('ignores differences in console output', async () => {
    installGuard([]);
    const difference = await detect(() => {
      let calls = 0;
      return (state, event, ctx) => {
        console.debug(`call ${++calls}`);
        counting(state, event, ctx);
      };
    });
    expect(difference).toBeUndefined();
  });
});
