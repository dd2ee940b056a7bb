// Deprecated import path, kept for third-party protocols.
export * from './with-overrides.ts';
export { withOverrides as withInstead } from './with-overrides.ts';
