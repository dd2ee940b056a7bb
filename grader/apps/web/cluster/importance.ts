import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';

/** While a run moves, its sentence is about the most important row of the last simulated milliseconds. */
const RECENT_MS = 25;
const ROWS_SEARCHED_MAX = 400;

/** How much a row matters to someone who watches: 0 for routine, up to 3 for a fault or a change of leadership. */
export function importanceOf(index: DiagramIndex, rowIndex: number): number {
  const { mark, node, outcomes, effect } = index.diagram.rows[rowIndex] ?? {};
  if (mark === 'crash' || mark === 'restart' || mark === 'links' || mark === 'note') return 3;
  if (
    node === undefined ||
    (!outcomes && mark !== 'client' && (effect === undefined || index.at(node, rowIndex).summary?.log))
  )
    return 0;
  const [before, after] = [index.at(node, rowIndex - 1).eraRole, index.at(node, rowIndex).eraRole];
  if (after && after.role !== 'follows' && (after.role !== before?.role || after.era !== before.era)) return 3;
  return mark === 'client' || after?.role === 'leads' ? 2 : 1;
}

/** Chooses the row to describe while a run moves too fast for a sentence about each. */
export function rowToDescribe(index: DiagramIndex, row: number, timeMs: number): number {
  let [best, bestImportance] = [row, 0];
  for (let earlier = row; earlier >= Math.max(0, row - ROWS_SEARCHED_MAX); earlier--) {
    const isRecent = timeMs - (index.diagram.rows[earlier]?.at ?? 0) <= RECENT_MS;
    if (!isRecent && bestImportance > 0) break;
    const importance = importanceOf(index, earlier);
    if (importance > bestImportance) [best, bestImportance] = [earlier, importance];
  }
  return best;
}
