import { urlOfInstance, type SuiteBinding } from '../../../harness/suite/binding.ts';
import type { LoadedModule } from '../../../harness/protocol/node-factory.ts';

/** URLs of compiled solutions by task id. Each implements one part of a node. */
export interface CompiledParts {
  readonly references: Readonly<Record<string, string>>;
  /** The learner's solutions to earlier tasks, for tests that combine several. */
  readonly own?: Readonly<Record<string, { readonly file: string; readonly url: string }>>;
}

export function importCompiled(url: string): Promise<LoadedModule> {
  return import(url) as Promise<LoadedModule>;
}

/**
 * Creates lazy loaders that import these modules into the current process. Each `instance` of a learner's module is
 * evaluated separately.
 */
export function loadersOf(
  { references, own = {} }: CompiledParts,
  importModule = importCompiled,
  importLearnerModule = importModule,
): Required<Pick<SuiteBinding, 'references' | 'own'>> {
  return {
    references: Object.fromEntries(
      Object.entries(references).map(([folder, url]) => [folder, () => importModule(url)]),
    ),
    own: Object.fromEntries(
      Object.entries(own).map(([folder, { file, url }]) => [
        folder,
        { file, load: (instance) => importLearnerModule(urlOfInstance(url, instance)) },
      ]),
    ),
  };
}
