import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { ParsedTrace } from './parse-trace.ts';

/** The runs simulated for the submission, keyed by `specKey`. */
export type CompletedRuns = ReadonlyMap<string, ParsedTrace>;

export const specKey = (spec: unknown): string => canonicalText(spec);
