// Deprecated import path, kept for third-party protocols.
export * from './fixture-program.ts';
export { fixtureProgram as benchProgram, bindExport as boundIn } from './fixture-program.ts';
