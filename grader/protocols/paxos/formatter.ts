// Deprecated import path, kept for third-party protocols.
import { splitAdapter } from '../../legacy/split-presentation.ts';
import { paxosAdapter } from './adapter.ts';

export * from './adapter.ts';
export const { formatter: paxosFormatter, diagram: paxosDiagram } = splitAdapter(paxosAdapter);
