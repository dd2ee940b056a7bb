import {
  ballots,
  canonicalText,
  drawCounter,
  drawList,
  edgeValues,
  inSteps,
  pbftRules,
  pbftSpace,
  primaryOf,
  property,
  putOp,
  replicasOf,
  requestOf,
  shuffled,
  signedBy,
  swarm,
  type FuzzTarget,
  type Random,
  type Row,
} from '#harness/suite';
import type { NodeId, PbftClientState, PbftReply, PbftRequest, PbftState, Plain, Signed } from '#tasks/task-17-pbft';
import { createReplicaCheck, type Incoming, type Replica } from './replica-judge.ts';

const clients: readonly NodeId[] = ['C1', 'C2', 'C11'];
const handlers = {
  'request': 'onRequest',
  'pre-prepare': 'onPrePrepare',
  'prepare': 'onPrepare',
  'commit': 'onCommit',
};

function drawReplica(random: Random): Replica {
  const f = random.pick([1, 1, 1, 1, 2, 2, 3, 4]);
  const servers = replicasOf(3 * f + 1);
  const view = random.chance(0.5) ? random.between(1, 14) : 0;
  const primary = primaryOf(view, servers.length);
  const self = random.chance(0.15) ? primary : random.pick(servers);
  const liars = shuffled(
    servers.filter((id) => id !== self),
    random,
  ).slice(0, f);
  const low = random.pick([0, 0, 8, 98, 254, 998]);
  return { f, servers, view, primary, self, liars, low, high: low + random.pick([100, 100, 100, 1, 3]) };
}

/** Draws a message about `seq` that a faulty node can make from its own key and the messages of others. */
function drawLie(random: Random, replica: Replica, request: Signed<PbftRequest>, seq: number): Incoming {
  const { self, servers, primary, view, low, high } = replica;
  const [liar, victim] = [random.pick(replica.liars), random.pick(servers)];
  const vote = random.pick(['prepare', 'commit'] as const);
  const proposer = self === primary ? liar : primary;
  const tampered = { ...request, op: putOp('x', 'forged') };
  const at = (one: Signed<PbftRequest>, place = {}) => ballots(one, { view, seq, ...place });
  const rival = (place = {}) => at(requestOf('C2', 1), place);
  const otherView = (): number => random.pick([view + 1, view + servers.length, Math.abs(view - 1)]);
  return random.pick<() => Incoming>([
    () => at(request)[vote](liar),
    () => rival()[vote](liar),
    () => at(request, { view: otherView() })[vote](liar),
    () => at(request)[vote](request.client),
    () => signedBy(liar, random.pick([at(request), rival()])[vote](victim)),
    () => ({ ...at(request)[vote](liar), signer: victim, replica: victim }),
    () => ({ ...at(request)[vote](victim), digest: 'f'.repeat(16) }),
    () => rival().prePrepare(random.pick([proposer, liar])),
    () => rival({ view: otherView() }).prePrepare(proposer),
    () => rival({ seq: random.pick([low, high + 1, -1]) }).prePrepare(proposer),
    () => at(random.pick([tampered, signedBy(liar, request)])).prePrepare(proposer),
    () => signedBy(proposer, { ...at(request).prePrepare(), request: random.pick([tampered, requestOf('C2', 2)]) }),
    () => ({ ...rival().prePrepare(primary), signature: at(tampered).prePrepare(primary).signature }),
    () => random.pick([tampered, signedBy(liar, { ...request, timestamp: request.timestamp + 5 })]),
  ])();
}

