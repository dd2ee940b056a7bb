// Deprecated import path, kept for third-party protocols.
export * from './formatter.ts';
