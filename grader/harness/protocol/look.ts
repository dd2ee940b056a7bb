// Deprecated import path, kept for third-party protocols.
export * from './diagram-adapter.ts';
export { type DiagramAdapter as Look, type EraRole as Standing, formatIfDefined as seen } from './diagram-adapter.ts';
