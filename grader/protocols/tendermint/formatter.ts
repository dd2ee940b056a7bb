// Deprecated import path, kept for third-party protocols.
import { splitAdapter } from '../../legacy/split-presentation.ts';
import { tendermintAdapter } from './adapter.ts';

export * from './adapter.ts';
export const { formatter: tendermintFormatter, diagram: tendermintDiagram } = splitAdapter(tendermintAdapter);
