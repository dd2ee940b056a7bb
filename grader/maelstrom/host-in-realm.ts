import { urlOfInstance } from '../harness/suite/binding.ts';
import { RealmCodeHost } from '../harness/suite/realm-code-host.ts';
import { importCompiled, loadersOf, type CompiledParts } from '../runner/compile/import-compiled.ts';
import '../protocols/index.ts';

/** The compiled code for a task's node. `submission` is the URL of a compiled module. */
export interface CompiledNodeCode extends CompiledParts {
  readonly task: string;
  readonly part: string;
  readonly exports: readonly string[];
  readonly submissionFile: string;
  readonly submission: string;
}

/** Creates a code host that runs the compiled code in this process's realm. */
export function hostInRealm({ references, own, submission, ...taskInfo }: CompiledNodeCode): RealmCodeHost {
  return new RealmCodeHost({
    ...taskInfo,
    submission: (instance) => importCompiled(urlOfInstance(submission, instance)),
    ...loadersOf({ references, ...(own && { own }) }),
  });
}
