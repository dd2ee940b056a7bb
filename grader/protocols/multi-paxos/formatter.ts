// Deprecated import path, kept for third-party protocols.
import { splitAdapter } from '../../legacy/split-presentation.ts';
import { multiPaxosAdapter } from './adapter.ts';

export * from './adapter.ts';
export const { formatter: multiPaxosFormatter, diagram: multiPaxosDiagram } = splitAdapter(multiPaxosAdapter);
