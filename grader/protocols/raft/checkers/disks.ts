import type { CheckerDefinition } from '../../../harness/trace/define-checker.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { RaftDisk, RaftTypes } from '../trace-types.ts';

export type Disks = Readonly<Record<NodeId, RaftDisk>>;

/** The handlers for a checker whose memory is the current contents of each disk. */
export const diskTracking = {
  initial: {},
  onBegin: (_disks, { disks }) => disks,
  onWritten: (disks, { node, disk }) => ({ ...disks, [node]: disk }),
} satisfies Partial<CheckerDefinition<RaftTypes, Disks>>;
