import { readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** A relative path or `#alias` after `from`, `import` or `require`. Packages are covered by the lock file. */
const IMPORT = /\b(?:from|import|require)(?:[\s(]|\/\*(?:[^*]|\*(?!\/))*\*\/|\/\/.*\n)*(['"`])([.#].*?)\1/g;
const TYPE_IMPORT = /^import type \{[^}]*\} from '[^']*'/gm;
/** Aliases of the grader's own code, which is identified separately. */
const GRADER_ALIAS = /^#(?:harness|harness\/suite|mistake)$/;
const EXTENSIONS = ['.tsx', '.ts', '.jsx', '.js', '.json'];

/**
 * Returns the absolute paths of the existing files that a source file imports. It searches the text, because loading a
 * compiler takes longer than a cached run. So it accepts invalid code, and also finds imports in comments.
 */
export function findImports(root: string, file: string, text: string): readonly string[] {
  const specifiers = [...text.matchAll(IMPORT)].map(([, , specifier = '']) => specifier);
  return specifiers
    .filter((specifier) => !GRADER_ALIAS.test(specifier))
    .flatMap((specifier) =>
      specifier.startsWith('#') ? expandAlias(root, specifier) : resolve(dirname(file), specifier),
    )
    .flatMap((path) => candidatesFor(path).find(isFile) ?? []);
}

/** Like `findImports`, but without `import type`. */
export function findValueImports(root: string, file: string, text: string): readonly string[] {
  return findImports(root, file, text.replaceAll(TYPE_IMPORT, ''));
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

/** The files that an import path can mean, in esbuild's order. */
function candidatesFor(path: string): readonly string[] {
  return [
    path,
    ...EXTENSIONS.map((extension) => path + extension),
    path.replace(/\.([cm]?)js$/, '.$1ts'),
    ...EXTENSIONS.map((extension) => join(path, `index${extension}`)),
  ];
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
