// Deprecated import path, kept for third-party protocols.
import { splitAdapter } from '../../legacy/split-presentation.ts';
import { pbftAdapter } from './adapter.ts';

export * from './adapter.ts';
export const { formatter: pbftFormatter, diagram: pbftDiagram } = splitAdapter(pbftAdapter);
