import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import { PROCESS_ENDED } from '../../harness/suite/termination.ts';
import type { TaskResult, TestResult } from '../../results/model.ts';
import { iteratorHelpers, newerMethods, OLDEST_NODE } from '../../runner/portability/built-ins.ts';
import { shortId } from '../../workbook/task-id.ts';
import { holds, type Hold } from './holds.ts';
import type { StoredSubmission } from '../storage/stored.ts';

/** Returns a hold for each task that may have lost points only because of the machine that graded it. */
export function findMachineDoubts({ tasks, gradedBy }: StoredSubmission): readonly Hold[] {
  const node = gradedBy?.node ?? OLDEST_NODE;
  return tasks.flatMap(({ result }) => (result.points < result.maxPoints && doubtAbout(result, node)) || []);
}

function doubtAbout({ task, remark, problem, tests }: TaskResult, node: number): Hold | undefined {
  const errors = [problem?.message ?? [], ...tests.map(({ failure }) => failure?.summary ?? [])].flat();
  const isOldest = node <= OLDEST_NODE;
  if (remark?.includes('Node.js')) {
    // A newer Node.js has most of these features, so it is suspected only if an error shows that one is missing.
    if (isOldest || errors.some((error) => /is not (?:a function|defined)|Invalid regular expression/.test(error)))
      return holds.olderNode(shortId(task), node, remark);
  } else if (remark !== undefined) return holds.missingInSandbox(shortId(task), remark);
  const method = isOldest ? errors.map(missingMethodIn).find(isNewerMethod) : undefined;
  if (method !== undefined)
    return holds.olderNode(shortId(task), node, `The code calls \`${method}\` on a value that lacks it.`);
  return tests.some(isStoppedByMachine) ? holds.stoppedProcess(shortId(task)) : undefined;
}

const missingMethodIn = (error: string): string => /\.(\w+) is not a function/.exec(error)?.[1] ?? '';

function isNewerMethod(name: string): boolean {
  return [iteratorHelpers, ...Object.values(newerMethods)].some((methods) => methods.has(name));
}

/** Endless loops are found by counting, which gives the same verdict on every machine. */
function isStoppedByMachine({ verdict, failure }: TestResult): boolean {
  return verdict === 'timeout'
    ? !isEndlessLoop(failure)
    : verdict === 'crashed' && failure?.summary.startsWith(PROCESS_ENDED) === true;
}
