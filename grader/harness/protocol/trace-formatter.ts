// Deprecated import path, kept for third-party protocols.
export type { TraceFormatter } from '../../legacy/split-presentation.ts';
export type { StepEvent } from '../trace/typed-events.ts';
export type { DigestedValue } from './adapter.ts';
