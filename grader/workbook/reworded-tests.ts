import type { RewordedTests } from './manifest.ts';
import rewordedTests from './reworded-tests.json' with { type: 'json' };

/**
 * By task, the shipped tests that were reworded after their release, as `"released name": "name in task.json"`. Results
 * keep the released name as `name`, and have the other as `title`, even if the two are equal.
 *
 * Never remove or change a released name. `api/released-names.test.ts` says what to edit after a rewording.
 */
export const REWORDED_TESTS: Readonly<Record<string, RewordedTests>> = rewordedTests;
