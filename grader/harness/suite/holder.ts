// Deprecated import path, kept for third-party protocols.
export * from './code-host.ts';
export { type CodeHost as Holder } from './code-host.ts';
