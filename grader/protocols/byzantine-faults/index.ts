import type { Protocol } from '../../harness/protocol/protocol.ts';
import { faultsFactory } from './factory.ts';

/** Task 16: fault classification, Byzantine wrappers, and attacks on the other protocols. */
export const faults = { name: 'Faults', factories: [faultsFactory], checkers: {} } satisfies Protocol;
