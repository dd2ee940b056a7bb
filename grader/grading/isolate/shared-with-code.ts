import { guardErrorClasses } from '../../harness/cluster/guard.ts';
import { NodeContext } from '../../harness/cluster/node-context.ts';
import * as harness from '../../api/harness.ts';
import { frozenCopy, NotPlain } from '../../harness/kernel/plain.ts';
import { protocols } from '../../protocols/index.ts';

/**
 * Harness objects that all nodes share and that a submission can reach. They must be frozen: by attaching data to them,
 * a submission could bypass the simulated network or store data outside its node's state undetected.
 */
export const objectsSharedWithSubmission: readonly unknown[] = [
  harness,
  NodeContext,
  ...protocols.flatMap((protocol) => ('shared' in protocol ? protocol.shared : [])),
  NotPlain,
  ...guardErrorClasses,
  Object.getPrototypeOf(frozenCopy(new Map())),
  Object.getPrototypeOf(frozenCopy(new Set())),
];
