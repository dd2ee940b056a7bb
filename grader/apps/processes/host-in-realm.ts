import { disableStepLimits } from '../../harness/cluster/step-limits.ts';
import { urlOfInstance } from '../../harness/suite/binding.ts';
import { RealmCodeHost } from '../../harness/suite/realm-code-host.ts';
import { importCompiled, loadersOf, type CompiledParts } from '../../grading/runner/compile/import-compiled.ts';
import '../../protocols/index.ts';

/**
 * The compiled code for a task's node. `submission` is the URL of the learner's compiled module. The node's other
 * modules come from the learner's earlier solutions (`own`) or the reference solutions (`references`).
 */
export interface CompiledNodeCode extends CompiledParts {
  readonly task: string;
  /** Name of the node module that the task implements. */
  readonly part: string;
  readonly exports: readonly string[];
  readonly submissionFile: string;
  readonly submission: string;
}

/**
 * Creates a code host, which loads the compiled code and creates nodes from it. This one runs the code in the current
 * JavaScript realm, without a sandbox.
 */
export function hostInRealm({ references, own, submission, ...taskInfo }: CompiledNodeCode): RealmCodeHost {
  disableStepLimits();
  return new RealmCodeHost({
    ...taskInfo,
    submission: (instance) => importCompiled(urlOfInstance(submission, instance)),
    ...loadersOf({ references, ...(own && { own }) }),
  });
}
