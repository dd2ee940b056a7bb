// Deprecated import path, kept for third-party protocols.
export * from '../transcript/narrate.ts';
export { summarizeRun as schedule } from '../transcript/narrate.ts';
