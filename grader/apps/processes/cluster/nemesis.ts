import { platform } from '../../../base/system/platform.ts';
import {
  generateFaults,
  type FaultAction,
  type TimedFault,
  type FaultKind,
} from '../../../harness/fault-injection/fault-schedule.ts';
import { randomFor } from '../../../harness/kernel/random.ts';
import type { ServerGroup } from './server-group.ts';

export interface NemesisOptions {
  readonly plan: readonly TimedFault[];
  readonly group: ServerGroup;
  /** Returns the presumed leader, for faults that target `leader`. */
  readonly leader: () => string;
  readonly onFault: (text: string) => void;
}

/** Injects the planned faults into real node processes on schedule. The name comes from Jepsen. */
export class Nemesis {
  readonly #options: NemesisOptions;
  readonly #timers: NodeJS.Timeout[];
  /** A description of the current partition, or null if there is none. */
  #partition: string | null = null;
  /** Restarts in progress. */
  readonly #starting = new Set<Promise<void>>();
  faultCount = 0;

  constructor(options: NemesisOptions) {
    this.#options = options;
    this.#timers = options.plan.map(({ atMs, action }) => setTimeout(() => this.#inject(action), atMs));
  }

  /** Descriptions of the active faults. */
  get activeFaults(): readonly string[] {
    const { down, paused } = this.#options.group;
    return [
      ...(this.#partition === null ? [] : [this.#partition]),
      ...down.map((id) => `${id} down`),
      ...paused.map((id) => `${id} stopped`),
    ];
  }

  /** Stops injecting faults, restores all links, and waits until every node is running and initialized. */
  async heal(): Promise<void> {
    const { group } = this.#options;
    this.stop();
    this.#cut([], null);
    for (const id of group.paused) group.resume(id);
    for (const id of group.down) this.#start(id);
    await Promise.all(this.#starting);
  }

  stop(): void {
    for (const timer of this.#timers) clearTimeout(timer);
  }

  #inject(action: FaultAction): void {
    const { group, leader, onFault } = this.#options;
    const target = 'node' in action ? this.#resolveTarget(action.node, leader) : '';
    // Skip an action with no eligible target, such as killing a node that is already down.
    if (target === undefined) return;
    onFault(describeFault('node' in action ? { ...action, node: target } : action));
    switch (action.do) {
      case 'crash':
        this.faultCount++;
        return void group.kill(target);
      case 'restart':
        return this.#start(target);
      case 'pause':
        this.faultCount++;
        return group.pause(target);
      case 'resume':
        return group.resume(target);
      case 'cut':
        this.faultCount++;
        return this.#cut(action.links, `${action.links.length} links cut`);
      case 'isolate': {
        this.faultCount++;
        const others = group.ids.filter((id) => id !== target);
        const outgoing = others.map((other) => [target, other] as const);
        const incoming = others.map((other) => [other, target] as const);
        return this.#cut(
          { both: [...outgoing, ...incoming], in: incoming, out: outgoing }[action.way],
          `${target} cut off${{ both: '', in: ' (in)', out: ' (out)' }[action.way]}`,
        );
      }
      case 'heal':
        return this.#cut([], null);
      case 'timeout':
      case 'slow-disk':
      case 'slow-machine':
        throw new Error(`The fault ${action.do} is not supported for real processes.`);
    }
  }

  #resolveTarget(target: string, leader: () => string): string | undefined {
    const { down, paused } = this.#options.group;
    if (target === 'crashed') return down[0];
    if (target === 'paused') return paused[0];
    const id = target === 'leader' ? leader() : target;
    return down.includes(id) || paused.includes(id) ? undefined : id;
  }

  #cut(links: readonly (readonly [string, string])[], description: string | null): void {
    this.#partition = description;
    this.#options.group.cut(links);
  }

  #start(id: string): void {
    const starting = this.#options.group.start(id).finally(() => this.#starting.delete(starting));
    this.#starting.add(starting);
  }
}

/** The average interval between faults, long enough to allow progress. */
const EPISODE_MS = 2500;
/** The initial fault-free period, in which servers start and elect a leader. */
const QUIET_MS = 1000;

/** Kinds are repeated in these lists to make them more likely. */
const networkFaultKinds: readonly FaultKind[] = ['split', 'split', 'isolate', 'isolate', 'one-way', 'flapping'];
const processFaultKinds: readonly FaultKind[] = ['crash', 'crash', 'crash', 'pause'];

/** Generates a run's faults deterministically from its seed. All are healed by the end. */
export function planFaults(seed: number, servers: readonly string[], forMs: number): readonly TimedFault[] {
  if (forMs <= QUIET_MS) return [];
  const networkKinds = servers.length > 2 ? [...networkFaultKinds, 'bridge' as const] : networkFaultKinds;
  const kinds = servers.length > 1 ? [...processFaultKinds, ...networkKinds] : processFaultKinds;
  const episodes = Math.max(1, Math.round(forMs / EPISODE_MS));
  const plan = generateFaults({ kinds, episodes }, servers, QUIET_MS, forMs, randomFor(seed, 'faults'));
  // Remove pauses afterwards, so that a seed's other faults are the same on every system.
  return platform.hasProcessGroups
    ? plan
    : plan.filter(({ action }) => action.do !== 'pause' && action.do !== 'resume');
}

export function describeFault(action: FaultAction): string {
  switch (action.do) {
    case 'crash':
      return `${describeTarget(action.node)} is killed`;
    case 'restart':
      return `${describeTarget(action.node)} restarts`;
    case 'pause':
      return `${describeTarget(action.node)} is paused`;
    case 'resume':
      return `${describeTarget(action.node)} resumes`;
    case 'cut':
      return `cut: ${action.links.map(([from, to]) => `${from}→${to}`).join(' ')}`;
    case 'isolate':
      return `${describeTarget(action.node)} is cut off${{ both: '', in: ' (incoming messages)', out: ' (outgoing messages)' }[action.way]}`;
    case 'heal':
      return 'all links are up';
    case 'timeout':
      return `${describeTarget(action.node)} times out`;
    case 'slow-disk':
    case 'slow-machine':
      return `${describeTarget(action.node)} is slow`;
  }
}

function describeTarget(target: string): string {
  return target === 'leader' ? 'the presumed leader' : target;
}
