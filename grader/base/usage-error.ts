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
