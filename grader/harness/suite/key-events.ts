// Deprecated import path, kept for third-party protocols.
export * from '../localize/key-events.ts';
