// Deprecated import path, kept for third-party protocols.
export * from '../transcript/narrate-kv.ts';
