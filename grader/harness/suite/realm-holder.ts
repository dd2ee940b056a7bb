import { valueAt } from '../cluster/condition.ts';
import { shelled } from '../adversary/shell.ts';
import { beginStep } from '../cluster/calls.ts';
import { faultOf, loadFaultOf } from '../cluster/fault.ts';
import { inAsyncNodeCode, inNodeCode, installGuard, refuseSearch, takeOffence, takeOutput } from '../cluster/guard.ts';
import type { Birth, HeldNode } from '../cluster/held-node.ts';
import { openLive } from '../cluster/live-node.ts';
import { takeInHand, TrialCalls, trialModule } from '../cluster/trial.ts';
import { frozenCopy } from '../kernel/plain.ts';
import type { Behaviour } from '../node/behaviour.ts';
import type { NodeProgram } from '../node/node.ts';
import { filesOf, type SuiteBinding } from './binding.ts';
import { boundIn } from './bench-program.ts';
import {
  swappableWith,
  type Holder,
  type Instance,
  type LoadFault,
  type Made,
  type PureCall,
  type PureOutcome,
} from './holder.ts';
import { kitOf, taskOf } from '../protocol/known.ts';
import type { LoadedModule, Parts } from '../protocol/kit.ts';

/**
 * Tasks whose reference is needed beside a part. Its own is not, but in a capstone, where references are put
 * in the place of the learner's parts (`own`) to see whose fault it is.
 */
export function referencesFor(part: string, own: readonly string[]): readonly string[] {
  return kitOf(part)
    .partsWith(part)
    .filter((name) => name !== part || own.length > 0)
    .map(taskOf);
}

interface Submission extends Pick<
  SuiteBinding,
  'task' | 'part' | 'exports' | 'submissionFile' | 'submission' | 'references' | 'own'
> {
  /** The task's own reference stands behind each function, for trials. */
  readonly isOnTrial?: boolean;
}

interface Loaded {
  readonly module: LoadedModule;
  readonly parts: Parts;
  readonly bench: NodeProgram<object>;
}

/** Holds the code under test in this realm: fast, and every stack trace leads to the right line. */
export class RealmHolder implements Holder {
  readonly width = 1;
  readonly #submission: Submission;
  /** Loaded when a test first needs it, and never before. */
  readonly #loading = new Map<Instance, Promise<LoadFault | undefined>>();
  readonly #loaded = new Map<Instance, Loaded>();
  /** Reference parts, loaded once. */
  readonly #references = new Map<string, Promise<LoadedModule>>();
  /** The learner's nodes by instance and stack; and by task, with its reference in the place of the learner's part. */
  readonly #nodes = new Map<string, NodeProgram<object>>();
  readonly #swapped = new Map<string, Promise<NodeProgram<object>>>();
  /** The learner's files. */
  readonly #files: readonly string[];
  readonly swappable: readonly string[];

  constructor(submission: Submission) {
    const { task, own = {} } = submission;
    this.#submission = submission;
    this.#files = filesOf(submission);
    this.swappable = swappableWith(own, task);
  }

  load(instance: Instance): Promise<LoadFault | undefined> {
    let loading = this.#loading.get(instance);
    if (!loading) {
      loading = this.#load(instance);
      this.#loading.set(instance, loading);
    }
    return loading;
  }

  openNode(instance: Instance, birth: Birth, swapped?: string): HeldNode | Promise<HeldNode> {
    if (swapped === undefined) return this.#bear(this.#node(instance, birth.stack), birth, instance);
    return this.#nodeWithout(instance, swapped, birth.stack).then((node) => this.#bear(node, birth, instance));
  }

  /** A node; a faulty one in its shell. */
  #bear(node: NodeProgram<object>, birth: Birth, instance: Instance): HeldNode {
    const { adversary, stack } = birth;
    const kit = kitOf(this.#submission.part);
    const inside = (behaviour: Behaviour): NodeProgram<object> =>
      kit.shelled?.(node, behaviour, this.#get(instance).parts, stack) ?? shelled(node, behaviour, kit.shell ?? {});
    return openLive(adversary ? inside(adversary) : node, birth, this.#files);
  }

  openBench(instance: Instance, birth: Birth): HeldNode {
    return openLive(this.#get(instance).bench, birth, this.#files);
  }

  callPure(instance: Instance, { call, args, made, trial }: PureCall): PureOutcome {
    const { module } = this.#get(instance);
    const implementation = boundIn(module, call);
    beginStep();
    const calls = trial && new TrialCalls(trial);
    takeInHand(calls);
    const outcome = this.#perform(() => {
      const given = withMade(args, made, (of) => this.#make(of, instance));
      return inNodeCode(() => implementation(...given));
    });
    return { ...outcome, ...(calls && { calls: calls.take() }) };
  }

  #perform(call: () => unknown): PureOutcome {
    try {
      const result = call();
      const offence = takeOffence();
      if (offence) throw offence;
      return { result: frozenCopy(result, undefined, 'the result'), output: takeOutput() };
    } catch (thrown) {
      // Taken also where it was thrown on, or the next call would be blamed for it.
      return { fault: faultOf(takeOffence() ?? thrown, this.#files), output: takeOutput() };
    }
  }

  #make(of: Made, instance: Instance): unknown {
    if (of.kind === 'lookup') return (index: number): unknown => of.values[index];
    let steps = 0;
    return kitOf(this.#submission.part).modelOf?.(of.model, this.#node(instance), () => {
      if (++steps > of.stepsMax) refuseSearch(of.stepsMax);
    });
  }

  #get(instance: Instance): Loaded {
    const loaded = this.#loaded.get(instance);
    if (!loaded) throw new Error(`Instance ${instance} of the code under test is not loaded.`);
    return loaded;
  }

