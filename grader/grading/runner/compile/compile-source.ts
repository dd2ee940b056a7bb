import { isBuiltin } from 'node:module';
import { basename, dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Program } from 'acorn';
import { build, type BuildFailure, type BuildResult, type Message, type Plugin } from 'esbuild';
import { NODE_TARGET } from '../../../base/node-version.js';
import { findMissingBrace } from '../../../base/source/find-missing-brace.ts';
import { pathIn } from '../../../base/system/relative-paths.ts';
import { nearest } from '../../../base/text/typos.ts';
import type { LoadProblem, Task } from '../../results/model.ts';
import { findPortabilityProblem } from '../portability/find-problem.ts';
import { codeFrame, excerpt } from './code-frame.ts';
import { harnessShimSource, toScript, type CompiledForm, type CompiledScript } from './compile-script.ts';
import { exportConstantsSource, exportReplacerSource } from './export-hooks.ts';
import { reexport } from './exported-names.ts';
import { HARNESS_NAME } from './harness-name.ts';
import { COUNT_ITERATION, insertLoopCounters } from './insert-loop-counters.ts';
import { isStateless } from './module-state.ts';
import { parseCode } from './parse-code.ts';
import { inlineSourceMap } from './source-map.ts';

const IMPORT_PLUGIN = 'submission-imports';
/** A generated module that refers to `HARNESS_NAME`, so that esbuild renames a learner's variable of that name. */
const RESERVED_NAMES = 'reserved-names';
const LOCAL_WARNING = 'Even if this works locally, it can fail when a course grades it.';
/** The default of `TaskManifest.iterationsMax`. It is high, because nothing is known about such a task's solutions. */
const ITERATIONS_MAX = 100_000_000;

export interface CompileTarget {
  readonly root: string;
  readonly task: Task;
  readonly form: CompiledForm;
  /** The compiled harness and its export names. */
  readonly harness: { readonly file: string; readonly names: readonly string[] };
  /** Rejects imports of Node.js's built-in modules. */
  readonly isForBrowser?: true;
}

export interface CompileResult {
  /** Why the file can't be graded. */
  readonly problem: LoadProblem | null;
  /** A warning that the code uses a feature that is unavailable in isolation. */
  readonly remark?: string;
  /** The task's functions that are still stubs, if any. */
  readonly stubs?: readonly string[];
}

export interface CompiledSource extends CompileResult {
  /** A module, or a `CompiledScript` as JSON. Absent if there is a problem. */
  readonly output?: string;
}

/** Compiles the text of a graded file without running it. Errors in the file are returned as `problem`. */
export async function compileSource(target: CompileTarget, source: string): Promise<CompiledSource> {
  const { task, root, form } = target;
  const displayPath = pathIn(root, task.submission);
  try {
    const result = await bundle(target, source);
    const missing = missingExports(result.metafile, task, displayPath);
    if (missing) return { problem: missing };
    const compiled = { code: outputOf(result, '.mjs'), map: outputOf(result, '.map') };
    const program = parseCode(compiled.code, 'module');
    const found = program && findPortabilityProblem(program, compiled.map);
    const module = program ? instrument(target, compiled, program, !found) : compiled;
    const output =
      form === 'script'
        ? JSON.stringify({
            ...(await toScript(module.code, module.map, displayPath)),
            isStateless: isStateless(program),
          })
        : withSourceMap(module, task.submission);
    const stubs = findStubs(compiled.code, task.manifest.exports);
    const remark = found && `${displayPath}:${found.line}:${found.column}: ${found.description}.`;
    return {
      problem: null,
      output,
      ...(stubs.length > 0 && { stubs }),
      ...(remark && { remark: form === 'module' ? `${LOCAL_WARNING} ${remark}` : remark }),
    };
  } catch (error) {
    const problem = problemFromError(error, source, displayPath, target.harness.names);
    if (!problem) throw error;
    return { problem };
  }
}

