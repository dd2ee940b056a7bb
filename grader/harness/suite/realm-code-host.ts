import { valueAt } from '../cluster/script-step.ts';
import { wrapByzantine } from '../adversary/byzantine-wrapper.ts';
import { trackAsyncCalls, requireSynchronous, takeCaveat } from '../cluster/caveats.ts';
import { beginStep } from '../cluster/calls.ts';
import { setOutputSource, takeOutput } from '../cluster/console/output.ts';
import { faultOf, loadFaultOf } from '../cluster/code-error.ts';
import { inAsyncNodeCode, inNodeCode, installGuard, throwSearchLimit, takeGuardViolation } from '../cluster/guard.ts';
import type { NodeInit, HostedNode } from '../cluster/hosted-node.ts';
import { openLive } from '../cluster/live-node.ts';
import { resetStepLimits } from '../cluster/step-limits.ts';
import { setActiveTrialCalls, TrialCalls, trialModule } from '../cluster/trial.ts';
import { frozenCopy } from '../kernel/plain.ts';
import type { Behaviour } from '../node/behaviour.ts';
import type { NodeProgram } from '../node/node.ts';
import { learnerFilesOf, type SuiteBinding } from './binding.ts';
import { withCheckedCalls, withCheckedTimers } from './contract-checks.ts';
import { CHECK_OUTPUTS, withCheckedOutputs } from './contract/check-outputs.ts';
import type { Contract } from './contract/shapes.ts';
import { bindExport } from './fixture-program.ts';
import {
  swappableTasks,
  type CodeHost,
  type Instance,
  type LoadFault,
  type ArgumentSpec,
  type PureCall,
  type PureOutcome,
} from '../cluster/code-host.ts';
import { isComparableWithReference, nodeFactoryOf, taskOf } from '../protocol/registry.ts';
import type { LoadedModule, Parts } from '../protocol/node-factory.ts';
import { stepObserver } from '../cluster/step-observer.ts';

/**
 * Returns the tasks whose reference solutions are needed to build a node around `part` (one task's module). The part's
 * own task is included only if the node also uses the learner's earlier solutions, because each is then swapped for its
 * reference to locate a failure.
 */
export function referencesFor(part: string, learnerParts: readonly string[]): readonly string[] {
  return nodeFactoryOf(part)
    .partsWith(part)
    .filter((name) => name !== part || learnerParts.length > 0)
    .map(taskOf);
}

/** The code to load. `own` holds the learner's solutions to earlier tasks, if this task uses them. */
export interface Submission extends Pick<
  SuiteBinding,
  'task' | 'part' | 'exports' | 'submissionFile' | 'submission' | 'references' | 'own' | 'onLoaded'
> {
  /** Enables trials: reruns that locate a bug by delegating selected calls to the reference solution. */
  readonly isOnTrial?: boolean;
  /** For an instrumented submission: connects it to the recorder of its path. */
  readonly connectRecorder?: ((module: LoadedModule) => LoadedModule) | undefined;
}

interface Loaded {
  readonly module: LoadedModule;
  readonly parts: Parts;
  readonly fixture: NodeProgram<object>;
}

/** Executes the submission in the current JavaScript realm, which is fast and gives accurate stack traces. */
export class RealmCodeHost implements CodeHost {
  /** Steps run one at a time. */
  readonly width = 1;
  readonly #submission: Submission;
  /** Instances (separate copies of the module) are loaded lazily, inside the first test that needs them. */
  readonly #loading = new Map<Instance, Promise<LoadFault | undefined>>();
  readonly #loaded = new Map<Instance, Loaded>();
  /** Reference parts, loaded once. */
  readonly #references = new Map<string, Promise<LoadedModule>>();
  /** Assembled programs by instance and stack. `#swapped` caches those with parts replaced by their references. */
  readonly #nodes = new Map<string, NodeProgram<object>>();
  readonly #swapped = new Map<string, Promise<NodeProgram<object>>>();
  readonly #learnerFiles: readonly string[];
  /** Set while the submission's outputs are checked. */
  #contract: Contract | undefined;
  readonly swappable: readonly string[];

  constructor(submission: Submission) {
    const { task, own = {} } = submission;
    this.#submission = submission;
    this.#learnerFiles = learnerFilesOf(submission);
    this.swappable = swappableTasks(own, task);
  }

  load(instance: Instance): Promise<LoadFault | undefined> {
    return this.#loading.getOrInsertComputed(instance, () => this.#load(instance));
  }

