import { runScenario } from '../../harness/cluster/simulation.ts';
import { raftView } from '../../protocols/raft/view.ts';
import type { ProtocolView, Scenario } from '../../harness/cluster/scenario.ts';
import { raftCheckers } from '../../protocols/raft/checkers/index.ts';
import { EventQueue } from '../../harness/kernel/queue.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { calmNetwork, Network, type Envelope } from '../../harness/network/network.ts';
import type { Message } from '../../harness/node/node.ts';
import { raftNode } from '../../testing/harness/reference-parts.ts';
import { openWith, smallCluster } from '../../testing/harness/small-cluster.ts';

/*
 * Measures the simulator's message throughput relative to a bare heap that moves the same messages. Both run in one
 * process; only the ratio carries over to other machines.
 *
 *   npm run proof -- speed kernel
 */

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const MESSAGES = 200_000;
/** Number of messages in flight at any time. */
const IN_FLIGHT = 200;
const ROUNDS = 7;

interface Packet extends Envelope {
  /** The recipient's index in `SERVERS`. */
  readonly recipient: number;
}

function packetTo(recipient: number): Packet {
  return {
    from: SERVERS[(recipient + SERVERS.length - 1) % SERVERS.length] as string,
    to: SERVERS[recipient] as string,
    label: 'Pass',
    recipient,
  };
}

interface BareItem {
  readonly time: number;
  readonly order: number;
  readonly packet: Packet;
}

/** The baseline: an unoptimized binary heap of objects, ordered by (time, order). */
class BareHeap {
  #items: BareItem[] = [];
  #pushed = 0;

  push(time: number, packet: Packet): void {
    const items = this.#items;
    const item = { time, order: this.#pushed++, packet };
    let hole = items.length;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = items[parent] as BareItem;
      if (above.time <= time) break;
      items[hole] = above;
      hole = parent;
    }
    items[hole] = item;
  }

  pop(): BareItem | undefined {
    const items = this.#items;
    const top = items[0];
    const item = items.pop();
    if (item === undefined || items.length === 0) return top;
    let hole = 0;
    for (;;) {
      let child = 2 * hole + 1;
      if (child >= items.length) break;
      if (child + 1 < items.length && isBefore(items[child + 1] as BareItem, items[child] as BareItem)) child++;
      if (!isBefore(items[child] as BareItem, item)) break;
      items[hole] = items[child] as BareItem;
      hole = child;
    }
    items[hole] = item;
    return top;
  }
}

function isBefore(a: BareItem, b: BareItem): boolean {
  return a.time < b.time || (a.time === b.time && a.order < b.order);
}

/** Passes messages around a ring: each delivery sends one message to the next server. */
function bareLoop(): void {
  const heap = new BareHeap();
  const random = randomFor(1, 'network');
  for (let i = 0; i < IN_FLIGHT; i++) heap.push(random.between(1, 10), packetTo(i % SERVERS.length));
  for (let handled = 0; handled < MESSAGES; handled++) {
    const item = heap.pop();
    if (item === undefined) return;
    heap.push(item.time + random.between(1, 10), packetTo((item.packet.recipient + 1) % SERVERS.length));
  }
}

/** Runs the ring on the kernel's event queue and simulated network. */
function kernelLoop(): void {
  const queue = new EventQueue<Packet>();
  const network = new Network<Packet>(calmNetwork, randomFor(1, 'network'));
  let now = 0;
  const send = (packet: Packet): void => {
    const fate = network.decideDelivery(packet);
    if (fate.kind === 'delays') for (const delayMs of fate.delaysMs) queue.push(now + delayMs, packet);
  };
  for (let i = 0; i < IN_FLIGHT; i++) send(packetTo(i % SERVERS.length));
  for (let handled = 0; handled < MESSAGES; handled++) {
    now = queue.nextTime;
    const packet = queue.pop();
    if (packet === undefined) return;
    send(packetTo((packet.recipient + 1) % SERVERS.length));
  }
}

/**
 * Runs the ring on a full cluster, including copying and effects. Trace events are always created, and optionally
 * stored.
 */
async function clusterLoop(storesTrace: boolean): Promise<void> {
  const pass: Message = { type: 'Pass' };
  const { cluster } = smallCluster(
    (_state, event, ctx) => {
      if (event.kind === 'message' || event.kind === 'start') {
        const next = SERVERS[(SERVERS.indexOf(ctx.id) + 1) % SERVERS.length] as string;
        const copies = event.kind === 'start' ? IN_FLIGHT / SERVERS.length : 1;
        for (let i = 0; i < copies; i++) ctx.send(next, event.kind === 'message' ? event.message : pass);
      }
    },
    {
      servers: SERVERS,
      network: calmNetwork,
      ceilings: { events: MESSAGES, queue: 20_000 },
      ...(!storesTrace && { onEvent: () => false }),
    },
  );
  await cluster.run(1e9);
}

const raftScenario: Scenario = {
  name: 'five servers, ten virtual seconds',
  servers: 5,
  network: { loss: 0.02, duplication: 0.02 },
  faults: { kinds: ['crash', 'split', 'isolate'], episodes: 8, forMs: 10_000 },
  workload: { everyMs: 50, command: (count) => ({ command: { op: 'put', key: `k${count % 20}`, value: count } }) },
};

/** Runs reference Raft nodes, with or without checkers. Returns the number of events handled. */
async function raftLoop(hasCheckers: boolean): Promise<number> {
  const program = raftNode();
  let handled = 0;
  for (let seed = 1; seed <= 4; seed++) {
    const run = await runScenario({
      scenario: raftScenario,
      seed,
      open: openWith(program),
      protocol: raftView as unknown as ProtocolView,
      checkers: hasCheckers ? Object.values(raftCheckers) : [],
    });
    if (run.broken !== undefined || run.error !== undefined) throw new Error(`The reference fails at seed ${seed}.`);
    handled += run.handled;
  }
  return handled;
}

interface Loop {
  readonly name: string;
  /** Runs the loop once and returns the number of events handled. */
  readonly run: () => number | Promise<number>;
}

const loops: readonly Loop[] = [
  { name: 'bare heap loop', run: () => (bareLoop(), MESSAGES) },
  { name: "kernel's queue and network", run: () => (kernelLoop(), MESSAGES) },
  { name: 'cluster, trace discarded', run: async () => (await clusterLoop(false), MESSAGES) },
  { name: 'cluster, trace recorded', run: async () => (await clusterLoop(true), MESSAGES) },
  { name: 'Raft nodes, no checkers', run: () => raftLoop(false) },
  { name: 'Raft nodes, all checkers', run: () => raftLoop(true) },
];

/** Runs the loops in several interleaved rounds and reports each one's best CPU time, since noise only slows a run. */
async function main(): Promise<void> {
  const best = new Map<string, number>();
  for (let round = 0; round < ROUNDS; round++) {
    for (const { name, run } of loops) {
      const before = process.cpuUsage();
      const events = await run();
      const { user, system } = process.cpuUsage(before);
      const perSecond = (events * 1e6) / (user + system);
      best.set(name, Math.max(best.get(name) ?? 0, perSecond));
    }
  }
  const bare = best.get('bare heap loop') ?? NaN;
  for (const [name, perSecond] of best) {
    console.log(
      `${name.padEnd(28)} ${Math.round(perSecond).toLocaleString('en').padStart(12)} events per CPU second   ratio ${(perSecond / bare).toFixed(3)}`,
    );
  }
}

await main();