function instrument(
  { task, form, harness }: CompileTarget,
  compiled: CompiledScript,
  program: Program,
  isPortable: boolean,
): CompiledScript {
  // Code that isn't portable may keep state in a built-in object or in a module of Node.js.
  const constants = form === 'module' && isPortable ? exportConstantsSource(compiled.code, program) : '';
  const module = { ...compiled, code: compiled.code + exportReplacerSource(compiled.code, program) + constants };
  if (!harness.names.includes(COUNT_ITERATION)) return module;
  const { iterationsMax = ITERATIONS_MAX } = task.manifest;
  return insertLoopCounters(
    module,
    { iterationsMax, ...(form === 'module' && { harnessFile: harness.file }) },
    program,
  );
}

function bundle(target: CompileTarget, source: string) {
  const { task, form } = target;
  return build({
    stdin: {
      contents: disableDirectives(source),
      loader: 'ts',
      sourcefile: basename(task.submission),
      resolveDir: dirname(task.submission),
    },
    bundle: true,
    treeShaking: false,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    charset: 'utf8',
    sourcemap: 'external',
    outfile: 'compiled.mjs',
    write: false,
    metafile: true,
    logLevel: 'silent',
    // The workbook's tsconfig would preserve type imports that lack the `type` keyword.
    tsconfigRaw: { compilerOptions: { target: 'esnext' } },
    plugins: [submissionImports(target)],
    ...(form === 'script' && { inject: [RESERVED_NAMES], supported: { 'top-level-await': false } }),
  });
}

/**
 * Disables a shebang and any `sourceMappingURL` comment, which would make the compiler read an arbitrary file. Only the
 * last such comment counts, so an empty one is appended.
 */
