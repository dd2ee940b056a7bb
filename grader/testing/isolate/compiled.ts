import { buildSync } from 'esbuild';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import * as harness from '../../api/harness.ts';
import { harnessShimSource, toScript } from '../../grading/runner/compile/compile-script.ts';
import { isStateless } from '../../grading/runner/compile/module-state.ts';
import { parseCode } from '../../grading/runner/compile/parse-code.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { scratchFolder } from '../scratch.ts';
import { realBundle } from '../workbook.ts';
import type { HostedCode } from '../../grading/isolate/protocol.ts';
import { NODE_TARGET } from '../../base/node-version.js';

const grader = fileURLToPath(new URL('../..', import.meta.url));
const solutions = join(grader, '../solutions');
const references = {
  'task-01-log-replication': 'log-replication.ts',
  'task-02-log-matching': 'log-matching.ts',
  'task-03-commitment': 'commitment.ts',
  'task-04-state-machine': 'state-machine.ts',
  'task-05-election-restriction': 'election.ts',
} as const;

/** A submission compiled both as scripts for a child process and as modules for this process. */
export interface CompiledTestSubmission {
  /** The scripts for the child process. */
  readonly hostedCode: HostedCode;
  readonly file: string;
  /** Module URLs of the submission and the reference solutions. */
  readonly submission: string;
  readonly references: Readonly<Record<string, string>>;
}

/**
 * The node module (`part`) that a submission implements, and its exports. To let a reference solution handle selected
 * calls, `task` must name a task that has one.
 */
type Contract = Pick<HostedCode, 'part' | 'exports'> & Partial<Pick<HostedCode, 'task'>>;

/** Returns the path of the bundled host program, and a function that compiles a submission for it. */
export function compileHost(): {
  readonly file: string;
  readonly compile: (text: string, contract: Contract) => Promise<CompiledTestSubmission>;
} {
  const folder = scratchFolder();
  const options = {
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    outdir: folder,
    outExtension: { '.js': '.mjs' },
  } as const;
  buildSync({ ...options, entryPoints: { harness: join(grader, 'api/harness.ts') } });
  writeFileSync(join(folder, 'named.mjs'), harnessShimSource(Object.keys(harness)));
  const harnessAsImport = {
    alias: { '#harness': join(folder, 'harness.mjs') },
    external: [join(folder, 'harness.mjs')],
  };
  const harnessAsVariable = { alias: { '#harness': join(folder, 'named.mjs') } };
  const compiled = Object.entries(references).map(([task, file]) => {
    const entryPoints = { [task]: join(solutions, task, file) };
    buildSync({ ...options, ...harnessAsImport, entryPoints });
    const { outputFiles } = buildSync({
      ...options,
      ...harnessAsVariable,
      entryPoints,
      format: 'iife',
      globalName: '$exports',
      write: false,
    });
    return { task, url: pathToFileURL(join(folder, `${task}.mjs`)).href, script: outputFiles[0]?.text ?? '' };
  });
  let count = 0;
  const compileTestSubmission = async (text: string, contract: Contract): Promise<CompiledTestSubmission> => {
    const file = join(folder, `submission-${++count}.mjs`);
    writeFileSync(file, text);
    const { outputFiles } = buildSync({
      ...options,
      ...harnessAsVariable,
      entryPoints: [file],
      sourcemap: 'external',
      write: false,
    });
    const [map, code] = ['.map', '.mjs'].map(
      (extension) => outputFiles.find(({ path }) => path.endsWith(extension))?.text ?? '',
    );
    const script = await toScript(code ?? '', map ?? '', 'submission');
    return {
      hostedCode: {
        task: 'a-task',
        ...contract,
        submission: { file, ...script, isStateless: isStateless(parseCode(code ?? '', 'module')) },
        own: {},
        references: Object.fromEntries(compiled.map(({ task, script: source }) => [task, source])),
      },
      file,
      submission: pathToFileURL(file).href,
      references: Object.fromEntries(compiled.map(({ task, url }) => [task, url])),
    };
  };
  return { file: toolkitIn(realBundle()).host, compile: compileTestSubmission };
}
