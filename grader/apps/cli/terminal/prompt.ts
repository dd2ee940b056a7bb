import { createInterface } from 'node:readline';

/** The reply to a prompt: a line, end of input (Ctrl-D) or Ctrl-C. */
export type PromptReply =
  | { readonly kind: 'line'; readonly text: string }
  | { readonly kind: 'ended' }
  | { readonly kind: 'interrupted' };

export interface Prompt {
  /** Asks a question. Input for which `isComplete` returns true is submitted without Enter. */
  readonly ask: (question: string, isComplete?: (text: string) => boolean) => Promise<PromptReply>;
  readonly close: () => void;
}

/** Opens a prompt for a series of questions. Lines typed ahead are buffered for later questions. */
export function openPrompt(
  input: NodeJS.ReadableStream = process.stdin,
  output: NodeJS.WritableStream = process.stderr,
): Prompt {
  // readline emits SIGINT for Ctrl-C only in terminal mode.
  const terminal = createInterface({ input, output, terminal: true, historySize: 0 });
  const buffered: PromptReply[] = [];
  let end: PromptReply | null = null;
  let resolvePending: ((reply: PromptReply) => void) | null = null;
  let isComplete = (_text: string): boolean => false;
  let wasAutoSubmitted = false;
  const deliver = (reply: PromptReply): void => {
    if (resolvePending) resolvePending(reply);
    else buffered.push(reply);
    resolvePending = null;
  };
  const finish = (reply: PromptReply): void => {
    // Keep the first reason: after Ctrl-C, closing readline calls this again.
    if (end) return;
    end = reply;
    deliver(reply);
  };
  terminal.on('line', (text) => {
    // While a question is pending, `line` fires only for a partial line cut off by end of input, which is dropped.
    if (!resolvePending && !(wasAutoSubmitted && text === '')) buffered.push({ kind: 'line', text });
  });
  input.on('keypress', () => {
    if (!resolvePending || !isComplete(terminal.line)) return;
    // If the user presses Enter anyway, it must not answer the next question.
    wasAutoSubmitted = true;
    terminal.write('\n');
  });
  terminal.on('close', () => finish({ kind: 'ended' }));
  terminal.on('SIGINT', () => {
    output.write('\n');
    finish({ kind: 'interrupted' });
    terminal.close();
  });
  return {
    ask: (question, isAnswer = () => false) => {
      isComplete = isAnswer;
      wasAutoSubmitted = false;
      const reply = buffered.shift();
      if (reply ?? end) return Promise.resolve(reply ?? end ?? { kind: 'ended' });
      return new Promise((resolve) => {
        resolvePending = resolve;
        terminal.question(question, (text) => deliver({ kind: 'line', text }));
      });
    },
    close: () => terminal.close(),
  };
}

export function isQuit(text: string): boolean {
  return /^\s*q(uit)?\s*$/i.test(text);
}

export type Confirmation = 'yes' | 'no' | 'interrupted';

/** Asks a yes/no question. Anything but `y` or `yes` means no, including end of input. Ctrl-C returns `interrupted`. */
export async function askYesNo(
  question: string,
  input?: NodeJS.ReadableStream,
  output?: NodeJS.WritableStream,
): Promise<Confirmation> {
  const prompt = openPrompt(input, output);
  const reply = await prompt.ask(question);
  prompt.close();
  if (reply.kind === 'interrupted') return 'interrupted';
  return reply.kind === 'line' && /^\s*y(es)?\s*$/i.test(reply.text) ? 'yes' : 'no';
}
