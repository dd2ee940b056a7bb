import { ts } from 'ts-morph';
import { readContract } from '../../../../grading/diagnosis/syntax/contract.ts';
import { findLintWarnings } from '../../../../grading/diagnosis/syntax/lint/find-warnings.ts';
import { ADDITIONS_FILE, LIBRARY } from '../../../../grading/diagnosis/syntax/type-errors.ts';
import { nodesIn } from '../../../../grading/diagnosis/syntax/value-sources.ts';
import { findMissingBrace } from '../../../../base/source/find-missing-brace.ts';
import { withoutFolders } from '../without-folders.ts';
import type { SourceText, WorkbookTypes } from './language-data.ts';

/** Positions are offsets in the source. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface CodeError extends Span {
  readonly message: string;
}

/** Plain text. */
export interface Description {
  readonly signature: string;
  readonly documentation: string;
}

export interface Completions {
  /** Where the text that a completion replaces starts. */
  readonly from: number;
  /** `rank` is lower for better matches, such as local variables. */
  readonly entries: readonly { readonly name: string; readonly rank: number }[];
}

export interface CallHelp extends Description {
  /** The parameter at the cursor, as offsets in `signature`. */
  readonly parameter: Span | undefined;
}

/** Answers the editor's questions about a learner's file. */
export interface EditorService {
  readonly errors: (file: SourceText) => readonly CodeError[];
  readonly completions: (file: SourceText, position: number) => Completions | undefined;
  readonly describeCompletion: (file: SourceText, position: number, name: string) => Description | undefined;
  readonly hover: (file: SourceText, position: number) => (Description & Span) | undefined;
  readonly callHelp: (file: SourceText, position: number) => CallHelp | undefined;
}

const GLOBALS = '/globals.d.ts';
const ERRORS_MAX = 100;
const HOVER_LENGTH_MAX = 2000;
/** How the description of a type's name starts. */
const TYPE_DECLARATION = /^(\(alias\) )?(interface|type) /;

/** TypeScript's declarations omit the last parameter, which is the depth to which types are spelt out. */
type QuickInfoAt = (path: string, position: number, lengthMax: number, depth: number) => ts.QuickInfo | undefined;

export function createEditorService(types: WorkbookTypes): EditorService {
  const open = createLanguageService(types);
  return {
    errors: (file) => {
      const service = open(file);
      const [syntactic, semantic] = [
        service.getSyntacticDiagnostics(file.path),
        service.getSemanticDiagnostics(file.path),
      ];
      const warnings = syntactic.length > 0 ? braceErrors(file.source) : lintErrors(service, file.path, semantic);
      const errors = [...syntactic, ...semantic].map(({ start = 0, length = 0, messageText }) => ({
        ...spanOf({ start, length }),
        message: withoutFolders(ts.flattenDiagnosticMessageText(messageText, '\n')),
      }));
      return [...warnings, ...errors].slice(0, ERRORS_MAX);
    },

    completions: (file, position) => {
      const found = open(file).getCompletionsAtPosition(file.path, position, {});
      if (!found) return undefined;
      // TypeScript pads the members of an untyped value with every word of the file, as warnings.
      const entries = found.entries.filter(({ kind }) => kind !== ts.ScriptElementKind.warning);
      return {
        from: found.optionalReplacementSpan?.start ?? position,
        entries: entries.map(({ name, sortText }) => ({ name, rank: Number.parseInt(sortText, 10) || 99 })),
      };
    },

    describeCompletion: (file, position, name) => {
      const details = open(file).getCompletionEntryDetails(file.path, position, name, {}, undefined, {}, undefined);
      return details && describe(details);
    },

    hover: (file, position) => {
      const service = open(file);
      const infoAt: QuickInfoAt = service.getQuickInfoAtPosition.bind(service);
      const info = infoAt(file.path, position, HOVER_LENGTH_MAX, 0);
      if (!info) return undefined;
      // Learners can't open the file that declares a type, so its fields are listed.
      const isType = TYPE_DECLARATION.test(ts.displayPartsToString(info.displayParts));
      const expanded = isType ? infoAt(file.path, position, HOVER_LENGTH_MAX, 1) : undefined;
      return { ...describe(expanded ?? info), ...spanOf(info.textSpan) };
    },

    callHelp: (file, position) => {
      const help = open(file).getSignatureHelpItems(file.path, position, {});
      const item = help?.items[help.selectedItemIndex];
      return item && describeCall(item, help.argumentIndex);
    },
  };
}

