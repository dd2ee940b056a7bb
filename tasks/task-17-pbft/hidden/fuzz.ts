// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { attributeToCall, canonicalText, drawCounter, drawList, edgeValues, inSteps } from '#harness/suite';
import { pbftMessages, pbftRules, pbftSpace, plainProblem, primaryOf, property } from '#harness/suite';
import { putOp, replicasOf, requestOf, shuffled, signedBy, swarm, wrong } from '#harness/suite';
import type { FuzzTarget, Random, Row } from '#harness/suite';
import type { NodeId, PbftClientState, PbftReply, PbftRequest, PbftState, Plain, Signed } from '#tasks/task-17-pbft';
import { createReplicaCheck, type Incoming, type Replica } from './replica-checks.ts';
import { sizes } from './sizes.ts';

const clients: readonly NodeId[] = ['C1', 'C2', 'C11'];
const handlers = {
  'request': 'onRequest',
  'pre-prepare': 'onPrePrepare',
  'prepare': 'onPrepare',
  'commit': 'onCommit',
};

function drawReplica(random: Random, f: number): Replica {
  const servers = replicasOf(3 * f + 1);
  const view = random.chance(0.5) ? random.between(1, 14) : 0;
  const primary = primaryOf(view, servers.length);
  const self = random.chance(0.15) ? primary : random.pick(servers);
  const byzantineIds = shuffled(
    servers.filter((id) => id !== self),
    random,
  ).slice(0, f);
  const low = random.pick([0, 0, 8, 98, 254, 998]);
  return { f, servers, view, primary, self, byzantineIds, low, high: low + random.pick([100, 100, 100, 1, 3]) };
}

/** Draws a message about `seq` that a faulty node can build from its own key and other nodes' messages. */
function drawByzantineMessage(random: Random, replica: Replica, request: Signed<PbftRequest>, seq: number): Incoming {
  const { self, servers, primary, view, low, high } = replica;
  const [byzantineId, victim] = [random.pick(replica.byzantineIds), random.pick(servers)];
  const vote = random.pick(['prepare', 'commit'] as const);
  const proposer = self === primary ? byzantineId : primary;
  const changedRequest = { ...request, op: putOp('x', 'forged') };
  const messagesFor = (clientRequest: Signed<PbftRequest>, overrides = {}) =>
    pbftMessages(clientRequest, { view, seq, ...overrides });
  const rivalMessages = (overrides = {}) => messagesFor(requestOf('C2', 1), overrides);
  const otherView = (): number => random.pick([view + 1, view + servers.length, Math.abs(view - 1)]);
  return random.pick<() => Incoming>([
    () => messagesFor(request)[vote](byzantineId),
    () => rivalMessages()[vote](byzantineId),
    () => messagesFor(request, { view: otherView() })[vote](byzantineId),
    () => messagesFor(request)[vote](request.client),
    () => signedBy(byzantineId, random.pick([messagesFor(request), rivalMessages()])[vote](victim)),
    () => ({ ...messagesFor(request)[vote](byzantineId), signer: victim, replica: victim }),
    () => ({ ...messagesFor(request)[vote](victim), digest: 'f'.repeat(16) }),
    () => rivalMessages().prePrepare(random.pick([proposer, byzantineId])),
    () => rivalMessages({ view: otherView() }).prePrepare(proposer),
    () => rivalMessages({ seq: random.pick([low, high + 1, -1]) }).prePrepare(proposer),
    () => messagesFor(random.pick([changedRequest, signedBy(byzantineId, request)])).prePrepare(proposer),
    () =>
      signedBy(proposer, {
        ...messagesFor(request).prePrepare(),
        request: random.pick([changedRequest, requestOf('C2', 2)]),
      }),
    () => ({
      ...rivalMessages().prePrepare(primary),
      signature: messagesFor(changedRequest).prePrepare(primary).signature,
    }),
    () => random.pick([changedRequest, signedBy(byzantineId, { ...request, timestamp: request.timestamp + 5 })]),
  ])();
}

