import { dirname, join } from 'node:path';
import { Project, ts } from 'ts-morph';
import { maskComments } from '../../../base/source/mask-comments.ts';
import { nearest } from '../../../base/text/typos.ts';
import type { FoundTypeError } from '../../results/model.ts';
import { findMissingAwaits, findWronglyAsync } from './async-misuse.ts';
import { functionsReaching, readContract } from './contract.ts';
import { findLintWarnings } from './lint/find-warnings.ts';
import { findMissingFields } from './missing-fields.ts';
import { lineOf, nodesIn, type TypedFile } from './value-sources.ts';
import { describeWrongArgument } from './wrong-argument.ts';

/** Declares the built-ins that Node.js has, but that the `esnext` library of ts-morph's TypeScript lacks. */
export const LIBRARY_ADDITIONS = `
interface IteratorConstructor {
  /** Returns an iterator over the items of each iterable in turn. */
  concat<T extends Iterable<unknown>[]>(
    ...iterables: T
  ): IteratorObject<T[number] extends Iterable<infer Item> ? Item : never, undefined, unknown>;
}
interface JSON {
  parse(text: string, reviver: (this: any, key: string, value: any, context: { source?: string }) => any): any;
  /** Wraps the JSON text of a primitive, which \`JSON.stringify\` then writes unchanged. */
  rawJSON(text: string): { readonly rawJSON: string };
  isRawJSON(value: unknown): value is { readonly rawJSON: string };
}
interface ErrorConstructor {
  captureStackTrace(target: object, constructor?: Function): void;
  prepareStackTrace?: (error: Error, frames: any[]) => any;
  stackTraceLimit: number;
}
`;

/** TypeScript error codes that usually mean a runtime bug: unknown properties, unknown names and missing arguments. */
const NO_PROPERTY = new Set([2339, 2551]);
const NO_NAME = new Set([2304, 2552]);
const ALWAYS_REPORTED = new Set([
  2554, // Expected 2 arguments, but got 1.
  2561, // Object literal may only specify known properties, but … Did you mean to write …?
  2741, // Property … is missing in type … but required in type …
  2801, // This condition will always return true since this 'Promise<boolean>' is always defined.
  2820, // Type '"folower"' is not assignable to type … Did you mean '"follower"'?
]);
/**
 * A comparison of types with no overlap. TypeScript also reports this, wrongly, for a narrowed field that is read again
 * after an `await`.
 */
const NO_OVERLAP = 2367;
const WRONG_ARGUMENT = 2345;
const FORGOT_AWAIT = 2773;
/** The errors that name a field which an object lacks. */
const LACKS_FIELD = new Set([2561, 2741]);

/** A missing property on these types doesn't indicate a typo: the code may fill an untyped object itself. */
const UNTYPED_OBJECT = /type '(?:never|object|unknown|\{\})'/;

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ESNext,
  lib: ['lib.esnext.d.ts'],
  types: [],
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  allowImportingTsExtensions: true,
  noEmit: true,
  strict: true,
  noImplicitAny: false,
  skipLibCheck: true,
};

/** The in-memory folder in which ts-morph keeps the standard library's types. */
export const LIBRARY = '/node_modules/typescript/lib';
/** The file of `LIBRARY_ADDITIONS`. Nothing refers to it, so a program must list it. */
export const ADDITIONS_FILE = `${LIBRARY}/additions.d.ts`;
/**
 * Matches the declarations of typed arrays, `Intl` and `Temporal`, which make up over half of the library. Their braces
 * nest up to three deep.
 */
const RARE_DECLARATIONS =
  /(?:declare namespace|interface) (Intl|Temporal|\w*\d\w*Array)\w*[^{]*\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}/g;
/** Matches the re-exports of `#harness`, which cover all protocols. */
const RE_EXPORTS = /^export (?:type )?\{([^}]*)\} from .*$/gm;

export interface TypeCheckEnvironment {
  /** Reads the workbook's files, and the standard library's from `LIBRARY`. */
  readonly host: ts.CompilerHost;
  /** Has the names of Node.js's globals as keys. They are not declared, but using one is no error. */
  readonly globals: object;
}

/**
 * Type-checks a graded file, also against its task's contract. Returns only the errors that are likely to be bugs, and
 * none if the compiler throws, for example on deeply nested types.
 */
