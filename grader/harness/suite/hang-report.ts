import { locate, type SourceLocation } from '../cluster/code-error.ts';

/** Where a submission was hanging when it was killed. */
export interface HangReport {
  /** A description of the pending call or event. */
  readonly what?: string;
  readonly location?: SourceLocation;
}

const GLOBAL_KEY = 'the-consensus: stuck';

/** Installs a global function through which a debugger that has paused this thread can obtain a `HangReport`. */
export function installHangReporter(describePendingCall: () => string | undefined, files: readonly string[]): void {
  const report = (stack: string): string => {
    const what = describePendingCall();
    const location = locate(stack, files);
    return JSON.stringify({ ...(what !== undefined && { what }), ...(location && { location }) } satisfies HangReport);
  };
  Reflect.set(globalThis, GLOBAL_KEY, report);
}

/** The expression that the debugger evaluates. It yields a `HangReport` as JSON. */
export const HANG_REPORT_EXPRESSION = `Error.stackTraceLimit = 100, globalThis[${JSON.stringify(GLOBAL_KEY)}](String(new Error().stack))`;
