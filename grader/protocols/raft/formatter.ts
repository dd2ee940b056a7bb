// Deprecated import path, kept for third-party protocols.
import { splitAdapter } from '../../legacy/split-presentation.ts';
import { raftAdapter } from './adapter.ts';

export * from './adapter.ts';
export const { formatter: raftFormatter, diagram: raftDiagram } = splitAdapter(raftAdapter);
