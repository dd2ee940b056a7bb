import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Plugin } from 'esbuild';
import glob from 'fast-glob';
import type { Puzzle } from './puzzle.ts';

/**
 * A workbook has its solutions, hidden suites and mistakes as files, or, in the edition for learners, sealed: minified, and packed into
 * one file that nobody reads by accident. Whoever finds or compiles them does it by the functions here, and needn't know which.
 */
export const SEAL = 'solutions/sealed';

/** What is sealed, by the paths that it has in the workbook. */
export interface Seal {
  /** Solutions, suites and mistakes, compiled. */
  readonly code: Readonly<Record<string, string>>;
  /** Correct designs as they were written, for whoever has solved a task; none where a course keeps them to itself. */
  readonly designs?: Readonly<Record<string, string>>;
  /** The learner's files as they begin. */
  readonly starters: Readonly<Record<string, string>>;
  /** Mistakes to be broken by hand; none in a seal of an earlier version. */
  readonly puzzles?: readonly Puzzle[];
  /** Files that were handed out with the seal. */
  readonly open: readonly string[];
}

const opened = new Map<string, Seal>();

export function isSealed(root: string): boolean {
  return existsSync(join(root, SEAL));
}

/** Null in a workbook that has sources. */
export function sealOf(root: string): Seal | null {
  const known = opened.get(root);
  if (known) return known;
  let packed: Buffer;
  try {
    packed = readFileSync(join(root, SEAL));
  } catch {
    return null;
  }
  const seal = unpackSeal(packed);
  if (!seal)
    throw new Error(
      `The test archive ${SEAL} is damaged. Unpack this version of the workbook over this folder again; your files are preserved.`,
    );
  opened.set(root, seal);
  return seal;
}

export function packSeal(seal: Seal): Buffer {
  return deflateRawSync(JSON.stringify(seal), { level: 9 });
}

/** Null where it is damaged. */
export function unpackSeal(packed: Buffer): Seal | null {
  try {
    return JSON.parse(inflateRawSync(packed).toString()) as Seal;
  } catch {
    return null;
  }
}

/** Paths of files, relative to the workbook and in order; a star in the pattern stands for any part of a name. */
export function filesLike(root: string, pattern: string): readonly string[] {
  const like = new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '[^/]*')}$`);
  const seal = sealOf(root);
  const sealed = Object.keys({ ...seal?.code, ...seal?.designs }).filter((path) => like.test(path));
  return [...new Set([...glob.sync(pattern, { cwd: root }), ...sealed])].sort();
}

/** Text of a file that is sealed, whose path may be absolute; undefined for any other. */
export function sealedCode(root: string, file: string): string | undefined {
  return sealOf(root)?.code[nameIn(root, file)];
}

/** Lets the compiler find sealed files where their sources would lie. */
export function sealedFiles(root: string): Plugin {
  return {
    name: 'sealed-files',
    setup: (setup) => {
      if (!sealOf(root)) return;
      setup.onResolve({ filter: /\.ts$/ }, ({ path, resolveDir }) => {
        const file = resolve(resolveDir, path);
        return sealedCode(root, file) === undefined ? undefined : { path: file, namespace: 'sealed' };
      });
      setup.onLoad({ filter: /.*/, namespace: 'sealed' }, ({ path }) => ({
        contents: sealedCode(root, path) ?? '',
        loader: 'js',
      }));
    },
  };
}

/** What a file of the workbook is called in a seal. */
export function nameIn(root: string, file: string): string {
  return relative(root, resolve(root, file)).replaceAll('\\', '/');
}