  openNode(instance: Instance, init: NodeInit, swapped?: readonly string[]): HostedNode | Promise<HostedNode> {
    if (swapped === undefined) return this.#startNode(this.#node(instance, init.stack), init, instance);
    return this.#nodeWithReferences(instance, swapped, init.stack).then((node) =>
      this.#startNode(node, init, instance),
    );
  }

  /**
   * Starts a node. An adversary is wrapped by the protocol's own Byzantine wrapper (`shelled`), or else by the default
   * one with the protocol's forgery options (`shell`).
   */
  #startNode(node: NodeProgram<object>, init: NodeInit, instance: Instance): HostedNode {
    const { adversary, stack } = init;
    const factory = nodeFactoryOf(this.#submission.part);
    const makeByzantine = (behaviour: Behaviour): NodeProgram<object> =>
      factory.shelled?.(node, behaviour, this.#get(instance).parts, stack) ??
      wrapByzantine(node, behaviour, factory.shell ?? {});
    return openLive(adversary ? makeByzantine(adversary) : node, init, this.#learnerFiles);
  }

  /** Creates the single-node fixture of a table-driven test. */
  openBench(instance: Instance, init: NodeInit): HostedNode {
    return openLive(this.#get(instance).fixture, init, this.#learnerFiles);
  }

  callPure(instance: Instance, { call, args, made, trial, hasLargeInput, isMuted }: PureCall): PureOutcome {
    if (call === CHECK_OUTPUTS) {
      this.#contract = args[0] as Contract | undefined;
      return { result: undefined, output: [] };
    }
    const { module } = this.#get(instance);
    const implementation = bindExport(module, call);
    beginStep();
    resetStepLimits([args, made], hasLargeInput);
    setOutputSource({ owner: {}, now: 0, isMuted: isMuted === true });
    stepObserver?.onPureCall?.();
    const calls = trial && new TrialCalls(trial);
    setActiveTrialCalls(calls);
    const outcome = this.#perform(() => {
      const builtArgs = buildArguments(args, made, (spec) => this.#buildArgument(spec, instance));
      return requireSynchronous(
        call,
        inNodeCode(() => implementation(...builtArgs)),
      );
    });
    stepObserver?.onStepEnd?.(outcome.output);
    const caveat = takeCaveat();
    return { ...outcome, ...(caveat && { caveat }), ...(calls && { calls: calls.take() }) };
  }

  #perform(call: () => unknown): PureOutcome {
    try {
      const result = call();
      const violation = takeGuardViolation();
      if (violation) throw violation;
      return { result: frozenCopy(result, undefined, 'the result'), output: takeOutput() };
    } catch (thrown) {
      // Clear the guard's recorded violation even if it was thrown, or the next call would be blamed for it.
      return { fault: faultOf(takeGuardViolation() ?? thrown, this.#learnerFiles), output: takeOutput() };
    }
  }

  #buildArgument(spec: ArgumentSpec, instance: Instance): unknown {
    if (spec.kind === 'lookup') return (index: number): unknown => spec.values[index];
    let steps = 0;
    return nodeFactoryOf(this.#submission.part).modelOf?.(spec.model, this.#node(instance), () => {
      if (++steps > spec.stepsMax) throwSearchLimit(spec.stepsMax);
      // A search is one long call, so each of its steps gets the limit of a call.
      resetStepLimits();
    });
  }

  #get(instance: Instance): Loaded {
    const loaded = this.#loaded.get(instance);
    if (!loaded) throw new Error(`Instance ${instance} of the code under test is not loaded.`);
    return loaded;
  }

  async #load(instance: Instance): Promise<LoadFault | undefined> {
    const { submission, exports, part, own = {}, task, isOnTrial, connectRecorder } = this.#submission;
    installGuard(this.#learnerFiles);
    resetStepLimits();
    setOutputSource({ owner: {}, now: 0, isMuted: false });
    let module: LoadedModule;
    const others: [string, LoadedModule][] = [];
    try {
      module = await inAsyncNodeCode(() => submission(instance));
      for (const [task, { load }] of Object.entries(own))
        others.push([task, await inAsyncNodeCode(() => load(instance))]);
    } catch (thrown) {
      return { ...loadFaultOf(takeGuardViolation() ?? thrown, this.#learnerFiles), output: takeOutput() };
    }
    const invalidExport = exports.find((name) => typeof valueAt(module, name) !== 'function');
    if (invalidExport !== undefined) return invalidExportFault(invalidExport, valueAt(module, invalidExport));

    const factory = nodeFactoryOf(part);
    const returnRules = factory.returnRules?.[part] ?? {};
    module = trackAsyncCalls(module, returnRules.declaredSynchronous ?? []);
    if (connectRecorder) module = connectRecorder(module);
    if (isOnTrial) module = trialModule(module, await this.#reference(task));
    module = withCheckedOutputs(withCheckedCalls(module, returnRules), exports, () => this.#contract);
    const parts = await this.#collectParts(module, new Map(others));
    // Fixtures use references for the other parts. A table-test row may start from any state, which only the part under
    // test must support.
    const fixtureParts = others.length > 0 ? await this.#collectParts(module, new Map()) : parts;
    const fixture = withCheckedTimers(factory.benchOf(module, fixtureParts), factory, fixtureParts);
    this.#loaded.set(instance, { module, parts, fixture });
    this.#submission.onLoaded?.();
    return undefined;
  }

  /**
   * Collects a node's parts: the module under test, the learner's earlier parts if given, and references for the rest.
   */
  async #collectParts(module: LoadedModule, learnerParts: ReadonlyMap<string, LoadedModule>): Promise<Parts> {
    const { part } = this.#submission;
    const entries = nodeFactoryOf(part)
      .partsWith(part)
      .map(async (name) => {
        const folder = taskOf(name);
        return [name, name === part ? module : (learnerParts.get(folder) ?? (await this.#reference(folder)))] as const;
      });
    return Object.fromEntries(await Promise.all(entries));
  }

  #reference(task: string): Promise<LoadedModule> {
    return this.#references.getOrInsertComputed(task, () => {
      const load = this.#submission.references[task];
      if (!load) throw new Error(`No reference solution for ${task}`);
      return load();
    });
  }

  #node(instance: Instance, stack?: string): NodeProgram<object> {
    const key = `${instance} ${stack ?? ''}`;
    const factory = nodeFactoryOf(this.#submission.part);
    const { parts } = this.#get(instance);
    return this.#nodes.getOrInsertComputed(key, () =>
      withCheckedTimers(factory.programOf(parts, stack), factory, parts),
    );
  }

  /** Returns the learner's node program with the parts of `tasks` replaced by their references. */
  #nodeWithReferences(instance: Instance, tasks: readonly string[], stack?: string): Promise<NodeProgram<object>> {
    return this.#swapped.getOrInsertComputed(`${instance} ${tasks.join()} ${stack ?? ''}`, async () => {
      const factory = nodeFactoryOf(this.#submission.part);
      const names = factory.partsWith(this.#submission.part);
      const parts = { ...this.#get(instance).parts };
      for (const task of tasks) parts[names.find((name) => taskOf(name) === task) ?? ''] = await this.#reference(task);
      return factory.programOf(parts, stack);
    });
  }
}

/** The instance reserved for trials, which patch its functions. */
const TRIAL_INSTANCE: Instance = 3;

/**
 * Creates a host in which the reference can handle selected calls of the submission. Returns undefined if the task has
 * no reference, or none that fits the submission's design.
 */
export function createTrialHost(submission: Submission): CodeHost | undefined {
  return submission.task in submission.references && isComparableWithReference(submission.part)
    ? new RealmCodeHost({ ...submission, submission: () => submission.submission(TRIAL_INSTANCE), isOnTrial: true })
    : undefined;
}

/**
 * Creates a host that runs references instead of the learner's code. Returns undefined if the task has no reference.
 */
export function createReferenceHost(submission: Submission): CodeHost | undefined {
  const { task, references, own = {} } = submission;
  const load = references[task];
  if (!load) return undefined;
  // Retain the learner's file paths, which are searched for in stack traces whichever code is running.
  const others = Object.entries(own).map(
    ([name, part]) => [name, { ...part, load: references[name] ?? part.load }] as const,
  );
  return new RealmCodeHost({ ...submission, submission: load, own: Object.fromEntries(others) });
}

function invalidExportFault(name: string, value: unknown): LoadFault {
  const missing = name.includes('.')
    ? `\`${name}\` is missing from the export \`${name.replace(/\..*$/, '')}\``
    : `\`${name}\` is not exported`;
  const summary =
    value === undefined ? missing : `\`${name}\` is exported as a ${typeof value}; the contract requires a function`;
  return { verdict: 'learner-error', summary, output: takeOutput() };
}

/** Freezes the arguments and fills in those that are built from specs. */
function buildArguments(
  args: readonly unknown[],
  specs: PureCall['made'],
  make: (spec: ArgumentSpec) => unknown,
): unknown[] {
  return args.map((arg, i) => {
    const argSpecs = specs.filter((one) => one.arg === i);
    const whole = argSpecs.find(({ field }) => field === undefined);
    if (whole) return make(whole.of);
    const frozen = frozenCopy(arg);
    const fields = argSpecs.map(({ field = '', of }) => [field, make(of)] as const);
    return fields.length === 0 ? frozen : Object.freeze({ ...(frozen as object), ...Object.fromEntries(fields) });
  });
}
