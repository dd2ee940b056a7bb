import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isEqual, isRecord } from '../harness/kernel/plain.ts';
import { RpcTimeout, type Context, type Message } from '../harness/node/node.ts';
import { nodeFactoryOf } from '../harness/protocol/registry.ts';
import { protocols } from '../protocols/index.ts';
import {
  DURATION_MS,
  environments,
  observe,
  type EnvironmentName,
  type Observed,
} from '../testing/ctx/environments.ts';
import { SELF, SENDER, subjects, type Subject } from '../testing/ctx/subjects.ts';

const page = readFileSync(join(import.meta.dirname, '../../tasks/ctx.md'), 'utf8');

type State = Record<string, unknown>;

interface Setting extends Subject {
  readonly state: State;
  readonly response: Message;
}

/** One promise of `tasks/ctx.md`. */
interface Guarantee {
  readonly name: string;
  /** The members of `Context` that it covers. */
  readonly covers: readonly string[];
  /** Runs in the handler. A result other than undefined is reported, and compared with `reports`. */
  readonly run: (ctx: Context, setting: Setting) => unknown;
  /** Runs in `onTimer`. Its result is reported too. */
  readonly onTimer?: (ctx: Context, name: string) => unknown;
  /** Whether the handler returns the response. */
  readonly returnsResponse?: true;
  /** The distinct reports, in order. */
  readonly reports?: (subject: Subject) => readonly unknown[];
  readonly check?: (observed: Observed, subject: Subject) => void;
  readonly caveat?: (subject: Subject) => string;
  readonly appliesTo?: (subject: Subject) => boolean;
  /** The sentence of `tasks/ctx.md` that exempts the explorer. */
  readonly explorerExemption?: string;
}

const NO_CLOCK =
  'the clock does not advance. Any pending sleep or timer may be the next to end, and an RPC never times out';
const NO_DISK = 'Nodes have no disk in task 17, task 18, view-change and viewstamped.';
const note = { type: 'note' };

function expectAnswered(
  { effects, replies }: Observed,
  { message, response = message, repliesAreMessages }: Subject,
): void {
  expect(replies).toContainEqual(response);
  if (repliesAreMessages)
    expect(effects.find(({ kind }) => kind === 'send')).toMatchObject({ to: SENDER, message: response });
}

/** Whether the function under test is the one that answers the message. */
const answersMessage = ({ returned }: Subject): boolean => returned !== undefined;

const isWholeNode = ({ wholeNodeOf }: Subject): boolean => wholeNodeOf !== undefined;

