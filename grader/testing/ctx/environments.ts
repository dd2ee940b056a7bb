import { join } from 'node:path';
import type { HostedNode } from '../../harness/cluster/hosted-node.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import { explore } from '../../harness/explore/explore.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { nodeFactoryOf, taskOf } from '../../protocols/index.ts';
import { NodeFixture, type Call, type FixtureOutcome } from '../../harness/suite/fixture.ts';
import { RealmCodeHost } from '../../harness/suite/realm-code-host.ts';
import type { EmittedEffect, TraceEvent } from '../../harness/trace/events.ts';
import { isWrappedEntry, isWrappedMessage } from '../../protocols/whole-raft/trace-types.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';
import { SELF, SENDER, SERVERS, type Subject } from './subjects.ts';

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
const references = Object.fromEntries(
  tasks.map(({ id, manifest }) => [
    id,
    () => import(join(root, solutionFolder(id), manifest.file)) as Promise<LoadedModule>,
  ]),
);

/** How long a table or a simulation runs after the message has arrived. */
export const DURATION_MS = 2000;

/** What the server under test did. The explorer lists the effects of every distinct transition. */
export interface Observed {
  readonly effects: readonly EmittedEffect[];
  /** The replies that count. */
  readonly replies: readonly unknown[];
  readonly caveats: readonly string[];
  readonly faults: readonly string[];
}

type Emitted = Pick<Observed, 'effects' | 'replies'>;
type Watch = (node: HostedNode | Promise<HostedNode>) => Promise<HostedNode>;
type Environment = (host: RealmCodeHost, subject: Subject, watch: Watch) => Promise<Emitted>;

/** The row answers an RPC to `SENDER`, as that server does in a cluster. */
const table: Environment = async (host, { part, handler, message, response = message }, watch) => {
  const init = { node: SELF, servers: SERVERS, life: 0, seed: 1, contents: {} };
  const fixture = new NodeFixture(await watch(host.openBench(0, init)), {
    pace: 'brief',
    isNodeTimer: (name) => nodeFactoryOf(part).isNodeTimer?.(name, SELF) ?? false,
    onWait: () => undefined,
  });
  const calls: readonly Call[] = [
    { call: handler, with: message, mayWait: true },
    { call: 'idle', with: { from: SENDER, request: message, reply: response }, mayWait: true },
    { call: 'idle', atMs: DURATION_MS, mayWait: true },
  ];
  const outcomes: FixtureOutcome[] = [];
  for (const call of calls) outcomes.push(await fixture.perform(call));
  const effects = outcomes.flatMap((outcome) => outcome.effects);
  // A judge sees an immediate reply as the call's result, and a later one as an effect.
  const result = outcomes[0]?.result;
  return { effects, replies: result === undefined ? repliesIn(effects) : [result] };
};

const simulation: Environment = async (host, { part, message }, watch) => {
  const { trace } = await runScenario({
    scenario: {
      name: 'one message',
      servers: SERVERS.length,
      manualTimers: ['election', 'heartbeat', 'view'],
      script: [
        { do: 'inject', from: SENDER, to: SELF, message },
        { do: 'wait', ms: DURATION_MS },
      ],
    },
    seed: 1,
    open: (init) => watch(host.openNode(0, init)),
    protocol: nodeFactoryOf(part).view,
    checkers: [],
  });
  return emittedIn(trace.events);
};

const explorer: Environment = async (host, { message }, watch) => {
  const { transitions } = await explore({
    model: {
      name: 'one message',
      servers: SERVERS.length,
      network: 'immediate',
      may: [{ do: 'inject', from: SENDER, to: SELF, message, times: 1 }],
      anyTimerBut: ['election', 'heartbeat', 'view'],
      statesMax: 200,
    },
    checkers: [],
    open: (init) => watch(host.openNode(0, init)),
  });
  return emittedIn(transitions.flatMap(({ events }) => events));
};

function emittedIn(events: readonly TraceEvent[]): Emitted {
  const effects = events.flatMap((event) =>
    event.kind === 'leave' && event.node === SELF ? [unwrap(event.departure)] : [],
  );
  return { effects, replies: repliesIn(effects) };
}

/** Returns an effect as the code emitted it, without the wrapper that a whole node adds. */
function unwrap(effect: EmittedEffect): EmittedEffect {
  if (effect.kind === 'send' && isWrappedMessage(effect.message))
    return { ...effect, message: effect.message.$message };
  return effect.kind === 'apply' && isWrappedEntry(effect.entry) ? { ...effect, entry: effect.entry.$entry } : effect;
}

function repliesIn(effects: readonly EmittedEffect[]): readonly unknown[] {
  return effects.flatMap((one) => (one.kind === 'reply' || one.kind === 'answer' ? [one.reply] : []));
}

export const environments = { table, simulation, explorer } as const;
export type EnvironmentName = keyof typeof environments;

/** Delivers the subject's message to a node whose module is the reference, with `functions` in place of its own. */
export async function observe(
  environment: EnvironmentName,
  subject: Subject,
  functions: LoadedModule,
): Promise<Observed> {
  const { part, overrides, wholeNodeOf } = subject;
  const task = taskOf(part);
  const module = {
    ...(await references[task]?.()),
    idle: () => undefined,
    ...overrides,
    ...(wholeNodeOf?.(functions) ?? functions),
  };
  const submission = (): Promise<LoadedModule> => Promise.resolve(module);
  const host = new RealmCodeHost({ task, part, exports: [], submissionFile: 'none', submission, references });
  await host.load(0);
  const caveats = new Set<string>();
  const faults = new Set<string>();
  const watch: Watch = async (opening) => {
    const node = await opening;
    return {
      born: node.born,
      durable: node.durable,
      close: () => node.close(),
      step: async (input) => {
        const output = await node.step(input);
        if (output.caveat) caveats.add(output.caveat.text);
        if (output.fault) faults.add(output.fault.summary);
        return output;
      },
    };
  };
  const emitted = await environments[environment](host, subject, watch);
  return { ...emitted, caveats: [...caveats], faults: [...faults] };
}
