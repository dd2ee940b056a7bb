#!/usr/bin/env node
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

// npm omits .gitignore from packages, so the file is shipped under another name.
const PACKED_AS = { _gitignore: '.gitignore' };

/** Writes a workbook into a new folder and installs its packages. Returns the exit code. */
function create(folder, shouldInstall) {
  if (existsSync(folder) && readdirSync(folder).some((name) => name !== '.git')) {
    process.stderr.write(
      `${folder} is not empty. Nothing was written. Choose a new folder:\n  npm create the-consensus another-folder\n`,
    );
    return 2;
  }
  cpSync(fileURLToPath(new URL('./template', import.meta.url)), folder, { recursive: true });
  for (const [packed, name] of Object.entries(PACKED_AS)) renameSync(join(folder, packed), join(folder, name));
  const { install, grade } = commandsOf(process.env['npm_config_user_agent'] ?? '');
  const isReady = shouldInstall && tryInstall(install, folder);
  const steps = [
    `cd ${/\s/.test(folder) ? `"${folder}"` : folder}`,
    ...(isReady ? [] : [install]),
    `${grade} ${firstTask(folder)}`,
  ];
  process.stdout.write(
    `\nYour workbook is in ${folder}. To start:\n\n${steps.map((step) => `  ${step}\n`).join('')}\n`,
  );
  return 0;
}

/** A course may have left out the first tasks, or all numbered ones. */
function firstTask(folder) {
  const numbered = readdirSync(join(folder, 'tasks')).flatMap((name) => /^task-\d+/.exec(name) ?? []);
  return numbered.sort()[0] ?? readdirSync(join(folder, 'tasks', 'electives')).sort()[0];
}

/** Returns the commands for the package manager that started this script. */
function commandsOf(agent) {
  if (agent.startsWith('pnpm')) return { install: 'pnpm install', grade: 'pnpm grade' };
  if (agent.startsWith('yarn')) return { install: 'yarn install', grade: 'yarn grade' };
  if (agent.startsWith('bun')) return { install: 'bun install', grade: 'bun run grade' };
  return { install: 'npm ci', grade: 'npx grade' };
}

/** Installs packages and checks that the grader starts. The install can report errors for unneeded build scripts. */
function tryInstall(command, folder) {
  spawnSync(command, { cwd: folder, shell: true, stdio: 'inherit' });
  return spawnSync(process.execPath, [join('grader', 'bin', 'grade.js'), '--version'], { cwd: folder }).status === 0;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { 'no-install': { type: 'boolean', default: false } },
});
process.exitCode = create(positionals[0] ?? 'the-consensus', !values['no-install']);