/** Draws the messages about one sequence number: the votes of the correct replicas, duplicates and lies. */
function drawSlot(random: Random, replica: Replica, request: Signed<PbftRequest>, seq: number): readonly Incoming[] {
  const { self, servers, primary, view, liars, f } = replica;
  const { prePrepare, prepare, commit } = ballots(request, { view, seq });
  const voters = servers.filter((id) => id !== self && !liars.includes(id));
  const honest = [prePrepare(primary), ...voters.map(prepare), ...voters.map(commit)];
  const extras = drawList(random, 4 * f, () =>
    random.chance(0.8) ? drawLie(random, replica, request, seq) : random.pick(honest),
  );
  const messages = shuffled([...honest, ...extras], random);
  if (self === primary) return seq > replica.high ? [request] : [request, ...messages];
  return random.chance(0.3) ? messages.toSpliced(random.between(0, messages.length), 0, request) : messages;
}

function drawReplicaRow(random: Random): Row<PbftState> {
  const replica = drawReplica(random);
  const { self, servers, primary, view, low, high, f } = replica;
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
      ...forged.map((one) => ballots(one, { view, seq }).prePrepare(primary)),
      ...drawSlot(random, replica, request, seq),
    ];
  });
  const order = self === primary ? 'ascending' : random.pick(['ascending', 'descending', 'mixed']);
  const inOrder = (order === 'descending' ? slots.toReversed() : slots).flat();
  const messages = [
    ...(order === 'mixed' ? shuffled(inOrder, random) : inOrder),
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

/** Draws replies of which only the last completes f + 1 matching ones. */
function drawClientRow(random: Random): Row<PbftClientState> {
  const f = random.between(1, 4);
  const servers = replicasOf(3 * f + 1);
  const order = shuffled(servers, random);
  const [liars, correct] = [order.slice(0, f), order.slice(f)];
  const [self = 'C1', otherClient = 'C2'] = shuffled(clients, random);
  const timestamp = drawCounter(random, 2);
  const result = random.pick(edgeValues);
  const lie: Plain = random.pick([
    canonicalText(result),
    [result],
    random.pick(edgeValues.filter((value) => value !== result)),
  ]);
  const reply = (replica: NodeId, fields: Partial<PbftReply> = {}): Signed<PbftReply> =>
    signedBy(replica, { type: 'reply' as const, view: 0, timestamp, client: self, replica, result, ...fields });
  const matching = correct.slice(1, f + 1).map((id) => reply(id));
  const noise = drawList(random, 6 * f, () => {
    const [liar, other] = [random.pick(liars), random.pick(correct)];
    return random.pick([
      () => reply(liar, { result: lie }),
      () => reply(liar, { result: lie, view: random.between(1, 3) }),
      () => reply(liar, { result: lie, replica: other }),
      () => reply(liar, { timestamp: timestamp + 1 }),
      () => reply(other, { timestamp: timestamp - 1 }),
      () => reply(other, { client: otherClient }),
      () => reply(otherClient),
      () => ({ ...reply(other), result: lie }),
      () => random.pick(matching),
    ])();
  });
  const replies = [...shuffled([...matching, ...noise], random), reply(correct[0] as NodeId)];
  return {
    name: `generated replies from ${servers.length} replicas`,
    self,
    servers,
    state: { request: requestOf(self, timestamp), timestamp },
    calls: replies.map((message) => ({ call: 'onReply', with: message })),
    check: (outcomes) => {
      const at = outcomes.findIndex((outcome) => outcome.result !== undefined);
      const got = outcomes[at]?.result as { readonly result?: unknown } | null | undefined;
      if (at === replies.length - 1 && canonicalText(got?.result) === canonicalText(result)) return undefined;
      return `${at < 0 ? 'it returned no result' : `call ${at + 1} returned ${canonicalText(got)}`}; expected ${canonicalText({ result })} from the last call only`;
    },
    because: `The client accepts a result once f + 1 = ${f + 1} different replicas have signed it for this client and timestamp.`,
  };
}

export const replicaInputs = property({ rule: pbftRules.normalCase, row: drawReplicaRow, weight: 4 });
export const clientInputs = property({ rule: pbftRules.replies, row: drawClientRow, weight: 4 });

export const targets: readonly FuzzTarget[] = [swarm(pbftSpace), replicaInputs, clientInputs];
