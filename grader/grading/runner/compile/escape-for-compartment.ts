import { simple } from 'acorn-walk';
import { parseCode } from './parse-code.ts';

/**
 * An SES compartment rejects source that resembles a dynamic import or an HTML comment, wherever it occurs. This
 * matches the last character of `import`, `<!--` or `-->`, which has no syntactic role in a name or a string.
 */
const CENSORED = /t(?<=\bimport)(?=\s*(?:\(|\/[/*]))|-(?<=<!--)|>(?<=-->)/g;

export function hasCensoredText(code: string): boolean {
  return code.search(CENSORED) >= 0;
}

/**
 * Rewrites a script so that a compartment accepts it, preserving its meaning and its line numbers. The script must come
 * from esbuild, which puts spaces around operators, and have no tagged templates, whose tags would see the escapes.
 */
export function escapeForCompartment(script: string): string {
  if (!hasCensoredText(script)) return script;
  // Names, strings and comments remain, and a Unicode escape is valid in all three.
  return constructCensoredRegExps(script).replaceAll(CENSORED, (last) => `\\u00${last.charCodeAt(0).toString(16)}`);
}

/** Moves censored patterns into strings, because an escape in a regular expression would show in its `source`. */
function constructCensoredRegExps(script: string): string {
  const program = parseCode(script, 'script');
  if (!program) return script;
  const literals: { readonly start: number; readonly end: number; readonly text: string }[] = [];
  simple(program, {
    Literal: ({ regex, start, end }) => {
      if (!regex || !hasCensoredText(script.slice(start, end))) return;
      // The name `RegExp` may be shadowed.
      literals.push({
        start,
        end,
        text: `(new (/./.constructor)(${JSON.stringify(regex.pattern)}, "${regex.flags}"))`,
      });
    },
  });
  literals.sort((a, b) => a.start - b.start);
  const pieces = literals.map(({ start, text }, i) => script.slice(literals[i - 1]?.end ?? 0, start) + text);
  return pieces.join('') + script.slice(literals.at(-1)?.end ?? 0);
}
