// The sizes at which a faulty primary must be replaced, and each request answered, although no client retries.

import { invoke, primaryOf, replicasOf, requestOf, requireProgress } from '#harness/suite';
import { viewChangeInvariants, viewChangeRules } from '#harness/suite';
import { ask, say, wait } from '#harness/suite';
import type { Size, SizeTable } from '#harness/suite';
import type { NodeId } from '#tasks/electives/view-change';
import { A, Cluster } from './calls.ts';

// Replicas never restart, and the node skips retries. Its watermarks allow only 12 open sequence numbers.
const axes = {
  // The lesson has 3f + 1 replicas.
  servers: [4, 7],
  // One correct replica is still in view 0, and every quorum needs it. It may move one view at a time, and 1,100 such
  // moves would exceed the limit on one step's messages.
  viewsBehind: [0, 10, 130],
  clients: [1, 4],
  primary: ['is silent', 'skips nine sequence numbers'],
} as const;

type ViewChangeSize = Size<typeof axes>;

/** Several doubled timeouts may pass before the first result. */
const STALL_MS = 120_000;

/** Returns the replica whose turn as primary comes last. */
const laggingReplicaOf = ({ servers, viewsBehind }: ViewChangeSize): NodeId =>
  primaryOf(viewsBehind + servers - 1, servers);

function nameOf(size: ViewChangeSize): string {
  const { servers, viewsBehind, clients, primary } = size;
  return [
    `${servers} replicas`,
    `the primary of view ${viewsBehind} ${primary}`,
    ...(servers > 4 ? ['its successor is silent'] : []),
    ...(viewsBehind > 0 ? [`${laggingReplicaOf(size)} is still in view 0`] : []),
    `${clients === 1 ? 'a client sends a request' : `${clients} clients send requests`}, without retries`,
  ].join('; ');
}

export const sizes: SizeTable<typeof axes> = {
  axes,
  checkers: viewChangeInvariants,
  // Without the lagging replica, no request prepares, so the skipped numbers would leave no trace.
  isPossible: ({ viewsBehind, primary }) => viewsBehind === 0 || primary === 'is silent',
  scenarioAt(size) {
    const { servers, viewsBehind: view } = size;
    const cluster = new Cluster((servers - 1) / 3);
    const faulty = cluster.quorumOf(view).slice(0, cluster.f);
    const correct = replicasOf(servers).filter((id) => !faulty.includes(id));
    const clients = Array.from({ length: size.clients }, (_, i) => `C${i + 1}`);
    return {
      name: nameOf(size),
      servers,
      clients: size.clients,
      adversaries: Object.fromEntries(faulty.map((id) => [id, { do: 'puppet' }])),
      start: Object.fromEntries(correct.map((id) => [id, id === laggingReplicaOf(size) ? {} : { view }])),
      manualTimers: ['retry'],
      script: [
        ...clients.map((id) => ask(id, invoke(requestOf(id, 1).op))),
        wait(15),
        ...(size.primary === 'is silent' ? [] : say(cluster.primary(view), correct, cluster.prePrepare(view, 10, A))),
      ],
      *reactions(run) {
        const waiting = (): readonly NodeId[] => clients.filter((id) => !run.isFree(id));
        yield* requireProgress(run, {
          rule: viewChangeRules.progress,
          countMissing: () => waiting().length,
          stallMs: STALL_MS,
          describeStall: () => ({
            summary: `${waiting()[0]} never gets a result`,
            got: correct.map((id) => `${id} in view ${String(run.state(id)?.['view'])}`).join(', '),
            expected: 'a correct primary takes over and orders each request, although no client retries',
            nodes: waiting().slice(0, 1),
          }),
        });
      },
    };
  },
};
