/** An option or input file is invalid or ambiguous. It is shown as its message, never as a stack trace. */
export class UsageError extends Error {}

/** Runs `read`, and puts `context` before the message of any UsageError that it throws. */
export function withContext<T>(context: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${context} ${error.message}`) : error;
  }
}

/** Runs `read`, and returns null if it throws a UsageError. */
export function nullIfInvalid<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}

export function requireInteger(name: string, value: unknown, min: number, max: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
  if (Array.isArray(value)) throw new UsageError(`${name} can be given only once.`);
  throw new UsageError(`${name} needs a whole number from ${min} to ${max}, such as ${name} ${Math.min(7, max)}.`);
}
