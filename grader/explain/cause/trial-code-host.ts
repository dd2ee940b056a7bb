import { extraCostOf } from '../../harness/cluster/code-error.ts';
import {
  isSleep,
  type NodeInit,
  type HostedNode,
  type StepInput,
  type StepOutput,
} from '../../harness/cluster/hosted-node.ts';
import { extraCostOfState } from '../../harness/cluster/state-cost.ts';
import type { CallAction, RecordedCall, Trial } from '../../harness/cluster/trial-data.ts';
import type { NodeEvent, NodeId } from '../../harness/node/node.ts';
import type { CodeHost, Instance, LoadFault, PureCall, PureOutcome } from '../../harness/cluster/code-host.ts';

/**
 * A call of a submitted function. `incarnation` identifies the node incarnation, or the top-level pure call, in which
 * it occurred. `callIndex` counts from 0 within it.
 */
export interface TrialCall extends RecordedCall {
  readonly incarnation: string;
  readonly callIndex: number;
  /** The event that the node was handling, and its 1-based position among the node's steps. */
  readonly during?: { readonly node: NodeId; readonly event: NodeEvent; readonly stepNumber: number };
  /** In a table row, the 1-based position of the row's call during which it began. */
  readonly rowCall?: number;
  /** The timers that the node set during that event, except those that implement waits. */
  readonly timers?: readonly string[];
}

/** Whether two trials' records are of the same call. */
export function isSameCall(a: TrialCall, b: TrialCall): boolean {
  return a.incarnation === b.incarnation && a.callIndex === b.callIndex;
}

export type ExtraHandlerCall = Pick<TrialCall, 'function' | 'during'>;

/**
 * Specifies a trial: a rerun that locates a bug by altering selected calls. If `own` is given, the reference solution
 * replaces every function that it doesn't list.
 */
export interface TrialPlan extends Pick<Trial, 'own'> {
  /** A single call that the reference handles regardless of `own`. */
  readonly call?: TrialCall;
  /** A call whose actions are recorded. */
  readonly watched?: TrialCall;
  /** A function, or a single call, for which `persist()` resolves immediately. */
  readonly skipWaitFor?: string | TrialCall;
}

/** Wraps the host that executes the submission, to apply a `TrialPlan` and record the calls in order. */
export class TrialCodeHost implements CodeHost {
  /** The preferred number of concurrent steps. */
  readonly width: number;
  /** The tasks whose modules can be replaced with their reference solutions. */
  readonly swappable: readonly string[];
  readonly calls: TrialCall[] = [];
  /** Calls of functions that the reference doesn't have. */
  readonly extraHandlerCalls: ExtraHandlerCall[] = [];
  /** The watched call's actions, in order. */
  readonly actions: CallAction[] = [];
  readonly #host: CodeHost;
  readonly #plan: TrialPlan;
  /** Charges work to the budget, and may throw to abort the trial. */
  readonly #spend: (work: number) => void;
  readonly #callCounts = new Map<string, number>();
  readonly #stepCounts = new Map<NodeId, number>();
  #pureCalls = 0;
  #rowCalls = 0;

  constructor(host: CodeHost, plan: TrialPlan, spend: (work: number) => void) {
    this.width = host.width;
    this.swappable = host.swappable;
    this.#host = host;
    this.#plan = plan;
    this.#spend = spend;
  }

  /** Trials always use copy 0 of the submission's module. The other copies only serve to detect module-level state. */
  load(_instance: Instance): Promise<LoadFault | undefined> {
    return this.#host.load(0);
  }

  openNode(_instance: Instance, init: NodeInit, swapped?: readonly string[]): HostedNode | Promise<HostedNode> {
    return this.#open(init, (trialInit) => this.#host.openNode(0, trialInit, swapped));
  }

  /** Creates the single-node fixture of a table-driven test. */
  openBench(_instance: Instance, init: NodeInit): HostedNode | Promise<HostedNode> {
    return this.#open(init, (trialInit) => this.#host.openBench(0, trialInit));
  }

  callPure(_instance: Instance, call: PureCall): PureOutcome | Promise<PureOutcome> {
    const incarnation = `call ${this.#pureCalls++}`;
    this.#rowCalls++;
    const withRecording = (outcome: PureOutcome): PureOutcome => {
      this.#spend(1 + extraCostOf(outcome.fault));
      for (const reported of outcome.calls ?? []) this.#recordCall(incarnation, reported);
      return outcome;
    };
    const outcome = this.#host.callPure(0, { ...call, trial: this.#trialFor(incarnation) });
    return outcome instanceof Promise ? outcome.then(withRecording) : withRecording(outcome);
  }

  #open(init: NodeInit, open: (init: NodeInit) => HostedNode | Promise<HostedNode>): HostedNode | Promise<HostedNode> {
    const incarnation = `${init.node} ${init.stack ?? ''} ${init.life}`;
    const withRecording = (node: HostedNode): HostedNode => ({
      born: node.born,
      durable: node.durable,
      ...(node.fault && { fault: node.fault }),
      step: async (input: StepInput): Promise<StepOutput> => {
        const stepNumber = (this.#stepCounts.get(init.node) ?? 0) + 1;
        this.#stepCounts.set(init.node, stepNumber);
        if (input.event.kind === 'client') this.#rowCalls++;
        const output = await node.step(input);
        this.#spend((1 + output.effects.length) * (1 + extraCostOfState(output.after)) + extraCostOf(output.fault));
        this.actions.push(...(output.doings ?? []));
        const timers = output.effects.flatMap((one) => (one.kind === 'timer' && !isSleep(one.name) ? one.name : []));
        for (const reported of output.calls ?? [])
          this.#recordCall(incarnation, { ...reported, timers }, { node: init.node, event: input.event, stepNumber });
        return output;
      },
      close: () => node.close(),
    });
    const opened = open({ ...init, trial: this.#trialFor(incarnation) });
    return opened instanceof Promise ? opened.then(withRecording) : withRecording(opened);
  }

  #trialFor(incarnation: string): Trial {
    const { own, call, watched, skipWaitFor } = this.#plan;
    const skipWait =
      typeof skipWaitFor === 'string'
        ? { hurried: skipWaitFor }
        : skipWaitFor?.incarnation === incarnation && { hurried: skipWaitFor.callIndex };
    return {
      ...skipWait,
      ...(own && { own }),
      ...(call?.incarnation === incarnation && { call: call.callIndex }),
      ...(watched?.incarnation === incarnation && { watched: watched.callIndex }),
    };
  }

  #recordCall(
    incarnation: string,
    reported: RecordedCall & Pick<TrialCall, 'timers'>,
    during?: TrialCall['during'],
  ): void {
    if (reported.isOwn) {
      this.extraHandlerCalls.push({ function: reported.function, ...(during && { during }) });
      return;
    }
    const callIndex = this.#callCounts.get(incarnation) ?? 0;
    this.#callCounts.set(incarnation, callIndex + 1);
    this.calls.push({ ...reported, incarnation, callIndex, rowCall: this.#rowCalls, ...(during && { during }) });
  }
}
