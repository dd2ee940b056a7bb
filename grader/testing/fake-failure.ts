import type { Failure } from '../explain/failure.ts';
import { migrateFailure, type StoredFailure } from '../learning/progress/stored-result/migrate-failure.ts';

/** The fields of any kind of failure. `schedule` gives the event log as its rendered lines. */
export type FailureFields = Partial<StoredFailure>;

/** Makes a failure from only the fields that a test is about. Its kind follows from them. */
export function fakeFailure(fields: FailureFields = {}): Failure {
  return migrateFailure({ summary: '', ...fields });
}
