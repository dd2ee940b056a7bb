// Deprecated import path, kept for third-party protocols.
export * from './stages.ts';
export { type ServerSnapshot as Standing, describeStages as stationsOf } from './stages.ts';
