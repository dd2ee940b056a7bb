import { writeFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { basename, dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import type { BuildFailure, BuildResult, Message, Plugin } from 'esbuild';
import { EXCHANGE } from '../../harness/cluster/exchange.ts';
import type { LoadProblem, Task } from '../../results/model.ts';
import { nearest } from '../../harness/kernel/nearest.ts';
import { sealedCode } from '../../workbook/sealed-files.ts';
import { harnessOfScript, toScript, type CompiledForm } from './compile-script.ts';
import { pathIn } from '../../support/path-in.ts';
import { codeFrame } from './code-frame.ts';
import { reexport } from './exported-names.ts';
import { namesWrittenOut, refusedInIsolation } from '../in-isolation.ts';
import { sourceOf } from '../source-of.ts';

const IMPORT_PLUGIN = 'submission-imports';

export interface SubmissionTarget {
  readonly root: string;
  readonly task: Task;
  /** Where the compiled file goes: a module, or a `CompiledScript` as JSON. */
  readonly outfile: string;
  readonly form: CompiledForm;
  /** The compiled harness, and the names that it offers. */
  readonly harness: { readonly file: string; readonly names: readonly string[] };
}

export interface Compiled {
  /** Why the file can't be graded. */
  readonly problem: LoadProblem | null;
  /** What of it can't work in isolation, where courses grade; absent where nothing is seen. */
  readonly remark?: string;
}

/** Compiles the file to be graded, or says why that can't be done. Nothing of it is run. */
export async function compileSubmission(target: SubmissionTarget): Promise<Compiled> {
  const { task, outfile, root, form } = target;
  const shown = pathIn(root, task.submission);
  const source = sealedCode(root, task.submission) ?? (await sourceOf(task, root, form));
  if (typeof source !== 'string') return { problem: source };
  // Beside the other, it takes no time of its own.
  const apart = form === 'module' ? remarkApart(target, source, shown) : null;
  try {
    const result = await bundle(target, source);
    const missing = missingExports(result.metafile, task, shown);
    if (missing) return { problem: missing };
    await writeFile(
      outfile,
      form === 'script'
        ? JSON.stringify(await toScript(exchangeable(outputOf(result, '.mjs')), outputOf(result, '.map'), shown))
        : withSourceMap(result, task.submission),
    );
    return { problem: null, ...(apart ? await apart : remarkOn(result, shown)) };
  } catch (error) {
    const problem = problemIn(error, source, shown, target.harness.names);
    if (!problem) throw error;
    return { problem };
  }
}

/** What a learner hears at home of what a course would refuse. */
async function remarkApart(target: SubmissionTarget, source: string, shown: string): Promise<Pick<Compiled, 'remark'>> {
  const { remark } = await bundle({ ...target, form: 'script' }, source).then(
    (result) => remarkOn(result, shown),
    (error: unknown) => ({ remark: problemIn(error, source, shown, target.harness.names)?.message }),
  );
  return remark === undefined ? {} : { remark: `This works locally, but will fail when a course grades it. ${remark}` };
}

function remarkOn(result: BuildResult<{ write: false }>, shown: string): Pick<Compiled, 'remark'> {
  const refused = refusedInIsolation(outputOf(result, '.mjs'), outputOf(result, '.map'));
  return refused ? { remark: `${shown}:${refused.line}:${refused.column}: ${refused.what}.` } : {};
}

function bundle({ task, harness, form }: SubmissionTarget, source: string) {
  return build({
    stdin: {
      contents: asModule(source),
      loader: 'ts',
      sourcefile: basename(task.submission),
      resolveDir: dirname(task.submission),
    },
    bundle: true,
    treeShaking: false,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    charset: 'utf8',
    sourcemap: 'external',
    outfile: 'compiled.mjs',
    write: false,
    metafile: true,
    logLevel: 'silent',
    // The workbook's own settings would keep an import of a type that lacks the word `type`.
    tsconfigRaw: { compilerOptions: { target: 'es2023' } },
    plugins: [submissionImports(harness, form)],
    ...(form === 'script' && { define: namesWrittenOut, supported: { 'top-level-await': false } }),
  });
}

/**
 * Two things in a text are for other programs: its first line names a shell's interpreter, and a comment a source map, which the compiler
 * would read from wherever it is said to be. Both are made harmless, and places stay as they are: `\x73` is an `s` to a text that has the same in it.
 */
function asModule(source: string): string {
  return source.replace(/^#!/, '//').replaceAll(/(?<=\/[/*][#@] )s(?=ourceMappingURL=)/g, '\\x73');
}

/** A submission imports the harness and, outside isolation, Node.js's own modules. Imports of types are gone by now. */
function submissionImports(harness: SubmissionTarget['harness'], form: CompiledForm): Plugin {
  return {
    name: IMPORT_PLUGIN,
    setup: (setup) => {
      setup.onResolve({ filter: /.*/ }, ({ path, kind, namespace }) => {
        if (kind === 'entry-point') return undefined;
        if (path === '#harness') return { path, namespace: 'harness' };
        if (namespace === 'harness') return { path, external: true };
        if (isBuiltin(path))
          return form === 'module' ? { path, external: true } : { errors: [{ text: notInIsolation(path) }] };
        return { errors: [{ text: unavailable(path) }] };
      });
      // Through a module of names, a mistyped one is found now and not as a puzzle at run time.
      setup.onLoad({ filter: /.*/, namespace: 'harness' }, () => ({
        contents: form === 'module' ? reexport(harness.file, harness.names) : harnessOfScript(harness.names),
        loader: 'js',
      }));
    },
  };
}

function unavailable(path: string): string {
  if (path.startsWith('#tasks/') || /(^|\/)contract(\.ts)?$/.test(path)) {
    return `${path} has only types and does not exist at run time. Import it with \`import type\`.`;
  }
  return `${path} is not available in this workbook; a part imports only its contract and #harness.`;
}

function notInIsolation(path: string): string {
  return `${path} is not available when a part is graded in isolation. Use only the language itself, its contract and #harness.`;
}

/** Null where it is no mistake of the file's. */
function problemIn(error: unknown, source: string, shown: string, names: readonly string[]): LoadProblem | null {
  const [message] = (error as Partial<BuildFailure>).errors ?? [];
  return message ? problemOf(message, source, shown, names) : null;
}

function problemOf(message: Message, source: string, shown: string, names: readonly string[]): LoadProblem {
  const place = codeFrame(message, source);
  const where = place ? `${shown}:${place.line}:${place.column}` : shown;
  const frame = place && { frame: place.frame, line: place.line };
  const unknown = /^No matching export in ".*" for import "(.*)"$/.exec(message.text)?.[1];
  if (unknown !== undefined) {
    const meant = nearest(unknown, names);
    const hint = meant ? ` Did you mean \`${meant}\`?` : '';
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
  return { kind: 'syntax', message: `${where} does not compile: ${message.text}.`, ...frame };
}

function missingExports(
  metafile: { outputs: Record<string, { exports: string[] }> },
  task: Task,
  shown: string,
): LoadProblem | null {
  const exported = Object.values(metafile.outputs).flatMap(({ exports }) => exports);
  // Of `log.termAt`, a function of an exported object, only the object can be seen before the code runs.
  const isObject = new Map(task.manifest.exports.map((name) => [name.replace(/\..*$/, ''), name.includes('.')]));
  const missing = [...isObject.keys()].filter((name) => !exported.includes(name));
  if (missing.length === 0) return null;
  const spare = exported.filter((name) => !isObject.has(name));
  const sentences = missing.map((name) => {
    const meant = nearest(name, spare);
    return meant
      ? `${shown} does not export \`${name}\`. \`${meant}\` is exported; did you mean \`${name}\`?`
      : `${shown} does not export \`${name}\`. Write \`export ${isObject.get(name) ? `const ${name} = { … }` : `function ${name}`}\`, as contract.ts specifies.`;
  });
  return { kind: 'exports', message: sentences.join('\n') };
}

/** The compiler makes variables of all that stands at top level, so what is exported can be exchanged from within. */
function exchangeable(module: string): string {
  const [, list = ''] = /export \{([^{}]*)\};\s*$/.exec(module) ?? [];
  const names = [...list.matchAll(/([\w$]+)(?: as ([\w$]+))?/g)].map(
    ([, local = '', name = local]) => `${local} = by(${local}, "${name}");`,
  );
  return names.length === 0 ? module : `${module}export const ${EXCHANGE} = (by) => { ${names.join(' ')} };\n`;
}

/** The map names the file by URL: a relative path would be misread with a `#` or `?` in it. */
function withSourceMap(result: BuildResult<{ write: false }>, file: string): string {
  const map = JSON.parse(outputOf(result, '.map')) as { sources: string[] };
  map.sources = map.sources.map((source) => (source.includes('harness:') ? source : pathToFileURL(file).href));
  const encoded = Buffer.from(JSON.stringify(map)).toString('base64');
  return `${exchangeable(outputOf(result, '.mjs'))}//# sourceMappingURL=data:application/json;base64,${encoded}\n`;
}

function outputOf({ outputFiles }: BuildResult<{ write: false }>, ending: string): string {
  return outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? '';
}
