import { CheckerSet, type Checker, type Rule, type Violation } from '../trace/checker.ts';
import type { TraceEvent } from '../trace/events.ts';
import { Trace } from '../trace/trace.ts';
import { currentBreakpoint, type Breakpoint } from './calls.ts';

/** A violated rule. `step` is the 1-based number of the trace event at which it was detected. */
export interface RunViolation {
  readonly rule: Rule;
  readonly violation: Violation;
  readonly step: number;
  /** True if a checker found it. False for a failed expectation or a missed deadline. */
  readonly isInvariant: boolean;
  readonly checker?: Checker;
  /** For a script's failed expectation, the path in the node's state that it tests. */
  readonly field?: string;
  /** Set only when debugging. */
  readonly stopBefore?: Breakpoint;
}

/** Records a run's trace, passes each event to the checkers, and stores the first violation. */
export class Judge {
  readonly trace = new Trace();
  // The first violation, if any.
  broken: RunViolation | undefined;
  readonly #checkers: CheckerSet;

  constructor(checkers: readonly Checker[]) {
    this.#checkers = new CheckerSet(checkers);
  }

  /** Returns true if the event violates a rule and the run should stop. */
  onEvent(event: TraceEvent): boolean {
    this.trace.append(event);
    const found = this.#checkers.step(event);
    if (found) this.#recordViolation({ ...found, isInvariant: true });
    return found !== undefined;
  }

  /** Reports a failed expectation or a missed deadline. */
  miss(rule: Rule, violation: Violation, field?: string): void {
    this.#recordViolation({ rule, violation, isInvariant: false, ...(field !== undefined && { field }) });
  }

  /** Only the first violation is stored. */
  #recordViolation(found: Omit<RunViolation, 'step' | 'stopBefore'>): void {
    this.broken ??= { ...found, step: this.trace.events.length, ...currentBreakpoint() };
  }
}
