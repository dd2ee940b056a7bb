// Deprecated import path, kept for third-party protocols.
export * from './trace-formatter.ts';
export { type TraceFormatter as Lore } from './trace-formatter.ts';