/** Draws the messages about one sequence number: the correct replicas' votes, duplicates and Byzantine messages. */
function drawSlot(random: Random, replica: Replica, request: Signed<PbftRequest>, seq: number): readonly Incoming[] {
  const { self, servers, primary, view, byzantineIds, f } = replica;
  const { prePrepare, prepare, commit } = pbftMessages(request, { view, seq });
  const voters = servers.filter((id) => id !== self && !byzantineIds.includes(id));
  const correctMessages = [prePrepare(primary), ...voters.map(prepare), ...voters.map(commit)];
  const extras = drawList(random, 4 * f, () =>
    random.chance(0.8) ? drawByzantineMessage(random, replica, request, seq) : random.pick(correctMessages),
  );
  const messages = shuffled([...correctMessages, ...extras], random);
  if (self === primary) return seq > replica.high ? [request] : [request, ...messages];
  return random.chance(0.3) ? messages.toSpliced(random.between(0, messages.length), 0, request) : messages;
}

function drawReplicaRow(random: Random, f: number): Row<PbftState> {
  const replica = drawReplica(random, f);
  const { self, servers, primary, view, low, high } = replica;
  const firstTimestamp = drawCounter(random, 1);
  const requests: Signed<PbftRequest>[] = [];
  const senders = clients.slice(0, random.between(1, clients.length));
  const slots = drawList(random, f === 1 ? random.pick([3, 3, 12]) : 2, (i) => {
    // A backup also gets old and repeated timestamps.
    const timestamp = firstTimestamp + (self !== primary && random.chance(0.5) ? random.between(0, i + 3) : i);
    const op = putOp('x', random.chance(0.6) ? random.pick(edgeValues) : 'a');
    const request = requestOf(random.pick(senders), timestamp, op);
    const seq = low + i + 1;
    // A faulty primary copies the signature of a request that the backup has already verified.
    const forged =
      self !== primary && i > 0 && random.chance(0.3) ? [{ ...random.pick(requests), timestamp: timestamp + 20 }] : [];
    requests.push(request);
    return [
      ...forged.map((forgedRequest) => pbftMessages(forgedRequest, { view, seq }).prePrepare(primary)),
      ...drawSlot(random, replica, request, seq),
    ];
  });
  const order = self === primary ? 'ascending' : random.pick(['ascending', 'descending', 'mixed']);
  const slotBySlot = (order === 'descending' ? slots.toReversed() : slots).flat();
  const messages = [
    ...(order === 'mixed' ? shuffled(slotBySlot, random) : slotBySlot),
    requestOf('C1', firstTimestamp + (self === primary ? slots.length : 0)),
  ];
  return {
    name: `generated messages at ${self} of ${servers.length} replicas, where ${primary} is the primary`,
    self,
    servers,
    clients,
    state: { view, low, high, lastExecuted: low, seq: self === primary ? low : 0 },
    ...inSteps<PbftState>(() => {
      const check = createReplicaCheck(replica);
      return messages.map((message) => ({
        calls: [{ call: handlers[message.type], with: message }],
        check: (outcome) => check(message, outcome),
      }));
    }),
    because:
      'A replica votes and executes as soon as it has the required valid messages, in any order, and never before.',
  };
}

