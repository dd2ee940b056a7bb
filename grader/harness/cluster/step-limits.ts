import { StepLimitError, throwViolation } from './guard.ts';

/**
 * Limits the work of one step: a node's handling of an event, a call of a pure function, or the loading of a file. Work
 * is counted, not timed, so an endless loop fails in the same way on every machine. The limits grow with the input, so
 * that plain quadratic code passes.
 */

const EFFECTS_PER_STEP_MAX = 5000;
const EFFECTS_PER_ITEM = 20;
/** An input of n items allows this much work times n²: eight iterations with calls for each pair of items. */
const WORK_PER_PAIR = 160;
/** The input raises the limit by at most this factor, which an endless loop reaches within seconds. */
const GROWTH_MAX = 80;
const LARGE_INPUT_FACTOR = 400;
/** Copying this many array elements costs as much as one iteration of an arithmetic loop. */
const ELEMENTS_PER_WORK = 4;

let isEnabled = true;
let iterations = 0;
let work = 0;
let factor = 1;
let costMin = 1;
/** The most iterations that one execution of a loop has reached in this step. */
let longestLoop = 0;
let input: unknown;
/** The input's size, which is computed only when a limit is reached. */
let itemCount: number | undefined;

/**
 * Starts counting for a new step. `stepInput` holds its state and event, or its arguments, as plain data that the step
 * can't change. `hasLargeInput` is for input that is larger than it looks, such as a log given by its length.
 */
export function resetStepLimits(stepInput?: unknown, hasLargeInput = false): void {
  input = stepInput;
  itemCount = undefined;
  factor = hasLargeInput ? LARGE_INPUT_FACTOR : 1;
  // Otherwise the watchdog would stop an arithmetic loop before the counter does.
  costMin = hasLargeInput ? LARGE_INPUT_FACTOR / GROWTH_MAX : 1;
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
  charge(cost > costMin ? cost : costMin);
  if (work <= factor * workMax || !isEnabled) return;
  const items = inputSize();
  const quadraticLimit = Math.min(WORK_PER_PAIR * items * items, GROWTH_MAX * workMax);
  const limit = Math.max(factor * workMax, quadraticLimit);
  if (work <= limit) return;
  // Let a short inner loop finish, so that the error points at the loop that doesn't.
  if (nth < longestLoop && work <= 2 * limit) return;
  throwViolation(new StepLimitError(iterations - 1, 'iterations', limit === quadraticLimit ? items : undefined));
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
  if (count <= EFFECTS_PER_STEP_MAX || !isEnabled) return;
  const limit = Math.max(EFFECTS_PER_STEP_MAX, EFFECTS_PER_ITEM * inputSize());
  if (count > limit) throwViolation(new StepLimitError(limit, 'messages, writes and other effects'));
}

function inputSize(): number {
  return (itemCount ??= countItems(input));
}

/** An object with more fields than this is a dictionary, such as a key-value store, and each field counts as an item. */
const RECORD_FIELDS_MAX = 30;

/** Counts the items in all the arrays, Maps, Sets and dictionaries of a plain value. */
export function countItems(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const isCollection = Array.isArray(value) || value instanceof Map || value instanceof Set;
  const items: unknown[] = isCollection ? [...value.values()] : Object.values(value);
  const ownItems = isCollection || items.length > RECORD_FIELDS_MAX ? items.length : 0;
  return items.reduce((count: number, item) => count + countItems(item), ownItems);
}
