let translate = (stack: string): string => stack;

/** Node.js applies source maps to stack traces by itself. Other environments set a function that does. */
export function setStackTranslator(translator: (stack: string) => string): void {
  translate = translator;
}

/** Returns an error's stack trace in V8's format, with positions in the source files. */
export function stackTraceOf(error: Error): string {
  return translate(String(error.stack));
}
