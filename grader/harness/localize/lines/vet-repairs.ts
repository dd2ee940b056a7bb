import type { CaseLog } from './case-log.ts';
import type { Experiments } from './experiments.ts';
import type { Repair } from './find-repairs.ts';

/** The budget in node steps. It is enough for one repair in a task whose runs are short. */
const WORK_MAX = 6000;

export interface VettedRepair extends Repair {
  /** Whether it was tried on all passing cases within the budget. */
  readonly isHarmless: boolean;
}

/**
 * Tries the repairs on every passing row and on a run of every passing scenario, the shortest first, and drops those
 * that break one. The search itself can afford only a sample of them.
 */
export async function vetRepairs(
  experiments: Experiments,
  { rows, passedRuns, isPartial = false }: CaseLog,
  repairs: readonly Repair[],
): Promise<readonly VettedRepair[]> {
  const passedRows = rows.filter(({ hasPassed }) => hasPassed).toSorted((a, b) => a.testIndex - b.testIndex);
  const cases = [
    ...passedRows.map(({ calls, reproduce }) => ({ events: calls.length, reproduce })),
    ...passedRuns,
  ].toSorted((a, b) => a.events - b.events);
  const limit = experiments.work + WORK_MAX;
  const vet = async (repair: Repair): Promise<readonly VettedRepair[]> => {
    for (const { events, reproduce } of cases) {
      if (experiments.work + events > limit) return [{ ...repair, isHarmless: false }];
      if (await experiments.breaks(reproduce, repair)) return [];
    }
    return [{ ...repair, isHarmless: !isPartial }];
  };
  const vetted: VettedRepair[] = [];
  for (const repair of repairs) vetted.push(...(await vet(repair)));
  return vetted;
}
