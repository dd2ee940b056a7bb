import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import { askWorker } from '../language/connection.ts';
import { renderDescription } from './describe.ts';

/** The start of a name, or a place where only a few things can follow: a dot or an opening quote. */
const TRIGGER = /(?<![\w$])[A-Za-z_$][\w$]*$|\.$|(?<=[\s([])['"]$/;

/** Offers TypeScript's completions while the learner types, and on Ctrl-Space. */
export function completion(path: string): Extension {
  return autocompletion({ icons: false, override: [(context) => complete(path, context).catch(() => null)] });
}

async function complete(path: string, context: CompletionContext): Promise<CompletionResult | null> {
  if (!context.explicit && !context.matchBefore(TRIGGER)) return null;
  const { pos, state } = context;
  const file = { path, source: state.doc.toString() };
  const found = await askWorker(file.source, async (worker) =>
    context.aborted ? undefined : worker.completions(file, pos),
  );
  if (!found) return null;
  const describe = async (name: string): Promise<HTMLElement | null> => {
    const description = await askWorker(file.source, (worker) => worker.describeCompletion(file, pos, name)).catch(
      () => undefined,
    );
    return description ? renderDescription(description) : null;
  };
  return {
    from: found.from,
    options: found.entries.map(({ name, rank }) => ({ label: name, boost: -rank, info: () => describe(name) })),
    validFor: /^[\w$]*$/,
  };
}
