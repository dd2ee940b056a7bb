import { dirname, join } from 'node:path';
import { Project, ts } from 'ts-morph';
import type { TypeSlip } from '../../results/model.ts';
import { nearest } from '../../harness/kernel/nearest.ts';

/** What most likely goes wrong when the code runs: names and properties that don't exist, and calls without what they need. */
const NO_PROPERTY = new Set([2339, 2551]);
const NO_NAME = new Set([2304, 2552]);
const TELLING = new Set([
  2554, // Expected 2 arguments, but got 1.
  2561, // Object literal may only specify known properties, but … Did you mean to write …?
  2741, // Property … is missing in type … but required in type …
  2801, // This condition will always return true since this 'Promise<boolean>' is always defined.
  2820, // Type '"folower"' is not assignable to type … Did you mean '"follower"'?
]);
/** Two types are compared that have nothing in common. TypeScript thinks so of a field that is read again after an `await`, too. */
const NO_OVERLAP = 2367;
const FORGOT_AWAIT = 2773;

/** Code that lives without a type, such as an object that it fills by itself, says nothing about a name. */
const VAGUE = /type '(?:never|object|unknown|\{\})'/;

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  lib: ['lib.es2023.d.ts'],
  types: [],
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  allowImportingTsExtensions: true,
  noEmit: true,
  strict: true,
  noImplicitAny: false,
  skipLibCheck: true,
};

/** Where ts-morph has the language's types, in memory. */
const LIBRARY = '/node_modules/typescript/lib';
/** Half of them: arrays of numbers, such as `Uint8Array`, and `Intl`. Braces lie three deep in them. */
const RARE = /(?:declare namespace|interface) (Intl|\w*\d\w*Array)\w*[^{]*\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}/g;
/** What `#harness` hands on, of all protocols. */
const HANDED_ON = /^export (?:type )?\{([^}]*)\} from .*$/gm;

/** Reads the types of a graded file as an editor does. What TypeScript only finds untidy is left out, and so is what works all the same. */
export function slipsIn(path: string): readonly TypeSlip[] {
  const program = ts.createProgram([path], OPTIONS, hostFor(path));
  const source = program.getSourceFile(path);
  if (!source) return [];
  return program.getSemanticDiagnostics(source).flatMap((found) => {
    const message = tellingMessage(found, source, program);
    return message === undefined
      ? []
      : [{ line: source.getLineAndCharacterOfPosition(found.start ?? 0).line + 1, message }];
  });
}

/** The run that goes on needs the processor. So the compiler gets no types that the file can't come across, since neither it nor its contract names them. */
function hostFor(path: string): ts.CompilerHost {
  const files = new Project({ compilerOptions: OPTIONS }).getModuleResolutionHost();
  const wordsIn = (text = ''): readonly string[] => text.match(/\w+/g) ?? [];
  const known = new Set([path, join(dirname(path), 'contract.ts')].flatMap((file) => wordsIn(files.readFile(file))));
  const ifKnown = (declaration: string, names: string): string =>
    wordsIn(names).some((name) => known.has(name)) ? declaration : '';
  const textOf = (file: string): string | undefined => {
    const text = files.readFile(file);
    if (file.startsWith(LIBRARY)) return text?.replace(RARE, ifKnown);
    return file.endsWith('/grader/api/harness.ts') ? text?.replace(HANDED_ON, ifKnown) : text;
  };
  return {
    ...ts.createCompilerHost(OPTIONS),
    getDefaultLibLocation: () => LIBRARY,
    getSourceFile: (file, target) => {
      const text = textOf(file);
      return text === undefined ? undefined : ts.createSourceFile(file, text, target);
    },
  };
}

function tellingMessage(found: ts.Diagnostic, source: ts.SourceFile, program: ts.Program): string | undefined {
  const { code, start = 0, length = 0, messageText, relatedInformation = [] } = found;
  const message = typeof messageText === 'string' ? messageText : messageText.messageText;
  const name = source.text.slice(start, start + length);
  if (relatedInformation.some((one) => one.code === FORGOT_AWAIT)) return `${message} Did you forget to use 'await'?`;
  if (NO_NAME.has(code)) return name in globalThis ? undefined : message;
  if (NO_PROPERTY.has(code)) {
    // Of several types, some have it: the code may know which it is.
    if (typeof messageText !== 'string' || VAGUE.test(message) || isMade(name, source.text)) return undefined;
    return code === 2339 ? message + suggestion(name, start, source, program.getTypeChecker()) : message;
  }
  if (code === NO_OVERLAP)
    return literalsIn(message).some((literal) => isOnlyHere(literal, program)) ? message : undefined;
  return TELLING.has(code) ? message : undefined;
}

/** A field that the code adds by itself is there when it runs. */
function isMade(name: string, text: string): boolean {
  return new RegExp(String.raw`\.${name}\s*(?:[-+*/]|\?\?|\|\||&&)?=(?!=)`).test(text);
}

function literalsIn(message: string): readonly string[] {
  return Array.from(message.matchAll(/'"(\w+)"'/g), ([, literal = '']) => literal);
}

/** A word that nobody else knows is misspelt. */
function isOnlyHere(literal: string, program: ts.Program): boolean {
  const quoted = new RegExp(`['"]${literal}['"]`, 'g');
  return program.getSourceFiles().reduce((times, { text }) => times + (text.match(quoted)?.length ?? 0), 0) === 1;
}

/** TypeScript suggests nothing for `const { matchindex } = view`. */
function suggestion(name: string, start: number, source: ts.SourceFile, checker: ts.TypeChecker): string {
  const holder = patternAt(source, start)?.parent;
  if (!holder || ts.isBindingElement(holder)) return '';
  const properties = checker.getTypeAtLocation(holder.initializer ?? holder.type ?? holder).getProperties();
  const meant = nearest(
    name,
    properties.map((property) => property.name),
  );
  return meant === null ? '' : ` Did you mean '${meant}'?`;
}

function patternAt(node: ts.Node, start: number): ts.ObjectBindingPattern | undefined {
  const inner = ts.forEachChild(node, (child) =>
    child.pos <= start && start < child.end ? patternAt(child, start) : undefined,
  );
  return inner ?? (ts.isObjectBindingPattern(node) ? node : undefined);
}
