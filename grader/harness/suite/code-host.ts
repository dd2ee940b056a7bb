// Deprecated import path, kept for third-party protocols.
export * from '../cluster/code-host.ts';