export function findTypeErrors(path: string, environment = diskEnvironment()): readonly FoundTypeError[] {
  try {
    return checkFile(path, environment);
  } catch {
    // A file may have been left partly bound.
    parsedFiles.clear();
    return [];
  }
}

export function diskEnvironment(): TypeCheckEnvironment {
  const library = new Project({ compilerOptions: OPTIONS }).getModuleResolutionHost();
  const host = ts.createCompilerHost(OPTIONS);
  host.getDefaultLibLocation = () => LIBRARY;
  host.readFile = (file) =>
    file === ADDITIONS_FILE ? LIBRARY_ADDITIONS : (file.startsWith(LIBRARY) ? library : ts.sys).readFile(file);
  return { host, globals: globalThis };
}

function checkFile(path: string, { host, globals }: TypeCheckEnvironment): readonly FoundTypeError[] {
  const contractPath = join(dirname(path), 'contract.ts');
  const program = ts.createProgram([path, contractPath, ADDITIONS_FILE], OPTIONS, trimHost(host, path, contractPath));
  const source = program.getSourceFile(path);
  if (!source) return [];
  const diagnostics = program.getSemanticDiagnostics(source);
  const file = { source, checker: program.getTypeChecker(), nodes: nodesIn(source) };
  const contract = readContract(program.getSourceFile(contractPath), file);
  const errorAt = (
    node: ts.Node,
    message: string,
    kind?: FoundTypeError['kind'],
    effects: readonly ts.Node[] = [node],
  ): FoundTypeError => {
    const functions = [...new Set(effects.flatMap((effect) => functionsReaching(effect.getStart(), contract, file)))];
    const lines = effects.map(runningLinesOf);
    return {
      line: lineOf(node),
      message,
      ...(kind && { kind }),
      ...(functions.length > 0 && { functions }),
      ...(lines.every((some) => some !== undefined) && { runsOn: lines.flat() }),
    };
  };
  const nodeAt = (position = 0): ts.Node =>
    file.nodes.findLast((node) => node.getStart() <= position && position < node.end) ?? source;
  const missing = findMissingFields(file, contract, diagnostics);
  const isRepeated = (code: number, message: string): boolean =>
    LACKS_FIELD.has(code) && missing.some(({ fields }) => fields.some((field) => message.includes(`'${field}'`)));
  const warnings = findLintWarnings(file, contract, diagnostics);
  const isMissingImport = ({ start }: ts.Diagnostic): boolean =>
    warnings.some(({ kind, node }) => kind === 'missing-import' && node.getStart() === start);
  return [
    ...missing.map(({ node, message }) => errorAt(node, message, 'missing-field')),
    ...findMissingAwaits(file, contract).map(({ node, message }) => errorAt(node, message, 'missing-await')),
    ...findWronglyAsync(contract).map(({ node, name }) =>
      errorAt(node, `${name} must not be async: contract.ts declares it synchronous.`, 'async-function'),
    ),
    ...warnings.map(({ node, message, kind, effects }) => errorAt(node, message, kind ?? 'lint', effects)),
    ...diagnostics.flatMap((diagnostic) => {
      const message = reportableMessage(diagnostic, file, program, globals);
      return message === undefined || isRepeated(diagnostic.code, message) || isMissingImport(diagnostic)
        ? []
        : errorAt(nodeAt(diagnostic.start), message);
    }),
  ];
}

/**
 * Makes a compiler host drop rare library types and `#harness` re-exports unless the file or its task's
 * `contract.ts` mentions them. This leaves more CPU for the tests that are still running.
 */
function trimHost(host: ts.CompilerHost, path: string, contractPath: string): ts.CompilerHost {
  const wordsIn = (text = ''): readonly string[] => text.match(/\w+/g) ?? [];
  // Words in the contract's comments would match unrelated type names.
  const contract = maskComments(host.readFile(contractPath) ?? '');
  const mentioned = new Set([...wordsIn(host.readFile(path)), ...wordsIn(contract)]);
  const keepIfMentioned = (declaration: string, names: string): string =>
    wordsIn(names).some((name) => mentioned.has(name)) ? declaration : '';
  const textOf = (file: string): string | undefined => {
    const text = host.readFile(file);
    if (file.startsWith(LIBRARY)) return text?.replace(RARE_DECLARATIONS, keepIfMentioned);
    return file.endsWith('/grader/api/harness.ts') ? text?.replace(RE_EXPORTS, keepIfMentioned) : text;
  };
  return {
    ...host,
    jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
    getSourceFile: (file, target) => {
      const text = textOf(file);
      return text === undefined ? undefined : parseOnce(file, text, target);
    },
  };
}

