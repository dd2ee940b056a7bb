// Deprecated import path, kept for third-party protocols.
export * from './hosted-node.ts';
export { type NodeInit as Birth, type HostedNode as HeldNode } from './hosted-node.ts';
