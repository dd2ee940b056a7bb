import type { HostedNode, NodeInit } from '../cluster/hosted-node.ts';
import type { Trial } from '../cluster/trial-data.ts';
import type { CodeHost, Instance, LoadFault, PureCall, PureOutcome } from '../cluster/code-host.ts';

/** Runs the functions in `own` from the submission and all others from the reference. `host` must support trials. */
export class StandInCodeHost implements CodeHost {
  readonly width: number;
  readonly swappable: readonly string[] = [];
  /** The task's functions that have been called. */
  readonly called = new Set<string>();
  readonly #host: CodeHost;
  readonly #trial: Trial;

  constructor(host: CodeHost, own: readonly string[]) {
    this.width = host.width;
    this.#host = host;
    this.#trial = { own };
  }

  /** A trial host has only instance 0. */
  load(_instance: Instance): Promise<LoadFault | undefined> {
    return this.#host.load(0);
  }

  async openNode(_instance: Instance, init: NodeInit): Promise<HostedNode> {
    return this.#recordNode(await this.#host.openNode(0, { trial: this.#trial, ...init }));
  }

  async openBench(_instance: Instance, init: NodeInit): Promise<HostedNode> {
    return this.#recordNode(await this.#host.openBench(0, { trial: this.#trial, ...init }));
  }

  async callPure(_instance: Instance, call: PureCall): Promise<PureOutcome> {
    return this.#record(await this.#host.callPure(0, { trial: this.#trial, ...call }));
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