/** Parsing and binding the library and the harness take most of a check's time, and they rarely change. */
const parsedFiles = new Map<string, ts.SourceFile>();

function parseOnce(file: string, text: string, options: ts.ScriptTarget | ts.CreateSourceFileOptions): ts.SourceFile {
  const known = parsedFiles.get(file);
  if (known?.text === text) return known;
  const parsed = ts.createSourceFile(file, text, options);
  parsedFiles.set(file, parsed);
  return parsed;
}

function reportableMessage(
  diagnostic: ts.Diagnostic,
  file: TypedFile,
  program: ts.Program,
  globals: object,
): string | undefined {
  const { code, start = 0, length = 0, messageText, relatedInformation = [] } = diagnostic;
  const message = typeof messageText === 'string' ? messageText : messageText.messageText;
  const name = file.source.text.slice(start, start + length);
  if (relatedInformation.some((one) => one.code === FORGOT_AWAIT)) return `${message} Did you forget to use 'await'?`;
  if (NO_NAME.has(code)) return name in globals ? undefined : message;
  if (NO_PROPERTY.has(code)) {
    // A chained message means that only some members of a union lack the property, and the code may know which member
    // it has.
    if (typeof messageText !== 'string' || UNTYPED_OBJECT.test(message) || isAssigned(name, file.source.text))
      return undefined;
    return code === 2339 ? message + suggestProperty(name, start, file) : message;
  }
  if (code === WRONG_ARGUMENT) return describeWrongArgument(diagnostic, file);
  if (code === NO_OVERLAP)
    return literalsIn(message).some((literal) => occursOnce(literal, program)) ? message : undefined;
  return ALWAYS_REPORTED.has(code) ? message : undefined;
}

/** Whether the code assigns the property itself, in which case it exists at run time. */
function isAssigned(name: string, text: string): boolean {
  return new RegExp(String.raw`\.${name}\s*(?:[-+*/]|\?\?|\|\||&&)?=(?!=)`).test(text);
}

function literalsIn(message: string): readonly string[] {
  return Array.from(message.matchAll(/'"(\w+)"'/g), ([, literal = '']) => literal);
}

/** A string literal that occurs only once in the whole program is probably misspelt. */
function occursOnce(literal: string, program: ts.Program): boolean {
  const quoted = new RegExp(`['"]${literal}['"]`, 'g');
  return program.getSourceFiles().reduce((count, { text }) => count + (text.match(quoted)?.length ?? 0), 0) === 1;
}

/** Suggests a similar property name, which TypeScript doesn't do for `const { matchindex } = view`. */
function suggestProperty(name: string, start: number, { nodes, checker }: TypedFile): string {
  const declaration = nodes
    .filter(ts.isObjectBindingPattern)
    .findLast(({ pos, end }) => pos <= start && start < end)?.parent;
  if (!declaration || ts.isBindingElement(declaration)) return '';
  const properties = checker
    .getTypeAtLocation(declaration.initializer ?? declaration.type ?? declaration)
    .getProperties();
  const closest = nearest(
    name,
    properties.map((property) => property.name),
  );
  return closest === null ? '' : ` Did you mean '${closest}'?`;
}

/**
 * Returns the lines of which at least one runs if the node does: those of its statement, or of its function if it is
 * part of the signature. A type has none. Returns undefined outside functions, where code runs when the file loads.
 */
export function runningLinesOf(node: ts.Node): readonly number[] | undefined {
  if (ts.findAncestor(node, ts.isPartOfTypeNode)) return [];
  if (node.kind === ts.SyntaxKind.CloseBraceToken) return [lineOf(node)];
  if (!ts.findAncestor(node, ts.isFunctionLike)) return undefined;
  const unit = ts.findAncestor(node, (one) => ts.isStatement(one) || ts.isFunctionLike(one)) ?? node;
  const first = lineOf(unit);
  const last = unit.getSourceFile().getLineAndCharacterOfPosition(unit.end).line + 1;
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}
