import type { LoadedModule } from '../../../harness/protocol/node-factory.ts';
import { createPlayCode, type LearnerModules } from '../../../learning/play/play-code.ts';
import type { EngineSetup } from '../../../learning/play/play-setup.ts';
import { serveEngine } from './engine.ts';

/** Entry point of the web worker that runs a task's cluster with the learner's code. */
export function start(
  setup: EngineSetup,
  learnerModules: LearnerModules,
  references: Readonly<Record<string, LoadedModule>>,
): void {
  serveEngine(setup.part, createPlayCode(setup, learnerModules, references));
}
