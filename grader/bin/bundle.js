import { createHash, randomUUID } from 'node:crypto';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, join, relative, sep } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { packedSources } from './packed-sources.js';
import { NODE_TARGET } from '../base/node-version.js';

/** Packages that every command or run loads. Bundled, they load in a tenth of the time. */
const BUNDLED = new Set([
  '@exodus/bytes/encoding-lite.js',
  'diff',
  'fast-glob',
  'get-east-asian-width',
  'papaparse',
  'ses',
  'valibot',
]);
/** CommonJS packages to load with `require`. An `import` would first scan them for export names, which is slow. */
const LOADED_BY_REQUIRE = new Set(['esbuild', 'ts-morph']);
/** The JSON files in `grader/` that affect the bundle. The others are read at run time, or only by tests. */
const JSON_SOURCES = new Set(['package.json', 'reworded-tests.json']);
const REQUIRE_SHIM =
  "import { createRequire as createRequireOf } from 'node:module';\nconst require = createRequireOf(import.meta.url);";
/** On Windows, a rename fails with these codes while a program such as a virus scanner has a file open. */
const BUSY_CODES = process.platform === 'win32' ? ['EPERM', 'EACCES', 'EBUSY'] : [];
const RENAME_ATTEMPTS = 20;
const RENAME_RETRY_MS = 100;
const STALE_MS = 60 * 60 * 1000;

/**
 * Returns the folder of the compiled grader, building it first if the sources have changed.
 * The build is cached by a hash of the sources, so a normal start costs only some file stats. No npm script is
 * involved: `npm ci --ignore-scripts` is enough, and an edited grader never runs stale code.
 */
export async function findBundle(root) {
  const grader = join(root, 'grader');
  const hash = hashSources(grader);
  const cacheLocations = [() => join(root, 'node_modules', '.cache', 'the-consensus'), userTempFolder];
  let lastError;
  for (const location of cacheLocations) {
    try {
      const cache = location();
      const folder = join(cache, hash);
      if (existsSync(join(folder, 'cli.js'))) return folder;
      mkdirSync(cache, { recursive: true, mode: 0o700 });
      await build(grader, cache, folder);
      removeStale(cache, folder);
      return folder;
    } catch (error) {
      // If the checkout is not writable, fall back to the temporary folder.
      if (typeof error?.syscall !== 'string') throw error;
      lastError = error;
    }
  }
  throw lastError;
}

/** Hashes paths, sizes and modification times instead of contents, which takes only a few milliseconds. */
function hashSources(grader) {
  const hash = createHash('sha256').update(`${grader}\n`);
  const visit = (folder) => {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = folder + sep + entry.name;
      if (entry.isDirectory()) {
        if (entry.name !== 'node_modules') visit(path);
      } else if (isSource(entry.name)) {
        const { size, mtimeMs } = statSync(path);
        hash.update(`${path}\0${size}\0${mtimeMs}\n`);
      }
    }
  };
  visit(grader);
  return hash.digest('hex').slice(0, 16);
}

function isSource(name) {
  return (name.endsWith('.ts') && !name.endsWith('.test.ts')) || name.endsWith('.js') || JSON_SOURCES.has(name);
}

