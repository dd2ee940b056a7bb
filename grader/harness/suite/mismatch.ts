// Deprecated import path, kept for third-party protocols.
export * from './row-judge.ts';
export { splitProblem as splitMessage, type Facts, type Mismatch } from './problem.ts';
