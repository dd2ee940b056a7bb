// Deprecated import path, kept for third-party protocols.
export * from './node-factory.ts';
export { type NodeFactory as ProtocolKit, type ManualPlaySetup as HandPlay } from './node-factory.ts';
