// The sizes at which all replicas must reach one view and execute the log, although no client sends anything.

import { crash, LARGE_COUNTS, replicasOf, requireProgress, restart, vrRules, vrSpace } from '#harness/suite';
import type { Scenario, ScriptStep, Size, SizeTable } from '#harness/suite';
import type { NodeId, VrState } from '#tasks/electives/viewstamped';

// The node handles requests and their retries, so the solution doesn't meet any traffic.
const axes = {
  // The lesson has 2f + 1 replicas, and a single one never changes its view.
  servers: [3, 5, 7],
  operations: LARGE_COUNTS,
  // S2's log, compared with the others'. S2 is the next primary.
  log: ['matching', 'short', 'longer', 'conflicting'],
  event: ['S1 crashes', 'S2 restarts', 'nothing happens'],
} as const;

type VrSize = Size<typeof axes>;

const STALL_MS = 10_000;

const operationsOf = (length: number, prefix: string): VrState['log'] =>
  Array.from({ length }, (_, i) => ({ op: 'put', key: `${prefix}${i + 1}`, value: i + 1 }));

/** S1 is the primary for the second time. Only half of the log is known to be committed. */
function startOf({ servers, operations, log }: VrSize): NonNullable<Scenario['start']> {
  const current = {
    view: servers,
    lastNormalView: servers,
    log: operationsOf(operations, 'a'),
    commitNumber: operations / 2,
  };
  const longer = { ...current, log: operationsOf(operations + 1, 'a') };
  const stateOfS2 = {
    matching: current,
    short: {},
    longer,
    conflicting: { view: 1, lastNormalView: 1, log: operationsOf(operations + 1, 'b') },
  }[log];
  return {
    ...Object.fromEntries(replicasOf(servers).map((id) => [id, current])),
    ...(log === 'longer' && { S1: longer }),
    S2: stateOfS2,
  };
}

const scripts: Readonly<Record<VrSize['event'], readonly ScriptStep[]>> = {
  'S1 crashes': [crash('S1')],
  'S2 restarts': [crash('S2'), restart('S2')],
  'nothing happens': [],
};

const logTexts = {
  matching: 'has the same log',
  short: 'has an empty log',
  longer: 'has one more',
  conflicting: 'has a longer log from an earlier view',
};

export const sizes: SizeTable<typeof axes> = {
  axes,
  checkers: vrSpace.base.checkers ?? [],
  isPossible: ({ servers, operations, log, event }) =>
    // A restart erases the log, and a replica in the current view needs only the node's code to catch up.
    (event !== 'S2 restarts' || log === 'matching') &&
    (event !== 'nothing happens' || log === 'short' || log === 'conflicting') &&
    // The cost of a run grows with the product of these sizes.
    (operations < 1100 || servers === 3),
  scenarioAt: (size) => ({
    name: `${size.servers} replicas have ${size.operations} operations; S2 ${logTexts[size.log]}; ${size.event}`,
    servers: size.servers,
    start: startOf(size),
    script: scripts[size.event],
    *reactions(run) {
      const lagOf = (node: NodeId): number => {
        const state = run.state(node);
        if (!state) return 0;
        return Math.max(0, size.operations - Number(state['executed'])) + Number(state['status'] !== 'normal');
      };
      yield* requireProgress(run, {
        rule: vrRules.progress,
        countMissing: () => run.servers.reduce((sum, node) => sum + lagOf(node), 0),
        stallMs: STALL_MS,
        describeStall() {
          const node = run.servers.find((one) => lagOf(one) > 0) ?? 'S2';
          const { status, view, executed } = run.state(node) ?? {};
          return {
            summary: `${node} never catches up`,
            got: `status ${String(status)}, view ${String(view)}, and ${String(executed)} operations executed`,
            expected: `status normal, and ${size.operations} operations executed, without any further request`,
            nodes: [node],
          };
        },
      });
    },
  }),
};
