import { StepLimitError, throwViolation } from './guard.ts';

/**
 * Limits the work of one step: a node's handling of an event, a call of a pure function, or the loading of a file. Work
 * is counted, not timed, so an endless loop fails in the same way on every machine.
 */

const EFFECTS_PER_STEP_MAX = 5000;
const LARGE_INPUT_FACTOR = 400;
/** Copying this many array elements costs as much as one iteration of an arithmetic loop. */
const ELEMENTS_PER_WORK = 4;

let isEnabled = true;
let iterations = 0;
let work = 0;
let factor = 1;
/** The most iterations that one execution of a loop has reached in this step. */
let longestLoop = 0;

export function resetStepLimits(hasLargeInput = false): void {
  factor = hasLargeInput ? LARGE_INPUT_FACTOR : 1;
  iterations = 0;
  work = 0;
  longestLoop = 0;
}

/** Disables the limits for nodes in real processes, whose logs grow far beyond those of any test. */
export function disableStepLimits(): void {
  isEnabled = false;
}

/**
 * Internal. The grader inserts a call at the start of every loop body and async function of a submission. `nth` counts
 * the iterations since the loop was entered, and `workMax` limits the total `cost` of a step's iterations.
 */
export function countIteration(nth: number, cost: number, workMax: number): void {
  if (nth > longestLoop) longestLoop = nth;
  iterations++;
  charge(cost);
  if (work <= factor * workMax || !isEnabled) return;
  // Let a short inner loop finish, so that the error points at the loop that doesn't.
  if (nth < longestLoop && work <= 2 * factor * workMax) return;
  throwViolation(new StepLimitError(iterations - 1, 'iterations'));
}

/** Internal. Charges for a new array, so that a loop that copies a growing one is stopped before it takes minutes. */
export function countCopy(copy: unknown): void {
  if (Array.isArray(copy)) charge(Math.floor(copy.length / ELEMENTS_PER_WORK));
}

/** A submission can call the counting functions too, so no argument may lower the total. */
function charge(cost: unknown): void {
  if (typeof cost === 'number' && cost > 0) work += cost;
}

export function checkEffectCount(count: number): void {
  if (count > EFFECTS_PER_STEP_MAX && isEnabled)
    throwViolation(new StepLimitError(EFFECTS_PER_STEP_MAX, 'messages, writes and other effects'));
}