async function build(grader, cache, folder) {
  const { build: bundle } = await import('esbuild');
  const draft = join(cache, `${basename(folder)}.${randomUUID()}.tmp`);
  mkdirSync(draft);
  const common = {
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
    logLevel: 'silent',
    plugins: [packagesByUrl, packedSources],
  };
  try {
    // The host is bundled into a single file, because a sandbox contains no other files.
    const host = bundleHost(bundle, common, grader, draft);
    const rest = bundle({
      ...common,
      entryPoints: {
        cli: join(grader, 'apps/cli/cli.ts'),
        child: join(grader, 'grading/runner/child/child-main.ts'),
        'suites-thread': join(grader, 'grading/runner/suite-thread/thread-main.ts'),
        binding: join(grader, 'grading/runner/suite-thread/binding-entry.ts'),
        debug: join(grader, 'grading/runner/child/debug-main.ts'),
        compiler: join(grader, 'grading/runner/compile/compile-child.ts'),
        node: join(grader, 'apps/processes/node-main.ts'),
        diagnosis: join(grader, 'grading/diagnosis/thread.ts'),
        vitest: join(grader, 'apps/vitest/binding.ts'),
        harness: join(grader, 'api/harness.ts'),
        suite: join(grader, 'api/suite-runtime.ts'),
      },
      plugins: [commandsTogether(join(grader, 'apps/cli/command-table.ts')), ...common.plugins],
      outdir: draft,
      splitting: true,
      sourcemap: 'linked',
      // Every suite process parses the maps, and the sources are on disk anyway.
      sourcesContent: false,
      define: { CHECKOUT_URL: JSON.stringify(import.meta.url) },
      // Bundled CommonJS packages need `require` for Node.js built-ins.
      banner: { js: REQUIRE_SHIM },
    });
    await Promise.all([host, rest]);
    // Without this, Node.js would have to detect each file's format, and Vitest would transform the files.
    writeFileSync(join(draft, 'package.json'), '{ "type": "module" }\n');
    await publish(draft, folder);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

/**
 * Bundles the code host. The lockdown code goes into the banner so that it runs first, and `keepNames` preserves the
 * names of the built-ins that it replaces.
 */
async function bundleHost(bundle, common, grader, draft) {
  const entry = join(grader, 'grading/isolate/lock-down.ts');
  const { outputFiles } = await bundle({
    ...common,
    entryPoints: [entry],
    format: 'iife',
    keepNames: true,
    minifyWhitespace: true,
    write: false,
  });
  const banner = { js: outputFiles[0].text };
  await bundle({
    ...common,
    banner,
    entryPoints: { host: join(grader, 'grading/isolate/host.ts') },
    outdir: draft,
    outExtension: { '.js': '.mjs' },
  });
}

/**
 * Resolves unbundled packages to absolute locations. The bundle may be outside the checkout, where a bare `yargs` would
 * not resolve.
 */
const packagesByUrl = {
  name: 'packages-by-url',
  setup(build) {
    build.onResolve({ filter: /^[^./#]/ }, ({ path, kind, importer, namespace }) => {
      if (kind === 'entry-point') return undefined;
      if (BUNDLED.has(path) || isDependency(importer, namespace)) return undefined;
      if (kind === 'require-call') return { path: fileURLToPath(import.meta.resolve(path)), external: true };
      if (LOADED_BY_REQUIRE.has(path) && kind === 'import-statement') return { path, namespace: 'required' };
      return { path: isBuiltin(path) ? path : import.meta.resolve(path), external: true };
    });
    build.onLoad({ filter: /.*/, namespace: 'required' }, ({ path }) => ({
      contents: `module.exports = require('${path}');`,
    }));
  },
};

/**
 * Makes each command that is imported on demand import all the others. Otherwise every subset of commands that shares
 * some code would get its own chunk, and a grading would have to load a quarter more files.
 */
function commandsTogether(table) {
  const setup = (build) => {
    // The importing modules take the table's path, so that an error names the right folder.
    build.onResolve({ filter: /^\.\/commands\// }, ({ path, kind }) =>
      kind === 'dynamic-import' ? { path: table, suffix: `?${basename(path)}`, pluginData: path } : undefined,
    );
    build.onLoad({ filter: /command-table\.ts$/ }, ({ suffix, pluginData: path }) => {
      if (suffix === '') return undefined;
      const listed = readFileSync(table, 'utf8').match(/'\.\/commands\/.*?'/g);
      const imports = ["'./commands/grade.ts'", ...listed].map((quoted) => `import ${quoted};`);
      return { contents: `${imports.join('')} export * from '${path}';` };
    });
  };
  return { name: 'commands-together', setup };
}

/** The grader itself may be in `node_modules`, so that name in a path doesn't identify a dependency. */
function isDependency(file, namespace) {
  const grader = fileURLToPath(new URL('..', import.meta.url));
  return (
    namespace === 'file' &&
    (file.startsWith(grader) ? relative(grader, file) : file).split(sep).includes('node_modules')
  );
}

/**
 * Moves a finished build into place. If two graders build at once, the first rename wins; their files are identical.
 */
async function publish(draft, folder) {
  for (let attempt = 1; ; attempt++) {
    try {
      return renameSync(draft, folder);
    } catch (error) {
      if (existsSync(join(folder, 'cli.js'))) return;
      if (!BUSY_CODES.includes(error.code)) throw error;
      if (attempt === RENAME_ATTEMPTS) {
        error.message += '. Close any program that has files open in that folder, then try again.';
        throw error;
      }
      await sleep(RENAME_RETRY_MS);
    }
  }
}

/** Removes old bundles. Recent ones stay, because a running grader may still load from them. */
function removeStale(cache, current) {
  for (const name of readdirSync(cache)) {
    const path = join(cache, name);
    if (path === current) continue;
    if (Date.now() - statSync(path).mtimeMs < STALE_MS) continue;
    rmSync(path, { recursive: true, force: true });
  }
}

/** Returns a temporary folder owned by this user, so that other users can't substitute a bundle. */
function userTempFolder() {
  const user = process.getuid?.() ?? 'user';
  const location = join(tmpdir(), `the-consensus-${user}`);
  mkdirSync(location, { recursive: true, mode: 0o700 });
  const { uid } = lstatSync(location);
  if (process.getuid && uid !== process.getuid()) {
    throw new Error(`${location} belongs to another user: remove it, or set TMPDIR to a folder that you own.`);
  }
  return location;
}
