import { posix } from 'node:path';
import glob from 'fast-glob';

/**
 * What each folder may import. Every entry lists the subfolders of its key, and for each one the siblings that it may
 * import from. `grader/docs/ARCHITECTURE.md` gives each folder's job.
 */
const FOLDERS = {
  grader: inLayers(
    'base',
    'harness',
    'explain',
    'protocols',
    'api',
    'grading',
    'learning',
    'teaching',
    'apps',
    'tools testing',
  ),
  'grader/base': inLayers('text', 'system', 'markdown source'),
  'grader/harness': {
    kernel: [],
    node: ['kernel'],
    signing: ['kernel', 'node'],
    adversary: ['kernel', 'node', 'signing'],
    network: ['kernel'],
    disk: ['kernel'],
    'fault-injection': ['kernel'],
    trace: ['kernel', 'node'],
    checkers: ['kernel', 'trace', 'node', 'signing'],
    cluster: ['kernel', 'node', 'adversary', 'network', 'disk', 'fault-injection', 'trace'],
    protocol: ['kernel', 'node', 'signing', 'adversary', 'cluster', 'trace'],
    explore: ['kernel', 'node', 'adversary', 'cluster', 'trace'],
    suite: 'all',
  },
  'grader/explain': inLayers('transcript', 'diagram', 'story example', 'cause', 'recorder', 'chain', 'slips', 'place'),
  'grader/grading': inLayers('isolate', 'results', 'workbook', 'diagnosis runner', 'cache', 'pipeline'),
  'grader/learning': inLayers('progress', 'study', 'import report', 'play'),
  'grader/learning/report': inLayers('terminal', 'html', 'formats'),
  'grader/teaching': inLayers('authoring', 'class handout'),
  'grader/apps': inLayers('processes vitest web', 'cli'),
};

const RENDERERS = ['terminal', 'html', 'formats'].map((name) => `grader/learning/report/${name}`);

/** Rules that don't follow from the order of the folders: the files of a key import none of its folders. */
const FORBIDDEN = {
  'grader/harness': ['grader/base/system', 'grader/base/markdown', 'grader/base/source'],
  'grader/apps/web': ['grader/apps/web/build'],
  'grader/learning/report/views': RENDERERS,
  'grader/learning/report/diagram': RENDERERS,
};

/** These folders also run in browsers and in the sandbox, so of Node.js they use only what has a stand-in there. */
const WITHOUT_SYSTEM = ['grader/harness', 'grader/explain', 'grader/protocols'];
const SYSTEM_MODULES = ['node:*', 'node:*/*', '!node:crypto', '!node:util'];

/** Lets each folder import from the layers before its own. A layer is one or more names, separated by spaces. */
function inLayers(...layers) {
  const names = layers.map((layer) => layer.split(' '));
  return Object.fromEntries(names.flatMap((layer, i) => layer.map((name) => [name, names.slice(0, i).flat()])));
}

function isIn(path, folder) {
  return path === folder || path.startsWith(`${folder}/`);
}

function forbiddenFoldersOf(folder) {
  const siblings = Object.entries(FOLDERS).flatMap(([parent, allowedByName]) => {
    const name = Object.keys(allowedByName).find((child) => isIn(folder, `${parent}/${child}`));
    const allowed = allowedByName[name] ?? 'all';
    if (allowed === 'all') return [];
    const others = Object.keys(allowedByName).filter((other) => other !== name && !allowed.includes(other));
    return others.map((other) => `${parent}/${other}`);
  });
  const others = Object.entries(FORBIDDEN).flatMap(([parent, paths]) => (isIn(folder, parent) ? paths : []));
  return [...siblings, ...others.filter((other) => !isIn(folder, other))];
}

/** Returns oxlint's overrides. Imports are relative, so every folder needs its own pattern. */
export function folderOverrides() {
  const folders = glob.sync('grader/**', {
    cwd: import.meta.dirname,
    onlyDirectories: true,
    ignore: ['**/node_modules'],
  });
  return folders.flatMap((folder) => {
    const patterns = forbiddenFoldersOf(folder).map((other) => ({
      regex: `^(\\./)?${posix.relative(folder, other).replaceAll('.', '\\.')}/`,
      message: `${folder} may not import from ${other}. See "Folders" in grader/docs/ARCHITECTURE.md.`,
    }));
    if (WITHOUT_SYSTEM.some((parent) => isIn(folder, parent)))
      patterns.push({ group: SYSTEM_MODULES, message: `${folder} uses no files, processes or clocks.` });
    if (patterns.length === 0) return [];
    return [{ files: [`${folder}/*.{ts,tsx}`], rules: { 'no-restricted-imports': ['error', { patterns }] } }];
  });
}