function membersOf(section: string): readonly string[] {
  const text = page.split(/^## /m).find((one) => one.startsWith(`${section}\n`)) ?? '';
  const base = /^Extends \[(\w+)\]/m.exec(text)?.[1];
  const own = [...text.matchAll(/^\| `ctx\.(\w+)/gm)].map(([, name = '']) => name);
  return base === undefined ? own : [...membersOf(base), ...own];
}

const guarantees: readonly Guarantee[] = [
  {
    name: 'has every member that the page lists',
    covers: [],
    run: (ctx, { section }) => membersOf(section).filter((name) => !(name in ctx)),
    reports: () => [[]],
  },
  {
    name: 'has working members for its protocol',
    covers: [],
    appliesTo: ({ members }) => members !== undefined,
    run: (ctx, { members, state }) => members?.[0](ctx as never, state as never),
    reports: ({ members }) => [members?.[1]],
  },
  {
    name: 'names this node, its peers and the request',
    covers: ['id', 'peers', 'request'],
    run: (ctx) => [ctx.id, ctx.peers, typeof ctx.request],
    reports: () => [[SELF, ['S1', 'S2', 'S3'], 'number']],
  },
  {
    name: 'sends a copy of a message',
    covers: ['send'],
    run: (ctx) => {
      const message = { ...note, items: [1] };
      ctx.send('S1', message);
      message.items.push(2);
    },
    check: ({ effects }) => expect(effects[0]).toMatchObject({ kind: 'send', to: 'S1', message: { items: [1] } }),
  },
  {
    name: 'emits effects in the order of the calls',
    covers: ['apply', 'decide'],
    appliesTo: (subject) => !isWholeNode(subject),
    run: (ctx) => {
      ctx.decide('x');
      void ctx.persist();
      ctx.send('S1', note);
      ctx.apply(1, { term: 1, command: { op: 'noop' } }, 'done');
    },
    check: ({ effects }) =>
      expect(effects.slice(0, 4)).toMatchObject([
        { kind: 'decide', value: 'x' },
        { kind: 'persist' },
        { kind: 'send' },
        { kind: 'apply', index: 1, result: 'done' },
      ]),
  },
  {
    name: 'emits effects in the order of the calls, in a task without ctx.decide',
    covers: ['apply'],
    appliesTo: isWholeNode,
    run: (ctx) => {
      void ctx.persist();
      ctx.send('S1', note);
      ctx.apply(1, 'entry', 'done');
    },
    check: ({ effects }) =>
      expect(effects.slice(0, 3)).toMatchObject([
        { kind: 'persist' },
        { kind: 'send' },
        { kind: 'apply', index: 1, entry: 'entry', result: 'done' },
      ]),
  },
  {
    name: 'writes the fields as they are at the call, and shows them on the disk afterwards',
    covers: ['persist', 'disk'],
    appliesTo: ({ durable }) => durable !== undefined,
    run: async (ctx, { state, durable: [field, value] = ['', 0] }) => {
      const old = state[field];
      state[field] = value;
      const written = ctx.persist();
      state[field] = old;
      const wasOnDisk = isEqual(ctx.disk[field], value);
      await written;
      return [wasOnDisk, ctx.disk[field]];
    },
    reports: ({ durable }) => [[false, durable?.[1]]],
  },
  {
    name: 'completes an empty write if there is no disk',
    covers: [],
    appliesTo: ({ durable }) => durable === undefined,
    run: (ctx) => ctx.persist().then(() => ctx.disk),
    reports: () => [{}],
    check: () => expect(page.replaceAll(/\s+/g, ' ')).toContain(NO_DISK),
  },
  {
    name: 'answers the current request',
    covers: ['reply'],
    run: (ctx, { response }) => ctx.reply(response),
    check: expectAnswered,
  },
  {
    name: 'sends only the first answer',
    covers: ['reply'],
    run: (ctx, { response }) => {
      ctx.reply(response);
      ctx.reply('second');
    },
    check: ({ replies }) => expect(replies).not.toContain('second'),
  },
  {
    name: 'answers a saved request',
    covers: ['reply', 'request'],
    appliesTo: answersMessage,
    run: async (ctx, { response }) => {
      const { request } = ctx;
      await ctx.after(100);
      ctx.reply(response, request);
    },
    check: expectAnswered,
  },
  {
    name: 'answers with a returned value',
    covers: ['reply'],
    appliesTo: ({ returned }) => returned === 'is sent',
    run: () => undefined,
    returnsResponse: true,
    check: expectAnswered,
  },
  {
    name: 'says that a returned message is not sent',
    covers: ['reply'],
    appliesTo: ({ returned }) => returned === 'is ignored',
    run: () => undefined,
    returnsResponse: true,
    caveat: ({ handler }) => `This task does not send what ${handler} returns: use ctx.send.`,
  },
  {
    name: 'resolves an RPC with its reply',
    covers: ['rpc'],
    appliesTo: ({ hasPeerHandler = true }) => hasPeerHandler,
    run: (ctx, { message }) => ctx.rpc(SENDER, message),
    reports: ({ message, response = message }) => [response],
  },
  {
    name: 'rejects an unanswered RPC after its timeout, by default 1,000 ms',
    covers: ['rpc'],
    appliesTo: answersMessage,
    explorerExemption: NO_CLOCK,
    run: (ctx, { message }) => {
      const start = ctx.now();
      const measure = (error: unknown): unknown => error instanceof RpcTimeout && ctx.now() - start;
      return Promise.all([ctx.rpc('S1', message, 300).catch(measure), ctx.rpc('S1', message).catch(measure)]);
    },
    reports: () => [[300, 1000]],
  },
  {
    name: 'ends sleeps and work',
    covers: ['after', 'work'],
    run: async (ctx) => {
      await ctx.after(0);
      await ctx.work();
      await ctx.after(100);
      return 'awake';
    },
    reports: () => ['awake'],
  },
  {
    name: 'ends each sleep at its time, and not before',
    covers: ['after', 'now'],
    explorerExemption: NO_CLOCK,
    run: async (ctx) => {
      const start = ctx.now();
      const times: number[] = [];
      for (const ms of [900, 10, 2 * DURATION_MS, 300]) void ctx.after(ms).then(() => times.push(ctx.now() - start));
      await ctx.after(1000);
      return times;
    },
    reports: () => [[10, 300, 900]],
  },
  {
    name: 'runs exclusive tasks one at a time, and other code meanwhile',
    covers: ['runExclusive'],
    run: async (ctx) => {
      const order: string[] = [];
      const first = ctx.runExclusive(() => ctx.after(100).then(() => order.push('first')));
      const second = ctx.runExclusive(() => order.push('second'));
      order.push('other');
      await Promise.all([first, second]);
      return order;
    },
    reports: () => [['other', 'first', 'second']],
  },
  {
    name: 'fires a timer without a request, unless it is cancelled',
    covers: ['setTimer', 'cancelTimer', 'request'],
    appliesTo: ({ hasOnTimer }) => hasOnTimer === true,
    run: (ctx) => {
      ctx.setTimer('kept', 100);
      ctx.setTimer('cancelled', 100);
      ctx.cancelTimer('cancelled');
    },
    onTimer: (ctx, name) => [name, typeof ctx.request],
    reports: () => [['kept', 'undefined']],
  },
  {
    name: 'restarts a timer',
    covers: ['setTimer'],
    appliesTo: ({ hasOnTimer }) => hasOnTimer === true,
    explorerExemption: NO_CLOCK,
    run: async (ctx) => {
      ctx.setTimer('mine', 200);
      await ctx.after(100);
      ctx.setTimer('mine', 200);
    },
    onTimer: (ctx) => ctx.now(),
    reports: () => [300],
  },
  {
    name: 'says that no handler receives a timer',
    covers: ['setTimer'],
    appliesTo: (subject) => !isWholeNode(subject),
    run: (ctx) => ctx.setTimer('mine', 100),
    caveat: () => 'No handler receives the timer “mine” in this task: wait with ctx.after instead.',
  },
  {
    name: 'draws varying numbers from 0 to below 1',
    covers: ['random'],
    run: (ctx) => {
      const drawn = Array.from({ length: 20 }, () => ctx.random());
      return [drawn.every((one) => one >= 0 && one < 1), new Set(drawn).size];
    },
    reports: () => [[true, 20]],
  },
];

/** The ways in which code may hold a context. A copy's `disk` is a value, and so would not follow later writes. */
const forms: Readonly<Record<string, (ctx: Context) => Context>> = {
  'as given': (ctx) => ctx,
  'spread and destructured': (ctx) => {
    const members = Object.entries({ ...ctx }).map(([name, member]: [string, unknown]) => [
      name,
      typeof member === 'function' ? (member.bind(undefined) as unknown) : member,
    ]);
    return Object.defineProperty(Object.fromEntries(members), 'disk', { get: () => ctx.disk }) as Context;
  },
};

const REPORT = 'report';

function report(subject: Subject, ctx: Context, value: unknown): void {
  if (value === undefined) return;
  if (isWholeNode(subject)) ctx.apply(1, null, { [REPORT]: value });
  else ctx.decide({ [REPORT]: value });
}

function distinctReports({ effects }: Observed): readonly unknown[] {
  const reports = effects.flatMap((one) => {
    const value = one.kind === 'decide' ? one.value : one.kind === 'apply' && one.result;
    return isRecord(value) && REPORT in value ? [value[REPORT]] : [];
  });
  return reports.filter((one, i) => reports.findIndex((other) => isEqual(one, other)) === i);
}

/** Builds the functions that run a guarantee at the server under test. `SENDER` answers RPCs, and others stay silent. */
function functionsFor(guarantee: Guarantee, subject: Subject, hold: (ctx: Context) => Context) {
  const { run, onTimer, returnsResponse } = guarantee;
  const { message, response = message } = subject;
  const handler = (state: State, ...args: unknown[]): unknown => {
    const ctx = hold(args.find((arg) => isRecord(arg) && 'rpc' in arg) as Context);
    if (ctx.id !== SELF) {
      if (ctx.id === SENDER && guarantee.covers.includes('rpc')) ctx.reply(response);
    } else if (!isRepeated(state)) {
      const result = run(ctx, { ...subject, state, response });
      if (result instanceof Promise) void result.then((value) => report(subject, ctx, value));
      else report(subject, ctx, result);
      if (returnsResponse) return response;
    }
    return subject.result;
  };
  return {
    [subject.handler]: handler,
    ...(onTimer && {
      onTimer: (_: State, name: string, ctx: Context) => report(subject, ctx, onTimer(hold(ctx), name)),
    }),
  };
}

/** A response that arrives as a message must not run the guarantee again. */
function isRepeated(state: State): boolean {
  const wasRun = state['wasRun'] === true;
  state['wasRun'] = true;
  return wasRun;
}

describe.each(subjects)('ctx in the part $part', (subject) => {
  const names = Object.keys(environments) as EnvironmentName[];
  describe.each(names.filter((name) => name !== 'table' || !isWholeNode(subject)))('in the %s', (environment) => {
    const applicable = guarantees.filter(
      ({ appliesTo = () => true, explorerExemption }) =>
        appliesTo(subject) && !(environment === 'explorer' && explorerExemption !== undefined),
    );
    test.each(applicable)('$name', async (guarantee) => {
      for (const [form, hold] of Object.entries(forms)) {
        const observed = await observe(environment, subject, functionsFor(guarantee, subject, hold));
        expect(observed.faults, form).toEqual([]);
        expect(observed.caveats, form).toEqual(guarantee.caveat ? [guarantee.caveat(subject)] : []);
        expect(distinctReports(observed), form).toEqual(guarantee.reports?.(subject) ?? []);
        guarantee.check?.(observed, subject);
      }
    });
  });
});

test('covers every member of Context', () => {
  expect(new Set(guarantees.flatMap(({ covers }) => covers))).toEqual(new Set(membersOf('Context')));
});

test('covers every kind of node whose code gets a context', () => {
  const covered = subjects.map(({ part }) => nodeFactoryOf(part));
  const others = protocols.flatMap(({ factories }) => factories).filter((factory) => !covered.includes(factory));
  expect(others.flatMap(({ tasks }) => Object.keys(tasks))).toEqual(['comparison', 'faults']);
});

test('exempts the explorer only where the page does', () => {
  const text = page.replaceAll(/\s+/g, ' ');
  for (const { explorerExemption = '' } of guarantees) expect(text).toContain(explorerExemption);
});
