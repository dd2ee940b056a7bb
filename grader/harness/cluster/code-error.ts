import { NotPlain } from '../kernel/plain.ts';
import { NotWrittenYet } from '../node/node.ts';
import { ExitError, NondeterminismError, printable, SearchError, StepLimitError } from './guard.ts';
import { stackTraceOf } from './stack-trace.ts';
import type { WrongFact } from '../trace/wrong-fact.ts';

/** A position in the learner's file. Lines and columns are 1-based. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** An error that ended a call of the submission. */
export interface ThrownError {
  /** Such as `TypeError`; empty if the thrown value was not an Error. */
  readonly name: string;

  /** Set for an unhandled promise rejection. */
  readonly isUnawaited?: true;
}

/** Length limit for the names in a fault, which the submission controls. */
export const FAULT_NAME_LENGTH_MAX = 80;

/** An error in node code, as plain data so that it can cross process boundaries. */
export interface Fault {
  readonly verdict: 'fail' | 'learner-error' | 'crashed' | 'output-limit' | 'timeout';
  /** One plain sentence. */
  readonly summary: string;
  /**
   * The code of a recognized problem: `NOT-WRITTEN` (an unimplemented function), `G-NONDET` (nondeterminism), `G-ALIAS`
   * (a shared message was mutated), `G-NOT-PLAIN` (a value is not plain data), `G-SHAPE` (a value has the wrong type),
   * `G-FLOATING` (an unhandled RPC timeout) or `ENDLESS-LOOP` (a step exceeded its limit on work).
   */
  readonly finding?: string;
  readonly error?: ThrownError;
  /** With `NOT-WRITTEN`: the name of the function. */
  readonly unwritten?: string;
  /** With `G-SHAPE`: the output that has the wrong type. */
  readonly wrong?: WrongFact;
  /** The innermost stack frame in the learner's files. */
  readonly location?: SourceLocation;
}

/** Thrown if the submission returns, sends or stores a value of the wrong type. */
export class ContractError extends Error {
  static readonly NAME = 'ContractError';
  override readonly name = ContractError.NAME;
  readonly wrong: WrongFact | undefined;

  constructor(message: string, wrong?: WrongFact) {
    super(message);
    this.wrong = wrong;
  }
}

/** Whether the code was stopped in an endless loop. Such a fault is expensive to reproduce. */
export function isEndlessLoop(fault: Pick<Fault, 'finding'> | undefined): boolean {
  return fault?.finding === 'ENDLESS-LOOP';
}

/** Returns the extra cost of a step with this fault, in ordinary steps, for the budget of a search. */
export function extraCostOf(fault: Fault | undefined): number {
  return isEndlessLoop(fault) ? 2000 : 0;
}

/**
 * Converts a value thrown by node code to a `Fault`. `files` are the learner's files as they appear in stack traces.
 */
export function faultOf(thrown: unknown, files: readonly string[]): Fault {
  try {
    const location = locate(stackOf(thrown), files);
    return { ...classify(thrown), ...(location && { location }) };
  } catch {
    // Inspecting the value can itself throw, through a `Proxy` trap (even on `instanceof`) or a getter.
    return {
      verdict: 'learner-error',
      summary: 'The code threw a value that the grader cannot inspect: reading the value throws another error',
    };
  }
}

/**
 * Like `faultOf`, for errors while loading a file. No message has been delivered yet, so a write to a frozen object is
 * attributed to a built-in.
 */
export function loadFaultOf(thrown: unknown, files: readonly string[]): Fault {
  const { finding, location, ...fault } = faultOf(thrown, files);
  return {
    ...(finding === 'G-ALIAS' ? frozenBuiltinFault(thrown) : { ...fault, ...(finding !== undefined && { finding }) }),
    ...(location && { location }),
  };
}

function frozenBuiltinFault(thrown: unknown): Fault {
  return {
    verdict: 'learner-error',
    summary: `The code changed a frozen object (${messageOf(thrown)}). In an isolated run, JavaScript's built-in objects are frozen, because every part of the program shares them.`,
  };
}

/** The fault for a state, message or reply whose shape violates the contract and made a trace consumer throw. */
export function shapeFault(thrown: unknown): Fault {
  return {
    verdict: 'learner-error',
    summary: `A state, message or reply no longer has the shape that the contract requires (${printable(thrown)})`,
    finding: 'G-SHAPE',
  };
}