  async #load(instance: Instance): Promise<LoadFault | undefined> {
    const { submission, exports, part, own = {}, task, isOnTrial } = this.#submission;
    installGuard(this.#files);
    let module: LoadedModule;
    const others: [string, LoadedModule][] = [];
    try {
      module = await inAsyncNodeCode(() => submission(instance));
      for (const [task, { load }] of Object.entries(own))
        others.push([task, await inAsyncNodeCode(() => load(instance))]);
    } catch (thrown) {
      return { ...loadFaultOf(takeOffence() ?? thrown, this.#files), output: takeOutput() };
    }
    const wrong = exports.find((name) => typeof valueAt(module, name) !== 'function');
    if (wrong !== undefined) return notExported(wrong, valueAt(module, wrong));

    if (isOnTrial) module = trialModule(module, await this.#reference(task));
    const parts = await this.#partsAround(module, new Map(others));
    // A row may begin in the middle of things, and only for the part under test that is a matter of its contract.
    const around = others.length > 0 ? await this.#partsAround(module, new Map()) : parts;
    this.#loaded.set(instance, { module, parts, bench: kitOf(part).benchOf(module, around) });
    return undefined;
  }

  /** The parts of a node: the module under test, and for the rest the learner's own, or references. */
  async #partsAround(module: LoadedModule, own: ReadonlyMap<string, LoadedModule>): Promise<Parts> {
    const { part } = this.#submission;
    const entries = kitOf(part)
      .partsWith(part)
      .map(async (name) => {
        const folder = taskOf(name);
        return [name, name === part ? module : (own.get(folder) ?? (await this.#reference(folder)))] as const;
      });
    return Object.fromEntries(await Promise.all(entries));
  }

  #reference(task: string): Promise<LoadedModule> {
    let loading = this.#references.get(task);
    if (!loading) {
      const load = this.#submission.references[task];
      if (!load) throw new Error(`No reference solution for ${task}`);
      loading = load();
      this.#references.set(task, loading);
    }
    return loading;
  }

  #node(instance: Instance, stack?: string): NodeProgram<object> {
    const key = `${instance} ${stack ?? ''}`;
    const node = this.#nodes.get(key) ?? kitOf(this.#submission.part).programOf(this.#get(instance).parts, stack);
    this.#nodes.set(key, node);
    return node;
  }

  /** The learner's node, but for one part. */
  #nodeWithout(instance: Instance, task: string, stack?: string): Promise<NodeProgram<object>> {
    const key = `${instance} ${task} ${stack ?? ''}`;
    let making = this.#swapped.get(key);
    if (!making) {
      const kit = kitOf(this.#submission.part);
      const part = kit.partsWith(this.#submission.part).find((name) => taskOf(name) === task) ?? '';
      making = this.#reference(task).then((reference) =>
        kit.programOf({ ...this.#get(instance).parts, [part]: reference }, stack),
      );
      this.#swapped.set(key, making);
    }
    return making;
  }
}

/** The evaluation that is changed for trials: nobody else may use it. */
const ON_TRIAL: Instance = 3;

/** Holds the code under test with the task's reference behind it; undefined where the task has none. */
export function holdOnTrial(submission: Submission): Holder | undefined {
  return submission.task in submission.references
    ? new RealmHolder({ ...submission, submission: () => submission.submission(ON_TRIAL), isOnTrial: true })
    : undefined;
}

/** Holds references in the place of all that the learner has written; undefined where the task has none. */
export function holdReference(submission: Submission): Holder | undefined {
  const { task, references, own = {} } = submission;
  const load = references[task];
  if (!load) return undefined;
  // The learner's files stay known: a stack trace is looked through for them, whoever's code it is of.
  const others = Object.entries(own).map(
    ([name, part]) => [name, { ...part, load: references[name] ?? part.load }] as const,
  );
  return new RealmHolder({ ...submission, submission: load, own: Object.fromEntries(others) });
}

function notExported(name: string, value: unknown): LoadFault {
  const missing = name.includes('.')
    ? `\`${name}\` is missing in what is exported as \`${name.replace(/\..*$/, '')}\``
    : `\`${name}\` is not exported`;
  const summary =
    value === undefined ? missing : `\`${name}\` is exported as a ${typeof value}; the contract asks for a function`;
  return { verdict: 'learner-error', summary, output: takeOutput() };
}

/** The arguments as frozen data, with what is made here in its place. */
function withMade(args: readonly unknown[], made: PureCall['made'], make: (of: Made) => unknown): unknown[] {
  return args.map((arg, i) => {
    const mine = made.filter((one) => one.arg === i);
    const whole = mine.find(({ field }) => field === undefined);
    if (whole) return make(whole.of);
    const frozen = frozenCopy(arg);
    const fields = mine.map(({ field = '', of }) => [field, make(of)] as const);
    return fields.length === 0 ? frozen : Object.freeze({ ...(frozen as object), ...Object.fromEntries(fields) });
  });
}
