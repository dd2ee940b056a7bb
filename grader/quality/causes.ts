import { randomFor, shuffled } from '../harness/kernel/random.ts';
import { causeIn } from '../diagnosis/cause.ts';
import { discover } from '../workbook/discover.ts';
import { runVariants } from '../testing/harness/variants.ts';
import { diagnosedBy, type Remember } from './cache.ts';
import type { Change } from './changes.ts';
import { countNamed, type Named } from './named.ts';
import { slipsOf } from './slips.ts';
import { changesOfAll, mechanicalChanges, readDesigns } from './suites.ts';

/** A change that some test finds, and the function to which its failures lead. */
interface Traced extends Pick<Change, 'in' | 'change'> {
  readonly design: string;
  /** Null where none is named. */
  readonly named: string | null;
}

/** So many changes are drawn for each task. */
const DRAWN = 10;
const SEED = 1;

/** Changes exported functions of a task's designs, where the place of the mistake is known, and asks where it goes wrong. */
export async function measureCauses(
  root: string,
  task: string,
  remember: Remember,
  note: (text: string) => void,
): Promise<Named | undefined> {
  const drawn = await drawChanges(root, task);
  const inputs = [await diagnosedBy(root, task), ...drawn.map(({ code }) => code)].join('\n');
  const traced = await remember(`${task}-causes`, inputs, async () => {
    const { result, forget } = await runVariants(
      root,
      drawn.map(({ code }, i) => ({ name: `${task} ${i}`, task, code })),
    );
    forget();
    return drawn.flatMap(({ design, in: name, change }, i): Traced[] => {
      const graded = result.tasks[i];
      if (!graded || graded.points === graded.maxPoints) return [];
      return [{ design, in: name, change, named: causeIn(graded)?.function ?? null }];
    });
  });
  if (traced) note(`${task}: fault localisation measured on ${traced.length} mutants`);
  return traced && countNamed(traced.map((one) => [one.in, one.named]));
}

async function drawChanges(root: string, task: string): ReturnType<typeof changesOfAll> {
  const { tasks } = await discover(root);
  const exported = tasks.find(({ id }) => id === task)?.manifest.exports ?? [];
  const changes = await changesOfAll(readDesigns(root, task), async (design) => [
    ...slipsOf(design.program),
    ...(await mechanicalChanges(design)),
  ]);
  return shuffled(
    changes.filter((change) => exported.includes(change.in)),
    randomFor(SEED, `causes ${task}`),
  ).slice(0, DRAWN);
}
