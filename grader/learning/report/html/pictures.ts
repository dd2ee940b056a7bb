import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { NamedDiagram } from '../../../explain/diagram/diagram.ts';
import { diagramOf } from '../diagram/diagram-of.ts';
import { shownDiagram } from '../diagram/shown-diagram.ts';
import type { RunResult, TestResult } from '../../../grading/results/model.ts';
import { historyView } from '../views/failure/history-view.ts';
import { anchorOf } from '../views/view.ts';
import { bundleInline } from './inline-bundle.ts';

/** The trace viewer's inline script and style, and the script's Content Security Policy hash. */
export interface Viewer {
  readonly script: string;
  readonly hash: string;
  readonly style: string;
}

/** Returns the viewer, or null if no test has a run to draw. */
export async function viewerFor({ tasks }: Pick<RunResult, 'tasks'>, root: string): Promise<Viewer | null> {
  return tasks.some(({ tests }) => tests.some(hasDrawing)) ? loadViewer(root) : null;
}

/** A counterexample's picture needs the viewer's style, and its history needs the script. */
function hasDrawing({ diagram, failure }: TestResult): boolean {
  return [diagram, failure?.trace, failure?.picture, failure?.history].some((data) => data !== undefined);
}

const compiled = new Map<string, Promise<Viewer>>();

/** Compiles the viewer from source once per workbook, because `grade class` renders a page per submission. */
export function loadViewer(root: string): Promise<Viewer> {
  const viewer = compiled.get(root) ?? compileViewer(root);
  compiled.set(root, viewer);
  return viewer;
}

async function compileViewer(root: string): Promise<Viewer> {
  const compile = (file: string): Promise<string> =>
    bundleInline({ entryPoints: [join(root, 'grader/apps/web/viewer', file)] });
  const [script, style] = await Promise.all([compile('main.ts'), compile('viewer.css')]);
  return { script, style, hash: policyHash(script) };
}

/** Returns the Content Security Policy hash that allows an inline script. */
export function policyHash(script: string): string {
  return `sha256-${createHash('sha256').update(script).digest('base64')}`;
}

/**
 * Returns a template helper that embeds the diagram of the test with a given anchor, or nothing if the test has none.
 */
export function createDiagramHelper({ tasks }: Pick<RunResult, 'tasks'>): (anchor: string) => string {
  const tests = new Map(
    tasks.flatMap((task) => task.tests.map((test, i) => [anchorOf(task.task, i), { task, test }] as const)),
  );
  return (anchor) => {
    const { task, test: { diagram, failure } = {} } = tests.get(anchor) ?? {};
    const drawn = diagram ?? (failure && diagramOf(failure, task?.cause));
    if (!task || !drawn) return '';
    const history = failure?.history && { history: historyView(failure.history) };
    return diagramDataElement([{ name: '', diagram: shownDiagram(drawn, task), ...history }]);
  };
}

/** Returns the JSON script element from which the viewer reads diagrams. */
export function diagramDataElement(diagrams: readonly NamedDiagram[]): string {
  return `<script type="application/json" class="run">${scriptData(diagrams)}</script>`;
}

/** Serializes a value as JSON that is safe inside a script element. */
export function scriptData(value: unknown): string {
  return JSON.stringify(value).replaceAll(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
