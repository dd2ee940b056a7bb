import type { NodeId } from '../../harness/node/node.ts';
import type { ChainFacts } from '../recorder/call-path.ts';
import type { Execution, Operand, Recording, StateChange } from '../recorder/recording.ts';
import { overlaps, type StatePath } from '../recorder/state-paths.ts';
import { isInRanges, type Expression, type Statement } from '../recorder/statements.ts';

/** One execution of a statement, with its place in the recording. */
export interface Step extends Omit<Execution, 'statement' | 'caller'> {
  readonly index: number;
  readonly statement: Statement;
  readonly caller: Step | undefined;
  readonly node: NodeId | undefined;
}

export interface StateWrite {
  readonly step: Step;
  readonly change: StateChange;
}

/** Returns the turn that sent the message which a turn handles. */
export type OriginOf = (turn: number) => number | undefined;

/** Answers where a value of a recording came from, and which conditions led to a statement. */
export class ExecutionGraph {
  readonly steps: Step[] = [];
  readonly statements: readonly Statement[];
  readonly originOf: OriginOf;
  readonly #byCall = new Map<number, Step[]>();
  readonly #interrupted: Step[] = [];

  constructor({ executions, turns }: Recording, statements: readonly Statement[], originOf: OriginOf) {
    this.originOf = originOf;
    this.statements = statements;
    for (const [index, execution] of executions.entries()) {
      const step: Step = {
        ...execution,
        index,
        statement: statements[execution.statement] as Statement,
        caller: this.steps[execution.caller ?? -1],
        node: turns[execution.turn]?.node,
      };
      this.steps.push(step);
      if (this.isInterrupted(step)) this.#interrupted.push(step);
      this.#byCall.getOrInsertComputed(step.call, () => []).push(step);
    }
  }

  stepsOfCall(call: number): readonly Step[] {
    return this.#byCall.get(call) ?? [];
  }

  nextInCall({ call, index }: Step): Step | undefined {
    return this.stepsOfCall(call).find((step) => step.index > index);
  }

  /** Lists the steps of the call that begins at `entry`, with those of its helpers and callbacks. */
  stepsInside(entry: Step): readonly Step[] {
    return this.steps.filter((step) => step.root === entry.root && isInside(step, entry));
  }

  /** Returns the first step of the grader's call that led to a step. */
  rootOf(step: Step): Step {
    return this.stepsOfCall(step.root)[0] ?? step;
  }

  /** Orders steps by when they have their values. A statement that uses its helpers' results comes after them. */
  completionOf(step: Step): number {
    if (step.statement.kind === 'action' && step.changes.length + step.actions.length === 0) return step.index;
    const isNested = (other: Step | undefined): boolean =>
      other?.turn === step.turn && (other.caller === step || isNested(other.caller));
    let last = step.index;
    while (isNested(this.steps[last + 1])) last++;
    return last + 1 / (step.depth + 2);
  }

  /** Returns the `return` or the closing brace at which a call ended. */
  endOf(call: number): Step | undefined {
    return this.stepsOfCall(call).findLast(({ statement: { kind } }) => kind === 'return' || kind === 'end');
  }

  /** Lists the steps that gave a variable its value before `reader`, from the latest back to its declaration. */
  assignmentsOf(reader: Step, name: string): readonly Step[] {
    const found: Step[] = [];
    for (const step of this.steps.slice(0, reader.index).reverse()) {
      const { declares, changes, function: owner } = step.statement;
      // A callback shares the variables of the function around it.
      if (step.root !== reader.root || owner !== reader.statement.function) continue;
      if (declares?.includes(name) && this.#isInScope(step, reader)) return [...found, step];
      if (changes?.includes(name)) found.push(step);
    }
    return found;
  }

  /** The parameter of a callback that has ended may have the name of an outer variable. */
  #isInScope(declaration: Step, reader: Step): boolean {
    return declaration.call === reader.call || declaration.depth < reader.depth;
  }

  /** Lists the changes of a part of a node's state before an index, the latest first. */
  writesOf(node: NodeId | undefined, path: StatePath, before: number): readonly StateWrite[] {
    return this.steps
      .slice(0, before)
      .filter((step) => step.node === node && step.changes.length > 0)
      .flatMap((step) => {
        const change = step.changes.find((one) => overlaps(one.path, path));
        return change ? { step, change } : [];
      })
      .reverse();
  }

  /**
   * Returns the write that came too late for a read. A waiting call had run the same statement on the same value, and
   * changed that value only afterwards.
   */
  lateWriteFor(reader: Step, path: StatePath): StateWrite | undefined {
    const writes = this.writesOf(reader.node, path, this.steps.length);
    const next = writes.findLast(({ step }) => step.index > reader.index);
    if (!next || this.rootOf(next.step).index >= this.rootOf(reader).index) return undefined;
    const previous = writes.find(({ step }) => step.index <= reader.index);
    const hasReadSameValue = this.steps
      .slice((previous?.step.index ?? -1) + 1, reader.index)
      .some(({ root, statement }) => root === next.step.root && statement === reader.statement);
    return hasReadSameValue ? next : undefined;
  }

  /** Lists the conditions in a step's own call that let it run, the nearest first. */
  guardsOf(step: Step): readonly Step[] {
    const latest = new Map<Statement, Step>();
    for (const other of this.stepsOfCall(step.call)) {
      const { branches, offset } = other.statement;
      if (
        other.index < step.index &&
        offset < step.statement.offset &&
        isInRanges(step.statement, branches?.controlled)
      )
        latest.set(other.statement, other);
    }
    return [...latest.values()].sort((a, b) => b.index - a.index);
  }

  /** Returns the last wait before a step, in the same handler, during which another event changed the state. */
  interruptionBefore(step: Step): Step | undefined {
    return this.#interrupted.findLast((wait) => wait.root === step.root && wait.turn < step.turn);
  }

  /** Whether other code changed the state while a step waited. The state machine's own changes don't count. */
  isInterrupted({ changesMeanwhile }: Step): boolean {
    return changesMeanwhile.some(({ path }) => path[0] !== 'machine');
  }
}

export function operandOf({ operands }: Step, { slot }: Expression): Operand | undefined {
  return operands.find((operand) => operand.slot === slot);
}

export function isInside({ call, caller }: Step, entry: Step): boolean {
  return call === entry.call || (caller !== undefined && isInside(caller, entry));
}

/** Summarizes a chain's steps as data, against which the diagnosis checks a mistake. */
export function chainFactsOf(graph: ExecutionGraph, chain: readonly Step[]): ChainFacts {
  const waits = chain.flatMap((step) => (graph.isInterrupted(step) ? step : (graph.interruptionBefore(step) ?? [])));
  return {
    functions: [...new Set(chain.flatMap(functionsOf))],
    changed: [...new Set(chain.flatMap(({ changes }) => changes.map(({ path }) => path.join('.'))))],
    changedDuringWait: [...new Set(waits.flatMap((wait) => wait.changesMeanwhile.map(({ path }) => String(path[0]))))],
  };
}

function functionsOf({ statement, caller }: Step): readonly string[] {
  return [statement.function, ...(caller ? functionsOf(caller) : [])];
}
