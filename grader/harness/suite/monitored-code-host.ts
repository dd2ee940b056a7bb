import type { Caveat, NodeInit, HostedNode, StepInput } from '../cluster/hosted-node.ts';
import { isRecord } from '../kernel/plain.ts';
import type { NodeEvent } from '../node/node.ts';
import type { CodeHost, Instance, LoadFault, PureCall, PureOutcome } from '../cluster/code-host.ts';

/** The maximum number of lines of a submission's output that are reported. */
export const OUTPUT_LINES = 20;

/**
 * A test's prints are formatted until they reach this many characters. Formatting all of them would take minutes for
 * code that prints its state in every step.
 */
const TEST_OUTPUT_BUDGET = 100_000;
/** The same for a run that will be shown to the learner. */
const SHOWN_OUTPUT_BUDGET = 2_000_000;

/**
 * An unfinished call into the submission. `during` names the table-test row or scenario; `about` is the function name
 * or the event.
 */
interface PendingCall {
  readonly instance: Instance;
  readonly during: string;
  readonly about: string | { readonly node: string; readonly event: NodeEvent };
}

interface HasOutput {
  readonly output: readonly string[];
  readonly caveat?: Caveat;
}

/**
 * Wraps the host that executes the submission, to track pending calls (for hang reports), capture output, and send a
 * heartbeat whenever a call returns.
 */
export class MonitoredCodeHost implements CodeHost {
  /** The preferred number of concurrent steps. */
  readonly width: number;
  /** The tasks whose modules can be replaced with their reference solutions. */
  readonly swappable: readonly string[];
  /** The name of the current row, scenario or model. Later calls are attributed to it. */
  during = '';
  /** The first `OUTPUT_LINES` lines printed in the current test. */
  printed: readonly string[] = [];
  /** The first thing that the submission did in the current test and that the task doesn't support. */
  caveat: Caveat | undefined;
  /** The number of calls so far, for budgets. */
  calls = 0;
  readonly #host: CodeHost;
  readonly #onCallReturned: () => void;
  /** Oldest first, which is the order in which the host executes them. */
  #pending: PendingCall[] = [];
  #outputBudget = TEST_OUTPUT_BUDGET;
  #inheritedBudget = 0;

  constructor(host: CodeHost, onCallReturned: () => void) {
    this.width = host.width;
    this.swappable = host.swappable;
    this.#host = host;
    this.#onCallReturned = onCallReturned;
  }

  /** Resets the monitor for a new test. `isShown` is whether the learner will see all of its runs. */
  begin(isShown = false): void {
    this.#outputBudget = isShown ? SHOWN_OUTPUT_BUDGET : TEST_OUTPUT_BUDGET;
    this.during = '';
    this.printed = [];
    this.caveat = undefined;
    this.#pending = [];
  }

  /** Whether the code has printed anything, or has done something that the task doesn't support. */
  get hasRemarks(): boolean {
    return this.printed.length > 0 || this.caveat !== undefined;
  }

  /** Whether the output budget is used up, so that prints are dropped. */
  get isMuted(): boolean {
    return this.#outputBudget <= 0;
  }

  /** Runs something that will be shown to the learner, with an output budget of its own. */
  async withOutput<T>(run: () => Promise<T>): Promise<T> {
    const saved = this.#outputBudget;
    this.#outputBudget = SHOWN_OUTPUT_BUDGET;
    try {
      return await run();
    } finally {
      this.#outputBudget = saved;
    }
  }

