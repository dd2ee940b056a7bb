import type { HostedNode, NodeInit } from '../cluster/hosted-node.ts';
import type { Trial } from '../cluster/trial-data.ts';
import type { CodeHost, Instance, LoadFault, PureCall, PureOutcome } from '../cluster/code-host.ts';

/**
 * Runs the functions in `own` from the submission and all others from the reference. Without `own`, it only records
 * the calls. `host` must support trials.
 */
export class StandInCodeHost implements CodeHost {
  readonly width: number;
  readonly swappable: readonly string[] = [];
  /** The task's functions that have been called, in order of first call. */
  readonly called = new Set<string>();
  readonly #host: CodeHost;
  readonly #own: readonly string[] | undefined;

  constructor(host: CodeHost, own: readonly string[] | undefined) {
    this.width = host.width;
    this.#host = host;
    this.#own = own;
  }

  /** A trial host has only instance 0. */
  load(_instance: Instance): Promise<LoadFault | undefined> {
    return this.#host.load(0);
  }

  async openNode(_instance: Instance, init: NodeInit): Promise<HostedNode> {
    return this.#recordNode(await this.#host.openNode(0, { ...init, trial: this.#withStandIns(init.trial) }));
  }

  async openBench(_instance: Instance, init: NodeInit): Promise<HostedNode> {
    return this.#recordNode(await this.#host.openBench(0, { ...init, trial: this.#withStandIns(init.trial) }));
  }

  async callPure(_instance: Instance, call: PureCall): Promise<PureOutcome> {
    return this.#record(await this.#host.callPure(0, { ...call, trial: this.#withStandIns(call.trial) }));
  }

  /** A caller's trial may hand more functions to the reference, but can't take a stand-in back. */
  #withStandIns(trial: Trial = {}): Trial {
    const own = this.#own?.filter((name) => trial.own?.includes(name) ?? true);
    return { ...trial, ...(own && { own }) };
  }

  #recordNode(node: HostedNode): HostedNode {
    return {
      born: node.born,
      durable: node.durable,
      ...(node.fault && { fault: node.fault }),
      step: async (input) => this.#record(await node.step(input)),
      close: () => node.close(),
    };
  }

  #record<Output extends Pick<PureOutcome, 'calls'>>(output: Output): Output {
    for (const call of output.calls ?? []) this.called.add(call.function);
    return output;
  }
}