function disableDirectives(source: string): string {
  const override = source.includes('sourceMappingURL') ? '\n//# sourceMappingURL=data:,{}' : '';
  return source.replace(/^#!/, '//') + override;
}

/** Allows imports of the harness and, outside isolation and browsers, Node.js built-ins. Type imports have already been erased. */
function submissionImports({ harness, form, isForBrowser }: CompileTarget): Plugin {
  return {
    name: IMPORT_PLUGIN,
    setup: (setup) => {
      setup.onResolve({ filter: /.*/ }, ({ path, kind, namespace }) => {
        if (kind === 'entry-point') return path === RESERVED_NAMES ? { path, namespace: RESERVED_NAMES } : undefined;
        if (path === '#harness') return { path, namespace: 'harness' };
        if (namespace === 'harness') return { path, external: true };
        if (isBuiltin(path))
          return form === 'module' && !isForBrowser
            ? { path, external: true }
            : { errors: [{ text: describeUnavailableBuiltin(path, isForBrowser) }] };
        return { errors: [{ text: describeUnavailableImport(path) }] };
      });
      setup.onLoad({ filter: /.*/, namespace: RESERVED_NAMES }, () => ({ contents: `${HARNESS_NAME};` }));
      // Listing the exports explicitly turns a mistyped import into a compile error.
      setup.onLoad({ filter: /.*/, namespace: 'harness' }, () => ({
        contents: form === 'module' ? reexport(harness.file, harness.names) : harnessShimSource(harness.names),
        loader: 'js',
      }));
    },
  };
}

function describeUnavailableImport(path: string): string {
  if (path.startsWith('#tasks/') || /(^|\/)contract(\.ts)?$/.test(path)) {
    return `${path} has only types and does not exist at run time. Import it with \`import type\`.`;
  }
  return `${path} is not available in this workbook; a part imports only its contract and #harness.`;
}

function describeUnavailableBuiltin(path: string, isForBrowser = false): string {
  const where = isForBrowser ? 'in a browser' : 'when a part is graded in isolation';
  return `${path} is not available ${where}. Use only the language itself, its contract and #harness.`;
}

/** Converts a build failure to a problem; null for any other error. */
function problemFromError(
  error: unknown,
  source: string,
  displayPath: string,
  names: readonly string[],
): LoadProblem | null {
  const [message] = (error as Partial<BuildFailure>).errors ?? [];
  return message ? problemFromMessage(message, source, displayPath, names) : null;
}

function problemFromMessage(
  message: Message,
  source: string,
  displayPath: string,
  names: readonly string[],
): LoadProblem {
  const position = codeFrame(message, source);
  const where = position ? `${displayPath}:${position.line}:${position.column}` : displayPath;
  const frame = position && {
    frame: position.frame,
    line: position.line,
    ...(position.caret && { caret: position.caret }),
  };
  const unknown = /^No matching export in ".*" for import "(.*)"$/.exec(message.text)?.[1];
  if (unknown !== undefined) {
    const suggestion = nearest(unknown, names);
    const hint = suggestion ? ` Did you mean \`${suggestion}\`?` : '';
    return { kind: 'import', message: `${where}: #harness exports no \`${unknown}\`.${hint}`, ...frame };
  }
  if (message.pluginName === IMPORT_PLUGIN) {
    return { kind: 'import', message: `${where}: ${message.text}`, ...frame };
  }
  if (message.text.startsWith('Top-level await')) {
    return {
      kind: 'syntax',
      message: `${where}: top-level \`await\` is not supported when a part is graded in isolation: move it into the function that needs it.`,
      ...frame,
    };
  }
  return (
    problemFromBraces(message, source, displayPath) ?? {
      kind: 'syntax',
      message: `${where} does not compile: ${message.text}.`,
      ...frame,
    }
  );
}

/** The compiler notices a missing brace only much later, so this points at the place that the indentation suggests. */
function problemFromBraces({ location }: Message, source: string, displayPath: string): LoadProblem | undefined {
  const brace = findMissingBrace(source);
  // An error before that place is another one.
  if (!brace || !location || location.line < brace.line) return undefined;
  const { line } = brace;
  return {
    kind: 'syntax',
    message: `${displayPath}:${line} does not compile: ${brace.message}`,
    ...excerpt(source, line),
    line,
  };
}

function missingExports(
  metafile: { outputs: Record<string, { exports: string[] }> },
  task: Task,
  displayPath: string,
): LoadProblem | null {
  const exported = Object.values(metafile.outputs).flatMap(({ exports }) => exports);
  // For a method such as `log.termAt`, only the exported object can be checked statically.
  const isObject = new Map(task.manifest.exports.map((name) => [name.replace(/\..*$/, ''), name.includes('.')]));
  const missing = [...isObject.keys()].filter((name) => !exported.includes(name));
  if (missing.length === 0) return null;
  const extraExports = exported.filter((name) => !isObject.has(name));
  const messages = missing.map((name) => {
    const suggestion = nearest(name, extraExports);
    return suggestion
      ? `${displayPath} does not export \`${name}\`. \`${suggestion}\` is exported; did you mean \`${name}\`?`
      : `${displayPath} does not export \`${name}\`. Write \`export ${isObject.get(name) ? `const ${name} = { … }` : `function ${name}`}\`, as contract.ts specifies.`;
  });
  return { kind: 'exports', message: messages.join('\n') };
}

/** Inlines the source map. It names the file by URL, because a path containing `#` or `?` would be misread. */
function withSourceMap(module: CompiledScript, file: string): string {
  const map = JSON.parse(module.map) as { sources: string[] };
  map.sources = map.sources.map((source) => (source.includes('harness:') ? source : pathToFileURL(file).href));
  return inlineSourceMap({ code: module.code, map: JSON.stringify(map) });
}

function outputOf({ outputFiles }: BuildResult<{ write: false }>, extension: string): string {
  return outputFiles.find(({ path }) => path.endsWith(extension))?.text ?? '';
}

/** Matches the compiler's output, which has no comments between statements and may add a number to the name. */
const STUB_CALL = /\bnotWritten\d*\("([\w$.]+)"\)/g;

/** Returns the exports that are stubs in a compiled file. */
function findStubs(compiled: string, exports: readonly string[]): readonly string[] {
  const stubs = new Set(Array.from(compiled.matchAll(STUB_CALL), ([, name]) => name));
  return exports.filter((name) => stubs.has(name));
}
