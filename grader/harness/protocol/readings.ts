// Deprecated import path, kept for third-party protocols.
export * from './observations.ts';
export { type ObservationInput as Shown, type ObservationSite as Place } from './observations.ts';