/** Builds a row in which the client gets random replies, and only the last reply completes f + 1 matching replies. */
function drawClientRow(random: Random): Row<PbftClientState> {
  const f = random.between(1, 4);
  const servers = replicasOf(3 * f + 1);
  const order = shuffled(servers, random);
  const [byzantineIds, correctIds] = [order.slice(0, f), order.slice(f)];
  const [self = 'C1', otherClient = 'C2'] = shuffled(clients, random);
  const timestamp = drawCounter(random, 2);
  const result = random.pick(edgeValues);
  const falseResult: Plain = random.pick([
    canonicalText(result),
    [result],
    random.pick(edgeValues.filter((value) => value !== result)),
  ]);
  const reply = (replica: NodeId, fields: Partial<PbftReply> = {}): Signed<PbftReply> =>
    signedBy(replica, { type: 'reply' as const, view: 0, timestamp, client: self, replica, result, ...fields });
  const previous = { timestamp: timestamp - 1, result: random.pick([result, falseResult]) };
  const matching = correctIds.slice(1, f + 1).map((id) => reply(id));
  const noise = drawList(random, 6 * f, () => {
    const [byzantineId, correctId] = [random.pick(byzantineIds), random.pick(correctIds)];
    return random.pick([
      () => reply(byzantineId, { result: falseResult }),
      () => reply(byzantineId, { result: falseResult, view: random.between(1, 3) }),
      () => reply(byzantineId, { result: falseResult, replica: correctId }),
      () => reply(byzantineId, { timestamp: timestamp + 1 }),
      () => reply(correctId, previous),
      () => reply(correctId, { client: otherClient }),
      () => reply(otherClient),
      () => ({ ...reply(correctId), result: falseResult }),
      () => random.pick(matching),
    ])();
  });
  const replies = [...shuffled([...matching, ...noise], random), reply(correctIds[0] as NodeId)];
  const previousRepliers = random.chance(0.5) ? shuffled(correctIds, random).slice(0, f + 1) : [];
  const previousReplies = previousRepliers.map((id) => reply(id, previous));
  // The node sets these fields when the client starts a request.
  const stateFor = (pending: number): Partial<PbftClientState> => ({
    request: requestOf(self, pending),
    timestamp: pending,
    replies: {},
  });
  const messages = [...previousReplies, ...replies];
  const firstIndex = previousReplies.length;
  return {
    name: `generated replies from ${servers.length} replicas${firstIndex > 0 ? `; the client's next request starts before call ${firstIndex + 1}` : ''}`,
    self,
    servers,
    state: stateFor(firstIndex > 0 ? previous.timestamp : timestamp),
    calls: messages.map((message, i) => ({
      call: 'onReply',
      with: message,
      ...(i > 0 && i === firstIndex && { sets: stateFor(timestamp) }),
    })),
    check: (outcomes) => {
      const resultIndex = outcomes.findIndex((outcome, i) => i >= firstIndex && outcome.result !== undefined);
      const actual = outcomes[resultIndex]?.result as { readonly result?: unknown } | null | undefined;
      if (resultIndex === messages.length - 1 && canonicalText(actual?.result) === canonicalText(result))
        return undefined;
      return plainProblem(
        `${resultIndex < 0 ? 'it returned no result' : `call ${resultIndex + 1} returned ${canonicalText(actual)}`}; expected ${canonicalText({ result })} from the last call${firstIndex > 0 ? `, and no other result from call ${firstIndex + 1} on` : ' only'}`,
        attributeToCall(resultIndex, resultIndex === messages.length - 1 ? wrong.result('result') : wrong.result()),
      );
    },
    because: `The client accepts a result once f + 1 = ${f + 1} different replicas have signed it for this client and timestamp.`,
  };
}

export const replicaTarget = property({
  rule: pbftRules.normalCase,
  row: (random) => drawReplicaRow(random, random.pick([1, 1, 1, 1, 2, 2, 3, 4])),
  weight: 4,
});
/** Among four replicas, a majority is 2f + 1, so these cases don't need step 6. */
export const fourReplicaTarget = property({ rule: pbftRules.normalCase, row: (random) => drawReplicaRow(random, 1) });
export const clientTarget = property({ rule: pbftRules.replies, row: drawClientRow, weight: 4 });

export const targets: readonly FuzzTarget[] = [
  swarm(pbftSpace, { outlasts: true, sizes: [sizes] }),
  replicaTarget,
  clientTarget,
];
