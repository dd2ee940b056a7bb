// Deprecated import path, kept for third-party protocols.
export * from './byzantine-wrapper.ts';
export { wrapByzantine as shelled } from './byzantine-wrapper.ts';
