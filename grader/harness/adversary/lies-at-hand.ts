// Deprecated import path, kept for third-party protocols.
export * from './forger.ts';
export { createForger as liesAtHand } from './forger.ts';