function classify(thrown: unknown): Fault {
  if (thrown instanceof NotWrittenYet)
    return { verdict: 'fail', summary: thrown.message, finding: 'NOT-WRITTEN', unwritten: clipName(thrown.part) };
  if (thrown instanceof NondeterminismError)
    return { verdict: 'learner-error', summary: thrown.message, finding: 'G-NONDET' };
  if (thrown instanceof ContractError)
    return {
      verdict: 'learner-error',
      summary: thrown.message,
      finding: 'G-SHAPE',
      error: identifyError(thrown),
      ...(thrown.wrong && { wrong: thrown.wrong }),
    };
  if (thrown instanceof ExitError) return { verdict: 'crashed', summary: thrown.message };
  if (thrown instanceof StepLimitError) return { verdict: 'timeout', summary: thrown.message, finding: 'ENDLESS-LOOP' };
  if (thrown instanceof SearchError) return { verdict: 'fail', summary: thrown.message, error: identifyError(thrown) };
  if (isFrozenBuiltinWrite(thrown)) return frozenBuiltinFault(thrown);
  if (thrown instanceof NotPlain) return { verdict: 'learner-error', summary: thrown.message, finding: 'G-NOT-PLAIN' };
  if (isFrozenWrite(thrown)) {
    return {
      verdict: 'learner-error',
      summary: `The code mutated a message, or a stored part of a message (${messageOf(thrown)}). Messages are shared and frozen: store a copy, and change the copy.`,
      finding: 'G-ALIAS',
    };
  }
  return { verdict: 'learner-error', summary: `The code threw ${describe(thrown)}`, error: identifyError(thrown) };
}

function identifyError(thrown: unknown): ThrownError {
  try {
    return { name: thrown instanceof Error ? clipName(thrown.name) : '' };
  } catch {
    // The error's getters may throw.
    return { name: '' };
  }
}

function clipName(name: unknown): string {
  return typeof name === 'string' ? name.slice(0, FAULT_NAME_LENGTH_MAX) : '';
}

function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? printable(thrown.message) : '';
}

/** Recognizes the errors that V8, Firefox, Safari and the harness's frozen collections throw on a write. */
function isFrozenWrite(thrown: unknown): boolean {
  return (
    thrown instanceof TypeError &&
    /read ?only property|is read-only|is not extensible|can't define array index|can't be deleted|Cannot delete property|Cannot (add|change|redefine)/.test(
      messageOf(thrown),
    )
  );
}

/**
 * Matches V8's error for a write to a frozen value that isn't a plain object or array, and so can't be part of a
 * message.
 */
const BUILTIN_WRITE_PATTERN =
  /^Cannot .* of (function '.*\[native code\]|object '\[object (?!Object\]|Array\])|'root\.%)/s;

function isFrozenBuiltinWrite(thrown: unknown): boolean {
  return (
    thrown instanceof TypeError && (BUILTIN_WRITE_PATTERN.test(messageOf(thrown)) || isArrayMethod(messageOf(thrown)))
  );
}

/**
 * Distinguishes a write to `Array.prototype` from one to an array in a message, which has only indices and a length.
 */
function isArrayMethod(text: string): boolean {
  const name = /property '(\w+)' of object '\[object Array\]'/.exec(text)?.[1];
  return name !== undefined && name !== 'length' && name in Array.prototype;
}

function describe(thrown: unknown): string {
  try {
    if (thrown instanceof Error) return `${thrown.name}: ${thrown.message}`;
    return `${printable(thrown)}, which is not an Error`;
  } catch {
    return 'something unprintable';
  }
}

function stackOf(thrown: unknown): string {
  try {
    return thrown instanceof Error ? stackTraceOf(thrown) : '';
  } catch {
    // The `stack` getter threw, so there is no location.
    return '';
  }
}

/** Returns the innermost stack frame that is in one of `files`. */
export function locate(stack: string, files: readonly string[]): SourceLocation | undefined {
  for (const line of stack.split('\n')) {
    for (const file of files) {
      const at = line.indexOf(file);
      const match = at < 0 ? null : /^[^:]*?(?:\?[^:]*)?:(\d+):(\d+)/.exec(line.slice(at + file.length));
      if (match) return { file, line: Number(match[1]), column: Number(match[2]) };
    }
  }
  return undefined;
}
