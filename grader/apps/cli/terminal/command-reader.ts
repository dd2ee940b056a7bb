import { createInterface } from 'node:readline';
import type { Terminal } from './terminal.ts';

const PROMPT = '> ';

export interface CommandReader {
  /** Returns null when the input has ended. */
  readonly read: () => Promise<string | null>;
  /** Prints above a line that is being typed. */
  readonly print: Terminal['print'];
  readonly close: () => void;
}

/** Reads typed or piped lines. Piped ones are echoed, so that the output looks the same. */
export function openCommandReader(terminal: Terminal): CommandReader {
  const { canAsk } = terminal;
  const reader = createInterface({ input: process.stdin, prompt: PROMPT, ...(canAsk && { output: process.stderr }) });
  const lines: AsyncIterator<string, undefined> = reader[Symbol.asyncIterator]();
  let canPrompt = canAsk;
  let isPrompting = false;
  reader.on('close', () => (canPrompt = false));
  // While readline has the terminal, Ctrl-C sends no signal.
  reader.on('SIGINT', () => {
    if (!isPrompting || reader.line === '') return void process.emit('SIGINT');
    // Clear the line, as a shell does: move to its end, and delete to its start.
    reader.write('', { ctrl: true, name: 'e' });
    reader.write('', { ctrl: true, name: 'u' });
  });
  // Ignore Ctrl-Z. readline would suspend this process but not npx, so the shell would never get the terminal back.
  reader.on('SIGTSTP', () => undefined);
  return {
    read: async () => {
      isPrompting = true;
      if (canPrompt) reader.prompt(true);
      const { done, value } = await lines.next();
      isPrompting = false;
      // This erases the prompt if no line was typed after it.
      terminal.status(null);
      if (done) return null;
      if (!canAsk && value.trim() !== '') terminal.print([PROMPT + value]);
      return value;
    },
    print: (text) => {
      terminal.status(null);
      terminal.print(text);
      if (isPrompting && canPrompt) reader.prompt(true);
    },
    close: () => reader.close(),
  };
}
