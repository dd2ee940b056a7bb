// Deprecated import path, kept for third-party protocols.
export * from '../../legacy/row-judge.ts';
export type { Facts, Mismatch } from './problem.ts';
