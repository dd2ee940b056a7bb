import { Script } from 'node:vm';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { NamedScript } from './protocol.ts';

/** Globals added by SES (Hardened JavaScript) that submissions must not see. */
const hiddenGlobals = ['Compartment', 'lockdown', 'harden'];

/** Evaluates untrusted code in an SES compartment that has only `globals` and the language's built-ins. */
export function evaluateInCompartment(
  { name, code }: NamedScript,
  globals: Readonly<Record<string, unknown>>,
  harness: object,
): LoadedModule {
  const compartment = new Compartment({ globals: { ...globals }, __options__: true });
  for (const hidden of hiddenGlobals) Reflect.deleteProperty(compartment.globalThis, hidden);
  const make = compartment.evaluate(wrapInFunction(code, globalNames(compartment.globalThis), name), {
    // Allow methods named `eval`. This is safe, because a compartment's `eval` is confined to the compartment.
    __rejectSomeDirectEvalExpressions__: false,
  }) as MakeModule;
  return make(harness);
}

/**
 * Evaluates trusted code outside any compartment, where it runs at full speed and can still share objects with the
 * submission.
 */
export function evaluateTrusted(code: string, name: string, harness: object): LoadedModule {
  const make = new Script(wrapInFunction(code, [], name)).runInThisContext() as MakeModule;
  return harden(make(harness));
}

type MakeModule = (harness: object) => LoadedModule;

/**
 * Wraps compiled code, which reads `$harness` and defines `$exports`, in a function. `child-code-host.ts` relies on
 * the number of lines added before the code.
 */
function wrapInFunction(code: string, globals: readonly string[], name: string): string {
  // Global lookups in a compartment are slow, so copy the globals into constants.
  const declarations = globals.length === 0 ? '' : `const { ${globals.join(', ')} } = globalThis; `;
  return `(function ($harness) { 'use strict'; ${declarations}return (() => {\n${code}\nreturn $exports; })(); })\n//# sourceURL=${name}\n`;
}

function globalNames(global: object): readonly string[] {
  // Strict mode forbids a constant named `eval`, and `globalThis` is the object being destructured.
  return Object.getOwnPropertyNames(global).filter(
    (name) => !['eval', 'globalThis'].includes(name) && /^[A-Za-z_$][\w$]*$/.test(name),
  );
}
