// Deprecated import path, kept for third-party protocols.
export * from '../localize/events/key-events.ts';
