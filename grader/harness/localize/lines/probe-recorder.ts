import { describeEffect } from '../../cluster/call-recorder.ts';
import { describeTimer, type Effect } from '../../cluster/hosted-node.ts';
import { setStepObserver, type ObservedNode, type StepObserver } from '../../cluster/step-observer.ts';
import { frozenCopy } from '../../kernel/plain.ts';
import type { NodeEvent } from '../../node/node.ts';
import type { LoadedModule } from '../../protocol/node-factory.ts';
import type { StateCopy } from '../../trace/events.ts';
import { isNumberedNodeEvent } from '../../transcript/transcript.ts';
import { describeChanges, describeValue } from './describe-values.ts';
import { applyChange, classify } from './interventions.ts';
import { CONTROL_PROBES, SET_HOOKS, type ProbeHit, type ProbePlan, type ProbeReport } from './probes.ts';
import { SubstituteFinder, type Scope } from './substitutes.ts';

/** Only the latest hits are reported. */
const LOG_LENGTH_MAX = 4000;
const CLASSES_MAX = 12;

let activeRecorder: ProbeRecorder | undefined;

/** Connects an instrumented module's probes and adds the `CONTROL_PROBES` export. */
export function connectProbes(module: LoadedModule): LoadedModule {
  (module[SET_HOOKS] as (hook: ProbeRecorder['hit']) => void)((probe, value, scope) =>
    activeRecorder ? activeRecorder.hit(probe, value, scope) : value,
  );
  const control = (plan?: ProbePlan): ProbeReport | undefined => {
    const report = activeRecorder?.report();
    activeRecorder = plan && new ProbeRecorder(plan);
    setStepObserver(activeRecorder);
    return report;
  };
  return { ...module, [CONTROL_PROBES]: control };
}

/**
 * Carries out one `ProbePlan`. It runs in the same process as the submission, and so inside the sandbox if there is
 * one.
 */
class ProbeRecorder implements StepObserver {
  readonly #plan: ProbePlan;
  readonly #reached = new Map<number, string[]>();
  readonly #hitCounts: number[] = [];
  readonly #substitutes = new SubstituteFinder();
  /** The latest values of the two sides of the intervention's expression. */
  readonly #operands: unknown[] = [];
  #log: ProbeHit[] = [];
  #effects: ProbeHit['effects'][number][] = [];
  #hits = 0;
  #steps = 0;
  #turn = 0;
  #isRecording = false;
  #node: ObservedNode | undefined;
  #state: object = {};
  #snapshot: StateCopy | undefined;

  constructor(plan: ProbePlan) {
    this.#plan = plan;
  }

  onStep(node: ObservedNode, event: NodeEvent, state: object): void {
    this.#node = node;
    const recordedNode = this.#plan.record?.node;
    if (recordedNode === undefined) this.#begin(state, event.kind === 'client');
    else this.#begin(state, node.id === recordedNode && isNumberedNodeEvent(event));
    this.#isRecording &&= recordedNode === undefined || node.id === recordedNode;
  }

  onPureCall(): void {
    this.#node = undefined;
    this.#begin({}, true);
  }

  #begin(state: object, startsTurn: boolean): void {
    const { record } = this.#plan;
    this.#steps++;
    if (startsTurn) this.#turn++;
    this.#isRecording = record !== undefined && this.#turn >= record.from && this.#turn <= record.to;
    this.#state = state;
    this.#snapshot = undefined;
    this.#effects = [];
  }

  onEffect(effect: Effect): void {
    if (!this.#isRecording) return;
    const text = effect.kind === 'timer' ? describeTimer(effect.name) : (describeEffect(effect) ?? 'cancels a timer');
    this.#effects.push({ kind: effect.kind, text });
  }

  /** Called by every probe. Returns the value with which the code continues. */
  hit(probe: number, value: unknown, scope?: Scope): unknown {
    const { hitsMax, intervention, record } = this.#plan;
    if (++this.#hits > hitsMax || this.#log.length === record?.hitsMax)
      throw new Error('The rerun exceeded its budget.');
    if (intervention && intervention.probe !== probe) {
      const side = intervention.operands?.indexOf(probe) ?? -1;
      if (side >= 0) this.#operands[side] = value;
      return value;
    }
    const nth = (this.#hitCounts[probe] = (this.#hitCounts[probe] ?? 0) + 1);
    if (intervention)
      return nth > (intervention.until ?? nth)
        ? value
        : applyChange(intervention, value, { nth, scope, operands: this.#operands, node: this.#node });
    const [classes, valueClass] = [this.#reached.get(probe) ?? [], classify(value)];
    if (classes.length < CLASSES_MAX && !classes.includes(valueClass))
      this.#reached.set(probe, [...classes, valueClass]);
    if (this.#isRecording) this.#record(probe, nth, value);
    if (this.#isRecording && scope) this.#substitutes.add(probe, value, scope);
    return value;
  }

  #record(probe: number, nth: number, value: unknown): void {
    const effects = this.#effects.splice(0);
    this.#log.push({
      probe,
      nth,
      turn: this.#turn,
      value: describeValue(value),
      changes: this.#takeChanges(),
      effects,
    });
    if (this.#log.length > 2 * LOG_LENGTH_MAX) this.#log = this.#log.slice(-LOG_LENGTH_MAX);
  }

  #takeChanges(): ProbeHit['changes'] {
    const before = this.#snapshot;
    try {
      this.#snapshot = frozenCopy(this.#state as StateCopy, before);
      const durable = this.#node?.durable ?? {};
      return (before ? describeChanges(before, this.#snapshot) : []).map((change) =>
        change.field in durable ? { ...change, isPersistent: true } : change,
      );
    } catch {
      // In the middle of a step, the state need not be plain data or have the contract's shape.
      return [];
    }
  }

  report(): ProbeReport {
    return {
      hits: this.#hits,
      steps: this.#steps,
      reached: this.#reached,
      log: this.#log.slice(-LOG_LENGTH_MAX),
      substitutes: this.#substitutes.paths,
    };
  }
}
