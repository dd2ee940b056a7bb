// The sizes at which all correct replicas must execute each request, although no client retries. The last backup first
// gets a backlog of messages, for requests that the others have executed. They start from a checkpoint after those.

import { invoke, pbftMessages, pbftRules, putOp, replicasOf, requestOf, requireProgress, wrong } from '#harness/suite';
import { ask, expect, heal, say } from '#harness/suite';
import type { Scenario, ScriptStep, Size, SizeTable } from '#harness/suite';
import type { NodeId } from '#tasks/task-17-pbft';

// Replicas never restart, so there are no states at a crash.
const axes = {
  // The lesson has 3f + 1 replicas.
  servers: [4, 7],
  clients: [1, 10],
  // Also the distance between a request and its retry. A solution chooses the format of its log, so a backlog can't be
  // built. A correct one that searches all its votes for each slot needs many seconds for 130.
  backlog: [0, 10, 40],
  order: ['oldest first', 'newest first'],
  silent: ['no backup', 'f backups'],
} as const;

type PbftSize = Size<typeof axes>;
type ObservedRun = Parameters<NonNullable<Scenario['reactions']>>[0];

const WINDOW = 2000;
/** Longer than any wait for a batch to fill. */
const STALL_MS = 5000;

const silentBackupsOf = ({ servers, silent }: PbftSize): readonly NodeId[] =>
  replicasOf(servers).slice(1, silent === 'f backups' ? 1 + (servers - 1) / 3 : 1);

const correctReplicasOf = (size: PbftSize): readonly NodeId[] =>
  replicasOf(size.servers).filter((id) => !silentBackupsOf(size).includes(id));

/** Two further clients have sent the backlog's requests. Its last number holds a retry of the first request. */
function deliverBacklog(size: PbftSize): readonly ScriptStep[] {
  const { servers, clients, backlog, order } = size;
  const [backup, voters] = [`S${servers}`, correctReplicasOf(size).slice(0, -1)];
  const first = requestOf(`C${clients + 1}`, 1, putOp('x', 1));
  const messages = Array.from({ length: backlog }, (_, i) => i + 1).flatMap((seq) => {
    const request = seq === 1 || seq === backlog ? first : requestOf(`C${clients + 2}`, seq, putOp('x', seq));
    const { prePrepare, prepare, commit } = pbftMessages(request, { seq });
    // A solution may expect a prepare from the primary too.
    return [prePrepare(), ...voters.map(prepare), ...voters.map(commit)];
  });
  return [
    { do: 'isolate', node: backup, way: 'out' },
    ...(order === 'oldest first' ? messages : messages.toReversed()).flatMap((one) => say(one.signer, [backup], one)),
    heal,
  ];
}

function requireExecuted(run: ObservedRun, replicas: readonly NodeId[], lastSeq: number) {
  const lastExecutedOf = (node: NodeId): number => Number(run.state(node)?.['lastExecuted']);
  const lagOf = (node: NodeId): number => Math.max(0, lastSeq - lastExecutedOf(node));
  return requireProgress(run, {
    rule: pbftRules.progress,
    countMissing: () => replicas.reduce((sum, node) => sum + lagOf(node), 0),
    stallMs: STALL_MS,
    describeStall() {
      const node = replicas.find((one) => lagOf(one) > 0) ?? 'S1';
      return {
        summary: `${node} never executes sequence number ${lastExecutedOf(node) + 1}`,
        expected: `${node} executes the requests up to sequence number ${lastSeq}, although no client retries`,
        nodes: [node],
        wrong: wrong.missing('execute', { index: lastExecutedOf(node) + 1 }),
      };
    },
  });
}

function requireResults(run: ObservedRun, clients: readonly NodeId[]) {
  const waiting = (): readonly NodeId[] => clients.filter((id) => !run.isFree(id));
  return requireProgress(run, {
    rule: pbftRules.progress,
    countMissing: () => waiting().length,
    stallMs: STALL_MS,
    describeStall: () => ({
      summary: `${waiting()[0]} never gets a result, although all correct replicas have executed its request`,
      expected: 'a result without a retry, because no message is lost',
      nodes: waiting().slice(0, 1),
    }),
  });
}

function nameOf(size: PbftSize): string {
  const { servers, clients, backlog, order } = size;
  const silent = silentBackupsOf(size);
  return [
    `${servers} replicas`,
    ...(silent.length > 0 ? [`${silent.join(' and ')} ${silent.length === 1 ? 'is' : 'are'} silent`] : []),
    ...(backlog > 0 ? [`S${servers} gets the messages for ${backlog} sequence numbers, ${order}`] : []),
    `${clients === 1 ? 'a client sends a request' : `${clients} clients send requests at once`}, without retries`,
  ].join('; ');
}

export const sizes: SizeTable<typeof axes> = {
  axes,
  // The other checkers need to see every message and execution.
  checkers: ['NO-EQUIV', 'BFT-AGREE'],
  isPossible: ({ servers, backlog, order }) =>
    (backlog > 0 || order === 'oldest first') &&
    // The cost of a run grows with the product of these sizes.
    (backlog < 40 || servers === 4),
  scenarioAt(size) {
    const { servers, backlog } = size;
    const backup = `S${servers}`;
    const clients = Array.from({ length: size.clients }, (_, i) => `C${i + 1}`);
    const checkpoint = { seq: backlog, low: backlog, lastExecuted: backlog, high: WINDOW };
    return {
      name: nameOf(size),
      servers,
      clients: size.clients + 2,
      adversaries: Object.fromEntries(silentBackupsOf(size).map((id) => [id, { do: 'silent' }])),
      start: Object.fromEntries(replicasOf(servers).map((id) => [id, id === backup ? { high: WINDOW } : checkpoint])),
      manualTimers: ['retry'],
      script: deliverBacklog(size),
      *reactions(run) {
        if (!(yield* requireExecuted(run, [backup], backlog))) return;
        if (backlog > 0)
          yield expect(
            [{ node: backup, field: 'machine.x', is: backlog - 1 }],
            `${backup} must execute the requests in order, and skip number ${backlog}, which is a retry of number 1`,
            pbftRules.order,
          );
        yield* clients.map((id) => ask(id, invoke(putOp('y', id))));
        if (yield* requireExecuted(run, correctReplicasOf(size), backlog + clients.length))
          yield* requireResults(run, clients);
      },
    };
  },
};
