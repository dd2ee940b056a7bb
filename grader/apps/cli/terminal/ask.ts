import { openPrompt } from './prompt.ts';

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
