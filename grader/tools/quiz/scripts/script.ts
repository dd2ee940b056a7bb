import type { NodeId } from '../../../harness/node/node.ts';
import { formatList } from '../../../base/text/grammar.ts';
import type { LessonRun } from '../../lessons/lesson-run.ts';

/** Drives a run in large steps, such as a whole election, and describes each step from the states that it leads to. */
export abstract class Script<State = unknown> {
  readonly sentences: string[] = [];
  readonly run: LessonRun<State>;
  protected readonly servers: readonly NodeId[];
  readonly #crashed = new Set<NodeId>();

  constructor(run: LessonRun<unknown>, servers: readonly NodeId[]) {
    this.run = run as LessonRun<State>;
    this.servers = servers;
  }

  /** Says what the cluster has failed to do. Returns undefined once it has made progress. */
  abstract describeStall(): string | undefined;

  /** Replaces the checker's message, if that has details which the sentences don't introduce. */
  describeViolation?(): string;

  get runningServers(): readonly NodeId[] {
    return this.servers.filter((node) => !this.#crashed.has(node));
  }

  /** Crashes the nodes for good. */
  async crash(...nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) {
      await this.run.play({ do: 'crash', node });
      this.#crashed.add(node);
    }
    this.sentences.push(`${clause(nodes, 'crashes and stays', 'crash and stay')} down.`);
  }

  async reboot(node: NodeId): Promise<void> {
    await this.run.play({ do: 'crash', node });
    await this.run.play({ do: 'restart', node });
    this.sentences.push(`${node} crashes, and restarts with only what is on its disk.`);
  }

  /** Lets timers fire in order, and delivers every message between running nodes. Stops at the first progress. */
  async runWithoutFaults(timeouts: number): Promise<void> {
    await this.#deliverToRunningNodes();
    for (let count = 0; count < timeouts && this.describeStall() !== undefined; count++) {
      await this.run.fireNext();
      await this.submitWork?.();
      await this.#deliverToRunningNodes();
    }
  }

  /** Submits a request, if the protocol needs one to make progress. */
  protected submitWork?(): Promise<void>;

  async #deliverToRunningNodes(): Promise<void> {
    for (;;) {
      const envelopes = this.run.inFlight().filter(({ to }) => !this.#crashed.has(to));
      if (envelopes.length === 0) return;
      for (const envelope of envelopes) await this.run.deliver(envelope);
    }
  }
}

/** Joins nodes and the fitting form of a verb, as in `S1 and S2 accept`. */
export function clause(nodes: readonly NodeId[], singular: string, plural: string): string {
  return `${formatList(nodes) || 'nobody'} ${nodes.length > 1 ? plural : singular}`;
}