function contractOf(path: string): string {
  return path.replace(/[^/]*$/, 'contract.ts');
}

function lintErrors(
  service: ts.LanguageService,
  path: string,
  diagnostics: readonly ts.Diagnostic[],
): readonly CodeError[] {
  const program = service.getProgram();
  const source = program?.getSourceFile(path);
  if (!program || !source) return [];
  const file = { source, checker: program.getTypeChecker(), nodes: nodesIn(source) };
  const contract = readContract(program.getSourceFile(contractOf(path)), file);
  return findLintWarnings(file, contract, diagnostics).map(({ node, message }) => ({
    from: node.getStart(),
    to: node.end,
    message,
  }));
}

/** Marks the line at whose end a brace seems to be missing. */
function braceErrors(source: string): readonly CodeError[] {
  const brace = findMissingBrace(source);
  if (!brace) return [];
  const lines = source.split('\n').slice(0, brace.line);
  const to = lines.join('\n').trimEnd().length;
  return [{ from: to - (lines.at(-1) ?? '').trim().length, to, message: brace.message.replace(/^a/, 'A') }];
}

/** Returns a function that makes a file the only one being edited. The other files are parsed only once. */
function createLanguageService({
  files,
  options,
  globalDeclarations,
}: WorkbookTypes): (file: SourceText) => ts.LanguageService {
  let current: SourceText = { path: '', source: '' };
  let version = 0;
  const readFile = (path: string): string | undefined => {
    if (path === GLOBALS) return globalDeclarations;
    return path === current.path ? current.source : files[path];
  };
  const service = ts.createLanguageService({
    readFile,
    fileExists: (path) => readFile(path) !== undefined,
    getScriptFileNames: () => [GLOBALS, ADDITIONS_FILE, current.path, contractOf(current.path)],
    getProjectVersion: () => String(version),
    getScriptVersion: (path) => String(path === current.path ? version : 0),
    getScriptSnapshot: (path) => {
      const text = readFile(path);
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
    },
    getCompilationSettings: () => options,
    getDefaultLibFileName: () => `${LIBRARY}/${ts.getDefaultLibFileName(options)}`,
    getCurrentDirectory: () => '/',
    useCaseSensitiveFileNames: () => true,
  });
  return (file) => {
    if (file.path !== current.path || file.source !== current.source) version++;
    current = file;
    return service;
  };
}

function spanOf({ start, length }: ts.TextSpan): Span {
  return { from: start, to: start + length };
}

function describe({
  displayParts,
  documentation,
  tags = [],
}: Pick<ts.QuickInfo, 'displayParts' | 'documentation' | 'tags'>): Description {
  const paragraphs = [
    ts.displayPartsToString(documentation),
    ...tags.map(({ name, text }) => `@${name} ${ts.displayPartsToString(text)}`),
  ];
  return {
    signature: withoutFolders(ts.displayPartsToString(displayParts)).replace(
      /^\(alias\) |\n(import|export) [\w$]+$/g,
      '',
    ),
    documentation: paragraphs.join('\n\n').trim(),
  };
}

function describeCall(item: ts.SignatureHelpItem, argumentIndex: number): CallHelp {
  const prefix = ts.displayPartsToString(item.prefixDisplayParts);
  const parameters = item.parameters.map(({ displayParts }) => ts.displayPartsToString(displayParts));
  const index = item.isVariadic ? Math.min(argumentIndex, parameters.length - 1) : argumentIndex;
  const from = parameters.slice(0, index).reduce((length, text) => length + `${text}, `.length, prefix.length);
  const active = parameters[index];
  return {
    signature: prefix + parameters.join(', ') + ts.displayPartsToString(item.suffixDisplayParts),
    documentation: describe(item).documentation,
    parameter: active === undefined ? undefined : { from, to: from + active.length },
  };
}
