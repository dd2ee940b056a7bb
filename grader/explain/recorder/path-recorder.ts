import type { Effect } from '../../harness/cluster/hosted-node.ts';
import { setStepObserver, type StepObserver } from '../../harness/cluster/step-observer.ts';
import type { NodeEvent, NodeId } from '../../harness/node/node.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { clip } from '../../harness/protocol/value-text.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { ValueCorrector } from './correct-value.ts';
import { copyState, describeStateChanges } from './describe-actions.ts';
import type { StatedValues } from './describe-statement.ts';
import {
  CONTROL_RECORDER,
  NOTE_LENGTH_MAX,
  type Execution,
  type Recording,
  type RecordingPlan,
  type Turn,
} from './recording.ts';
import { beginRunning, describeExecution, describeWait, type RunningStatement } from './running-statement.ts';
import { safeCopy, type Copy } from '../../harness/protocol/safe-copy.ts';
import { StateHistory, type Version } from './state-history.ts';
import { stateReadsOf } from './state-reads.ts';
import { StatePaths } from './state-paths.ts';
import { MUTATORS, SET_PATH_HOOKS, type PathHooks, type Statement } from './statements.ts';

// The recorder runs beside the submission. Only validated text leaves the sandbox.

const VALUE_ITEMS_MAX = 150;
const EFFECTS_MAX = 40;
const PRINTS_MAX = 40;
/** Beyond this many executions, only the first of each statement in a turn is recorded. */
const EXECUTIONS_MAX = 6000;

/** One call of a function of the submission. */
interface Call {
  readonly id: number;
  /** The grader's call that led to this one. */
  readonly root: { readonly id: number; readonly entry: number };
  readonly caller: number | undefined;
  readonly depth: number;
  statement: number;
  /** Undefined if the current statement is not recorded. */
  running?: RunningStatement | undefined;
  waiting?: { readonly state: StateCopy | undefined } | undefined;
  /** A call that has returned still runs its `finally` blocks, and may end after any statement in them. */
  hasReturned?: boolean;
}

interface OpenTurn {
  readonly index: number;
  readonly node: NodeId | undefined;
  /** 0 if the turn is not recorded. */
  readonly repeatsMax: number;
  readonly counts: Map<number, number>;
  /** The current step, from 0. */
  step: number;
  /** The steps in which the submission ran or something was printed. */
  readonly steps: OpenStep[];
}

interface OpenStep {
  readonly step: number;
  readonly entries: Set<number>;
  readonly roots: Set<number>;
  readonly prints: string[];
}

/** Adds the `CONTROL_RECORDER` export to an instrumented module. */
export function connectRecorder(module: LoadedModule): LoadedModule {
  const setHooks = module[SET_PATH_HOOKS] as (hooks: unknown) => void;
  let recorder: PathRecorder | undefined;
  const control = (plan?: RecordingPlan): Recording | undefined => {
    const finished = recorder;
    recorder = plan && new PathRecorder(plan);
    setHooks(recorder?.hooks);
    setStepObserver(recorder);
    return finished?.report();
  };
  return { ...module, [CONTROL_RECORDER]: control };
}

/** Records one rerun. It runs in the submission's process, and so inside the sandbox if there is one. */
class PathRecorder implements StepObserver {
  readonly #plan: RecordingPlan;
  readonly #corrector: ValueCorrector | undefined;
  readonly #turns: OpenTurn[] = [];
  readonly #lastTurnOfNode = new Map<NodeId | undefined, OpenTurn>();
  readonly #executions: RunningStatement[] = [];
  readonly #reached = new Set<number>();
  readonly #statePaths = new StatePaths();
  readonly #histories = new Map<NodeId | undefined, StateHistory>();
  readonly #lostReplies = new Set<number>();
  #failedCall: Recording['failedCall'];
  /** Undefined between steps. */
  #turn: OpenTurn | undefined;
  #stack: Call[] = [];
  #callCount = 0;
  #state: object = {};
  /** The state when it was last compared. Undefined once code that is not recorded may have changed it. */
  #snapshot: StateCopy | undefined;
  /** Copying a proxy runs its traps, which are instrumented too. */
  #isCopying = false;

