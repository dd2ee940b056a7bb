// Deprecated import path, kept for third-party protocols.
export * from './registry.ts';
export { nodeFactoryOf as kitOf } from './registry.ts';
