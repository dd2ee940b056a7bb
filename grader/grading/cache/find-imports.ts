import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { tryStat } from '../../base/system/path-lookup.ts';

/** A relative path or `#alias` after `from`, `import` or `require`. Packages are covered by the lock file. */
const IMPORT = /\b(?:from|import|require)(?:[\s(]|\/\*(?:[^*]|\*(?!\/))*\*\/|\/\/.*\n)*(['"`])([.#].*?)\1/g;
const TYPE_IMPORT = /^import type \{[^}]*\} from '[^']*'/gm;
/** Aliases of the grader's own code, which is identified separately. */
const GRADER_ALIAS = /^#(?:harness|harness\/suite|mistake)$/;
const EXTENSIONS = ['.tsx', '.ts', '.jsx', '.js', '.json'];

type ImportFinder = (file: string, text: string) => readonly string[];

/**
 * Creates a function that returns the absolute paths of the existing files that a source file imports. It searches the
 * text, because loading a compiler would slow down cached runs. So it accepts invalid code, and also finds imports in
 * comments. `skipTypes` leaves out `import type`.
 */
export function createImportFinder(root: string, { skipTypes = false }: { skipTypes?: boolean } = {}): ImportFinder {
  const resolved = new Map<string, readonly string[]>();
  return (file, text) =>
    [...(skipTypes ? text.replaceAll(TYPE_IMPORT, '') : text).matchAll(IMPORT)].flatMap(([, , specifier = '']) => {
      if (GRADER_ALIAS.test(specifier)) return [];
      const isAlias = specifier.startsWith('#');
      const target = isAlias ? specifier : resolve(dirname(file), specifier);
      const files = resolved.get(target) ?? (isAlias ? expandAlias(root, target) : [target]).flatMap(findFile);
      resolved.set(target, files);
      return files;
    });
}

/** Returns every path that `imports` in package.json may give to an alias. */
function expandAlias(root: string, alias: string): readonly string[] {
  const manifest = join(root, 'package.json');
  if (!isFile(manifest)) return [];
  const { imports = {} } = JSON.parse(readFileSync(manifest, 'utf8')) as { imports?: object };
  return Object.entries(imports).flatMap(([pattern, target]: [string, unknown]) => {
    const [prefix = '', suffix] = pattern.split('*');
    const isMatch = suffix === undefined ? alias === prefix : alias.startsWith(prefix) && alias.endsWith(suffix);
    const wildcard = alias.slice(prefix.length, alias.length - (suffix?.length ?? 0));
    return isMatch ? targetsIn(target).map((path) => resolve(root, path.replaceAll('*', wildcard))) : [];
  });
}

/** A target may be a list of fallbacks or an object of conditions. */
function targetsIn(target: unknown): readonly string[] {
  return typeof target === 'string' ? [target] : Object.values(target ?? {}).flatMap(targetsIn);
}

/** Returns the file that an import path means, if any. Tries the candidates in esbuild's order. */
function findFile(path: string): readonly string[] {
  if (isFile(path)) return [path];
  const candidates = [
    ...EXTENSIONS.map((extension) => path + extension),
    path.replace(/\.([cm]?)js$/, '.$1ts'),
    ...EXTENSIONS.map((extension) => join(path, `index${extension}`)),
  ];
  return candidates.filter(isFile).slice(0, 1);
}

function isFile(path: string): boolean {
  return tryStat(path)?.isFile() ?? false;
}