  /** Returns a monitor for a concurrent run, which keeps its output apart until `join`. */
  fork(during: string): MonitoredCodeHost {
    const fork = new MonitoredCodeHost(this.#host, this.#onCallReturned);
    fork.during = during;
    fork.#pending = this.#pending;
    fork.#outputBudget = fork.#inheritedBudget = this.#outputBudget;
    return fork;
  }

  join(fork: MonitoredCodeHost): void {
    this.printed = [...this.printed, ...fork.printed].slice(0, OUTPUT_LINES);
    this.caveat ??= fork.caveat;
    this.calls += fork.calls;
    this.#outputBudget -= fork.#inheritedBudget - fork.#outputBudget;
  }

  /** Describes the oldest pending call, if any, such as `S2 was handling AppendEntries of S1, in “two leaders”`. */
  describePendingCall(): string | undefined {
    const [pending] = this.#pending;
    if (!pending) return undefined;
    const { about, during } = pending;
    const activity =
      typeof about === 'string' ? `${about} was running` : `${about.node} was handling ${describeEvent(about.event)}`;
    return during === '' ? activity : `${activity}, in “${during}”`;
  }

  load(instance: Instance): Promise<LoadFault | undefined> {
    return this.#host.load(instance);
  }

  openNode(instance: Instance, init: NodeInit, swapped?: readonly string[]): HostedNode | Promise<HostedNode> {
    return this.#monitorNode(instance, init, this.#host.openNode(instance, init, swapped));
  }

  /** Creates the single-node fixture of a table-driven test. */
  openBench(instance: Instance, init: NodeInit): HostedNode | Promise<HostedNode> {
    return this.#monitorNode(instance, init, this.#host.openBench(instance, init));
  }

  callPure(instance: Instance, call: PureCall): PureOutcome | Promise<PureOutcome> {
    const pending = this.#beginCall(instance, call.call);
    return this.#trackResult(pending, this.#host.callPure(instance, this.#withMuting(call)));
  }

  #monitorNode(
    instance: Instance,
    { node }: NodeInit,
    hosted: HostedNode | Promise<HostedNode>,
  ): HostedNode | Promise<HostedNode> {
    const { during } = this;
    const monitor = (inner: HostedNode): HostedNode => ({
      born: inner.born,
      durable: inner.durable,
      isRemote: inner.isRemote === true,
      ...(inner.fault && { fault: inner.fault }),
      step: (input: StepInput) => {
        const pending = this.#beginCall(instance, { node, event: input.event }, during);
        return this.#trackResult(pending, inner.step(this.#withMuting(input)));
      },
      close: () => inner.close(),
    });
    return hosted instanceof Promise ? hosted.then(monitor) : monitor(hosted);
  }

  #withMuting<Input extends object>(input: Input): Input {
    return this.isMuted ? { isMuted: true, ...input } : input;
  }

  #beginCall(instance: Instance, about: PendingCall['about'], during = this.during): PendingCall {
    const pending = { instance, during, about };
    this.calls++;
    this.#pending.push(pending);
    return pending;
  }

  #trackResult<Result extends HasOutput>(
    pending: PendingCall,
    result: Result | Promise<Result>,
  ): Result | Promise<Result> {
    if (result instanceof Promise) return result.then((one) => this.#endCall(pending, one));
    return this.#endCall(pending, result);
  }

  #endCall<Result extends HasOutput>(pending: PendingCall, result: Result): Result {
    // Hot path: most calls return before the next one starts, and `splice` is slow.
    if (this.#pending.at(-1) === pending) this.#pending.pop();
    else this.#pending.splice(this.#pending.indexOf(pending), 1);
    for (const line of result.output) this.#outputBudget -= line.length + 1;
    // Capture only the primary copy of the submission (instance 0), since the others repeat its work.
    if (result.output.length > 0 && pending.instance === 0 && this.printed.length < OUTPUT_LINES)
      this.printed = [...this.printed, ...result.output].slice(0, OUTPUT_LINES);
    this.caveat ??= result.caveat;
    this.#onCallReturned();
    return result;
  }
}

function describeEvent(event: NodeEvent): string {
  switch (event.kind) {
    case 'message':
      return `${event.message.type} from ${event.from}`;
    case 'reply':
      return `the reply from ${event.from} to ${event.request.type}`;
    case 'timer':
      return `its timer “${event.name}”`;
    case 'client':
      // On a fixture, the client event names the function being called.
      return isRecord(event.message) && typeof event.message['call'] === 'string'
        ? event.message['call']
        : "a client's request";
    case 'start':
      return 'its start';
    case 'durable':
      return 'the end of a write';
  }
}
