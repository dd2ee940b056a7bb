import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { scratchFolder } from '../scratch.ts';

/* Stands in for GitHub Actions and Kubernetes: runs a recipe's own commands on two shards, and retries each once. */

export type Variables = Readonly<Record<string, string>>;

/** Runs a command, and returns whether it succeeded. */
export type Execute = (command: readonly string[], cwd: string, env: Variables) => Promise<boolean>;

const SHARDS = 2;

interface Step {
  readonly id?: string;
  readonly name?: string;
  readonly if?: string;
  readonly run?: string;
  readonly uses?: string;
  readonly with?: Variables;
  readonly env?: Variables;
}

interface WorkflowJob {
  readonly env?: Variables;
  readonly outputs?: Variables;
  readonly strategy?: { readonly matrix: { readonly shard: readonly number[] } };
  readonly steps: readonly Step[];
}

interface Workflow {
  readonly on: { readonly workflow_dispatch: { readonly inputs: Readonly<Record<string, Variables>> } };
  readonly env: Variables;
  readonly jobs: Readonly<Record<string, WorkflowJob>>;
}

interface Container {
  readonly env: readonly { readonly name: string; readonly value?: string }[];
  readonly command: readonly string[];
}

interface IndexedJob {
  readonly spec: {
    readonly completions: number;
    readonly template: { readonly spec: { readonly containers: readonly [Container] } };
  };
}

const read = (name: string): unknown =>
  parse(readFileSync(new URL(`../../../templates/class-on-${name}.yml`, import.meta.url), 'utf8'));
export const workflow = read('github') as Workflow;
export const indexedJob = read('kubernetes') as IndexedJob;

/** `folder` is both the volume and the image's workbook. */
export async function runOnKubernetes(folder: string, inputs: Variables, execute: Execute): Promise<void> {
  const [{ env, command }] = indexedJob.spec.template.spec.containers;
  const edits: Variables = { tasks: '', shards: String(SHARDS), ...inputs };
  const variables = Object.fromEntries(
    env.map(({ name, value = randomUUID() }) => [name, edits[name.toLowerCase().replace('_', '-')] ?? value]),
  );
  const local = command.map((word) => word.replaceAll('/workbook/', `'${folder}'/`));
  for (let index = 0; index < SHARDS; index += 1)
    await retry(() => execute(local, folder, { ...variables, JOB_COMPLETION_INDEX: String(index) }));
}

/** Commits `folder`, and runs each job in a new clone. The workflow's push updates the folder. */
export async function runOnGitHub(folder: string, inputs: Variables, execute: Execute): Promise<void> {
  git(folder, 'init', '--initial-branch=main');
  git(folder, 'config', 'receive.denyCurrentBranch', 'updateInstead');
  git(folder, 'add', '.');
  git(folder, '-c', 'user.name=Test', '-c', 'user.email=test@example.org', 'commit', '--message=Add files');
  const context = new Map(
    Object.entries({ 'github.ref': 'main', 'github.run_id': '1', 'strategy.job-total': String(SHARDS) }),
  );
  const define = (prefix: string, values: Variables): void => {
    for (const [name, value] of Object.entries(values)) context.set(`${prefix}.${name}`, value);
  };
  const lookUp = (_: string, name: string): string => context.get(name) ?? fail(`${name} is not defined.`);
  const expand = (values: object = {}): Variables =>
    Object.fromEntries(
      Object.entries(values).map(([name, text]) => [name, String(text).replace(/\$\{\{ (\S+) \}\}/g, lookUp)]),
    );
  for (const [name, input] of Object.entries(workflow.on.workflow_dispatch.inputs))
    define('inputs', { [name]: inputs[name] ?? input['default'] ?? '' });
  const runAction = createActions(folder);

  const runJob = async (job: WorkflowJob): Promise<boolean> => {
    const [cwd, output] = [scratchFolder(), join(scratchFolder(), 'output')];
    const env = {
      ...expand({ ...workflow.env, ...job.env }),
      GITHUB_WORKSPACE: cwd,
      GITHUB_OUTPUT: output,
      GITHUB_STEP_SUMMARY: `${output}.md`,
    };
    define('env', env);
    let hasFailed = false;
    for (const step of job.steps) {
      if (step.name === 'Install' || (hasFailed && step.if !== 'always()')) continue;
      writeFileSync(output, '');
      if (step.run === undefined) runAction(step.uses?.split('@')[0], cwd, expand(step.with));
      else if (!(await execute(['bash', '-eo', 'pipefail', '-c', step.run], cwd, { ...env, ...expand(step.env) })))
        hasFailed = true;
      for (const [, name = '', value = ''] of readFileSync(output, 'utf8').matchAll(/^(\w+)=(.*)/gm))
        define(`steps.${step.id}.outputs`, { [name]: value });
    }
    return !hasFailed;
  };
  for (const [name, job] of Object.entries(workflow.jobs)) {
    for (const shard of job.strategy?.matrix.shard.slice(0, SHARDS) ?? [0])
      await retry((attempt) => {
        context.set('matrix.shard', String(shard)).set('github.run_attempt', String(attempt));
        return runJob(job);
      });
    define(`needs.${name}.outputs`, expand(job.outputs));
  }
}

function createActions(repository: string): (action: string | undefined, cwd: string, inputs: Variables) => void {
  const [caches, artifacts] = [new Map<string, string>(), new Map<string, string>()];
  const copy = (from: string, to = scratchFolder()): string => {
    if (existsSync(from)) cpSync(from, to, { recursive: true });
    return to;
  };
  return (action, cwd, { ref = '', path = '', key = '', name = '', pattern = '', 'restore-keys': prefix = key }) => {
    const local = join(cwd, path);
    if (action === 'actions/checkout') {
      git(cwd, 'clone', repository, '.');
      git(cwd, 'checkout', ref);
    }
    if (action === 'actions/cache/save') caches.set(key, copy(local));
    if (action === 'actions/upload-artifact') artifacts.set(name, copy(local));
    if (action === 'actions/cache/restore')
      for (const [id, saved] of caches) if (id.startsWith(prefix)) copy(saved, local);
    if (action === 'actions/download-artifact')
      for (const [id, saved] of artifacts) if (id.startsWith(pattern.replace('*', ''))) copy(saved, join(local, id));
  };
}

async function retry(run: (attempt: number) => Promise<boolean>): Promise<void> {
  if (!(await run(1)) && !(await run(2))) fail('The job failed twice.');
}

function git(cwd: string, ...args: string[]): void {
  execFileSync('git', args, { cwd, stdio: 'pipe' });
}

function fail(message: string): never {
  throw new Error(message);
}
