import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { Picture } from '../../results/diagram.ts';
import { diagramOf } from '../diagram/diagram-of.ts';
import type { RunResult, TestResult } from '../../results/model.ts';
import { historyView } from '../views/history-view.ts';
import { anchorOf } from '../views/view.ts';

/** The trace viewer in a page, and the name by which the page's content policy lets it run. */
export interface Viewer {
  readonly script: string;
  readonly hash: string;
  readonly style: string;
}

/** Null for a page that has no run to show. */
export async function viewerFor({ tasks }: Pick<RunResult, 'tasks'>, root: string): Promise<Viewer | null> {
  return tasks.some(({ tests }) => tests.some(hasPicture)) ? viewerIn(root) : null;
}

function hasPicture({ diagram, failure }: TestResult): boolean {
  return diagram !== undefined || failure?.trace !== undefined;
}

const compiled = new Map<string, Promise<Viewer>>();

/** Compiled from its sources, as whatever else runs; once, since a class has a page for each submission. */
export function viewerIn(root: string): Promise<Viewer> {
  const viewer = compiled.get(root) ?? compileViewer(root);
  compiled.set(root, viewer);
  return viewer;
}

async function compileViewer(root: string): Promise<Viewer> {
  const { build } = await import('esbuild');
  const compile = async (file: string): Promise<string> => {
    const { outputFiles } = await build({
      entryPoints: [join(root, 'grader/web/viewer', file)],
      bundle: true,
      write: false,
      format: 'iife',
      target: 'es2022',
      minify: true,
      charset: 'utf8',
      logLevel: 'silent',
    });
    return outputFiles[0]?.text.trim() ?? '';
  };
  const [script, style] = await Promise.all([compile('main.ts'), compile('viewer.css')]);
  return { script, style, hash: policyHash(script) };
}

/** The name by which a page's content policy lets a script run that stands in it. */
export function policyHash(script: string): string {
  return `sha256-${createHash('sha256').update(script).digest('base64')}`;
}

/** Writes the run of the test with this anchor into a page, where its failure is told; nothing for one without a run. */
export function runWriter({ tasks }: Pick<RunResult, 'tasks'>): (anchor: string) => string {
  const tests = new Map(
    tasks.flatMap(({ task, tests: all, cause }) =>
      all.map((test, i) => [anchorOf(task, i), { ...test, cause }] as const),
    ),
  );
  return (anchor) => {
    const { diagram, failure, cause } = tests.get(anchor) ?? {};
    const drawn = diagram ?? (failure && diagramOf(failure, cause));
    return drawn
      ? pictureElement([
          { name: '', diagram: drawn, ...(failure?.history && { history: historyView(failure.history) }) },
        ])
      : '';
  };
}

/** Where the viewer finds runs. */
export function pictureElement(pictures: readonly Picture[]): string {
  return `<script type="application/json" class="run">${scriptData(pictures)}</script>`;
}

/** Data for a script, as text that ends no element and no line. */
export function scriptData(value: unknown): string {
  return JSON.stringify(value).replaceAll(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
