#!/usr/bin/env node
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

// npm packs no .gitignore, so it has another name on the way.
const PACKED_AS = { _gitignore: '.gitignore' };

/** Writes a workbook into a new folder and installs its packages. Answers with the exit code. */
function create(folder, isInstalled) {
  if (existsSync(folder) && readdirSync(folder).some((name) => name !== '.git')) {
    process.stderr.write(
      `${folder} has something in it already, and nothing was written. Name a new folder:\n  npm create the-consensus another-folder\n`,
    );
    return 2;
  }
  cpSync(fileURLToPath(new URL('./template', import.meta.url)), folder, { recursive: true });
  for (const [packed, name] of Object.entries(PACKED_AS)) renameSync(join(folder, packed), join(folder, name));
  const { install, grade } = commandsOf(process.env['npm_config_user_agent'] ?? '');
  const isReady = isInstalled && installs(install, folder);
  const steps = [`cd ${/\s/.test(folder) ? `"${folder}"` : folder}`, ...(isReady ? [] : [install]), `${grade} task-01`];
  process.stdout.write(
    `\nYour workbook is in ${folder}. Begin with:\n\n${steps.map((step) => `  ${step}\n`).join('')}\n`,
  );
  return 0;
}

/** Whoever began with pnpm or Yarn goes on with it. */
function commandsOf(agent) {
  if (agent.startsWith('pnpm')) return { install: 'pnpm install', grade: 'pnpm grade' };
  if (agent.startsWith('yarn')) return { install: 'yarn install', grade: 'yarn grade' };
  return { install: 'npm ci', grade: 'npx grade' };
}

/** Whether the grader starts: some package managers end with an error over build scripts that it can do without. */
function installs(command, folder) {
  spawnSync(command, { cwd: folder, shell: true, stdio: 'inherit' });
  return spawnSync(process.execPath, [join('grader', 'bin', 'grade.js'), '--version'], { cwd: folder }).status === 0;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { 'no-install': { type: 'boolean', default: false } },
});
process.exitCode = create(positionals[0] ?? 'the-consensus', !values['no-install']);