  /** The submission can reach this object, so it has only functions. A call that began before the recording is undefined. */
  readonly hooks: PathHooks<Call | undefined> = {
    enter: (statement, args) => (this.#isCopying ? undefined : this.#enter(statement, args)),
    begin: (call, statement) => call && this.#begin(call, statement),
    value: (call, value, slot) => {
      if (call) this.#noteValue(call, value, slot);
      return this.#corrector ? this.#corrector.correct(value, slot, this.#state) : value;
    },
    wait: (call, value) => (call && this.#wait(call), value),
    end: (call, value) => (call && this.#end(call, value), value),
  };

  constructor(plan: RecordingPlan) {
    this.#plan = plan;
    this.#corrector = plan.corrections && new ValueCorrector(plan.corrections);
  }

  onStep(node: NodeId, { kind }: NodeEvent, state: object): void {
    const previous = this.#lastTurnOfNode.get(node);
    this.#beginStep(node, state, this.#plan.isExample ? kind === 'client' : kind !== 'durable');
    if (!this.#turn?.repeatsMax) return;
    const isStart = !previous || (kind === 'start' && !this.#plan.isExample);
    this.#copyState(isStart ? 'start' : previous.repeatsMax === 0 ? 'gap' : 'change');
  }

  onPureCall(): void {
    this.#beginStep(undefined, {}, true);
  }

  #beginStep(node: NodeId | undefined, state: object, startsTurn: boolean): void {
    if (startsTurn) {
      const index = this.#turns.length;
      const repeatsMax = this.#plan.turns.get(index) ?? 0;
      const turn: OpenTurn = {
        index,
        node,
        repeatsMax,
        counts: new Map(),
        step: -1,
        steps: [],
      };
      this.#turns.push(turn);
      this.#lastTurnOfNode.set(node, turn);
    }
    this.#turn = this.#lastTurnOfNode.get(node);
    if (this.#turn) this.#turn.step++;
    this.#state = state;
    this.#stack = [];
  }

  onStepEnd(output: readonly string[]): void {
    if (this.#turn?.repeatsMax && this.#turn.node !== undefined) this.#copyState();
    if (this.#turn && this.#turn.repeatsMax > 0 && output.length > 0)
      currentStepOf(this.#turn).prints.push(...output.slice(0, PRINTS_MAX).map((line) => clip(line, NOTE_LENGTH_MAX)));
    this.#turn = undefined;
    this.#stack = [];
  }

  onEffect(effect: Effect): void {
    const effects = this.#stack.at(-1)?.running?.effects;
    if (effects && effects.length < EFFECTS_MAX) effects.push(effect);
  }

  onLostReply(): void {
    const call = this.#stack.at(-1);
    if (call) this.#lostReplies.add(call.statement);
  }

  onAsyncCall(): (error: unknown) => void {
    const { statement, running } = this.#stack.at(-1) ?? {};
    return (error) => {
      const errorName = clip(error instanceof Error ? error.name : '', NOTE_LENGTH_MAX);
      this.#failedCall = statement === undefined ? undefined : { statement, errorName };
      if (running) running.hasFailedCall = true;
    };
  }

  #enter(statement: number, args: readonly unknown[]): Call {
    const parent = this.#stack.at(-1);
    if (parent?.running) parent.running.callsHelper = true;
    if (parent) this.#takeChanges(parent);
    else this.#snapshot = undefined;
    const id = this.#callCount++;
    parent?.running?.openCalls.push(id);
    const root = parent?.root ?? { id, entry: statement };
    const call: Call = { id, root, caller: parent?.running?.index, depth: parent ? parent.depth + 1 : 0, statement };
    this.#push(call);
    this.#begin(call, statement);
    this.#end(call, args);
    return call;
  }

  #push(call: Call): void {
    if (this.#stack.push(call) > 1 || !this.#turn) return;
    const { entries, roots } = currentStepOf(this.#turn);
    entries.add(call.root.entry);
    if (this.#turn.repeatsMax > 0 && roots.size < EXECUTIONS_MAX) roots.add(call.root.id);
  }

  /** Makes a call the innermost one, after a helper has thrown or an `await` has ended. */
  #resume(call: Call): void {
    if (this.#stack.at(-1) === call) return;
    const { waiting, running } = call;
    this.#stack.length = waiting ? 0 : this.#stack.includes(call) ? this.#stack.indexOf(call) : this.#stack.length;
    this.#push(call);
    if (!waiting) return;
    call.waiting = undefined;
    this.#snapshot = running && this.#copyState();
    if (!running) return;
    running.isWaiting = false;
    const wait = running.waits.at(-1);
    if (wait && this.#turn) wait.end = { turn: this.#turn.index, step: this.#turn.step };
    if (waiting.state && this.#snapshot && !running.callsHelper)
      running.changesMeanwhile.push(...describeStateChanges(waiting.state, this.#snapshot));
  }

  #begin(call: Call, statement: number): void {
    this.#resume(call);
    this.#reached.add(statement);
    call.statement = statement;
    call.running = undefined;
    const turn = this.#turn;
    const index = this.#executions.length;
    const isWatched = index < EXECUTIONS_MAX && this.#plan.watched?.has(statement);
    if (!turn || (turn.repeatsMax === 0 && !isWatched)) return;
    const nth = (turn.counts.get(statement) ?? 0) + 1;
    turn.counts.set(statement, nth);
    if (nth > 1 && (index >= EXECUTIONS_MAX || nth > turn.repeatsMax)) return;
    const position = {
      statement,
      turn: turn.index,
      step: turn.step,
      call: call.id,
      root: call.root.id,
      caller: call.caller,
      depth: call.depth,
      nth,
    };
    call.running = beginRunning(index, position);
    this.#executions.push(call.running);
    this.#snapshot ??= this.#copyState();
    call.running.version = this.#historyOf(turn.node).version;
  }

  #noteValue(call: Call, value: unknown, slot: number): void {
    this.#resume(call);
    if (!call.running) return;
    const calls = call.running.openCalls.splice(0);
    call.running.slots.set(slot, {
      ...this.#copy(value),
      path: this.#statePaths.pathOf(value),
      calls,
      version: this.#historyOf(this.#turn?.node).version,
    });
    const { parts: [receiver] = [], operator = '' } = this.#statementOf(call).expression ?? {};
    if (typeof receiver === 'object' && receiver.slot === slot && MUTATORS.includes(operator))
      call.running.liveReceiver = value;
  }

  #wait(call: Call): void {
    this.#resume(call);
    this.#takeChanges(call);
    call.waiting = { state: this.#snapshot };
    if (call.running) call.running.isWaiting = call.running.hasWaited = true;
    call.running?.waits.push(describeWait(call.running, this.#statementOf(call)));
    this.#stack.pop();
  }

  #end(call: Call, value: unknown): void {
    this.#resume(call);
    this.#takeChanges(call);
    const { running } = call;
    if (running) running.result = this.#copy(value);
    if (running?.liveReceiver) running.receiver = this.#copy(running.liveReceiver);
    const { kind } = this.#statementOf(call);
    call.hasReturned ||= kind === 'return' || kind === 'end';
    if (call.hasReturned) this.#stack.pop();
  }

  /** Attributes the state's changes since the last snapshot to the call's current statement. */
  #takeChanges(call: Call): void {
    if (!this.#statementOf(call).canAct) return;
    const before = this.#snapshot;
    const writer = { statement: call.statement, root: call.root.id };
    this.#snapshot = call.running && before && this.#copyState('change', writer);
    if (before && this.#snapshot) call.running?.changes.push(...describeStateChanges(before, this.#snapshot));
  }

  #statementOf({ statement }: Pick<Call, 'statement'>): Statement {
    return this.#plan.statements[statement] as Statement;
  }

  #historyOf(node: NodeId | undefined): StateHistory {
    return this.#histories.getOrInsertComputed(node, () => new StateHistory());
  }

  /** Copies the state, and adds it to the node's history. */
  #copyState(source: Version['source'] = 'change', writer?: Version['writer']): StateCopy {
    this.#statePaths.addRoot(this.#state);
    const state = this.#copying(() => copyState(this.#state, this.#statePaths.addMember));
    const turn = this.#turn;
    if (turn) this.#historyOf(turn.node).add({ state, source, writer, turn: turn.index, step: turn.step });
    return state;
  }

  #copy(value: unknown): Copy {
    return this.#copying(() => safeCopy(value, VALUE_ITEMS_MAX));
  }

  #copying<T>(copy: () => T): T {
    this.#isCopying = true;
    try {
      return copy();
    } finally {
      this.#isCopying = false;
    }
  }

  /** A call states a value once. It starts afresh after a wait, and in each iteration, because a path may omit some. */
  #describeExecutions(): readonly Execution[] {
    const passes = new Map<number, { readonly statements: Set<number>; readonly stated: StatedValues }>();
    return this.#executions.map((running) => {
      const { position } = running;
      const { call, statement, turn } = position;
      let pass = passes.get(call);
      if (!pass || pass.statements.has(statement) || running.hasWaited)
        pass = { statements: new Set(), stated: new Map() };
      passes.set(call, pass);
      pass.statements.add(statement);
      const times = this.#turns[turn]?.counts.get(statement) ?? 1;
      const execution = describeExecution(running, this.#statementOf(position), times, pass.stated);
      const history = this.#historyOf(this.#turns[turn]?.node);
      return { ...execution, reads: stateReadsOf(running, this.#statementOf(position), execution.operands, history) };
    });
  }

  report(): Recording {
    return {
      // The last turn is the call that asks for this report.
      turns: this.#turns.slice(0, -1).map(closeTurn),
      executions: this.#describeExecutions(),
      reached: [...this.#reached],
      lostReplies: [...this.#lostReplies],
      failedCall: this.#failedCall,
    };
  }
}

function currentStepOf({ step, steps }: OpenTurn): OpenStep {
  if (steps.at(-1)?.step !== step) steps.push({ step, entries: new Set(), roots: new Set(), prints: [] });
  return steps.at(-1) as OpenStep;
}

function closeTurn({ node, steps: open }: OpenTurn): Turn {
  const steps = open.map(({ step, entries, roots, prints }) => ({
    step,
    entries: [...entries],
    roots: [...roots],
    prints,
  }));
  return {
    node,
    entries: [...new Set(steps.flatMap(({ entries }) => entries))],
    roots: [...new Set(steps.flatMap(({ roots }) => roots))],
    prints: steps.flatMap(({ prints }) => prints).slice(0, PRINTS_MAX),
    steps,
  };
}
