import { execFile, execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { scratchFolder } from './scratch.ts';

const MANAGERS = { 'pnpm': '12.31.0', '@yarnpkg/cli-dist': '4.19.0', 'bun': '1.5.0' };

export interface CommandResult {
  readonly succeeded: boolean;
  readonly output: string;
}

export type RunCommand = (command: string, cwd: string) => Promise<CommandResult>;

/** Downloads pnpm, Yarn and Bun into a temporary folder. Returns a function that runs a shell command with them. */
export async function installPackageManagers(): Promise<RunCommand> {
  const folder = scratchFolder('package-managers-');
  const registry = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).trim();
  const env = environmentFor(folder, registry);
  const run: RunCommand = (command, cwd) =>
    new Promise((resolve) => {
      execFile('sh', ['-c', command], { cwd, env }, (error, stdout, stderr) =>
        resolve({ succeeded: error === null, output: stdout + stderr }),
      );
    });
  // The install scripts put the native programs in place.
  const manifest = { dependencies: MANAGERS, allowScripts: { pnpm: true, bun: true } };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  const { succeeded, output } = await run('npm install --no-audit --no-fund --ignore-scripts=false', folder);
  if (!succeeded)
    throw new Error(
      `Could not install pnpm, Yarn and Bun from ${new URL(registry).host}. Check your connection and \`npm config get registry\`, then run the test again.\n${output}`,
    );
  return run;
}

/** The managers contact only `registry`, and keep their caches in `folder`. */
function environmentFor(folder: string, registry: string): NodeJS.ProcessEnv {
  // `npm run` adds this repository's own `grade` to the path.
  const path = (process.env['PATH'] ?? '').split(delimiter).filter((entry) => !entry.endsWith('node_modules/.bin'));
  return {
    ...process.env,
    PATH: [join(folder, 'node_modules/.bin'), ...path].join(delimiter),
    NODE_EXTRA_CA_CERTS: process.env['SAVED_EXTRA_CA_CERTS'],
    // The managers' defaults are stricter in CI.
    CI: 'true',
    XDG_CACHE_HOME: join(folder, 'cache'),
    XDG_DATA_HOME: join(folder, 'data'),
    XDG_STATE_HOME: join(folder, 'state'),
    npm_config_registry: registry,
    npm_config_update_notifier: 'false',
    pnpm_config_registry: registry,
    pnpm_config_store_dir: join(folder, 'pnpm'),
    pnpm_config_update_notifier: 'false',
    YARN_NPM_REGISTRY_SERVER: registry,
    YARN_UNSAFE_HTTP_WHITELIST: new URL(registry).hostname,
    YARN_GLOBAL_FOLDER: join(folder, 'yarn'),
    YARN_ENABLE_TELEMETRY: 'false',
    BUN_CONFIG_REGISTRY: registry,
    BUN_INSTALL_CACHE_DIR: join(folder, 'bun'),
    DO_NOT_TRACK: '1',
  };
}
