// Persists a log of this height's inputs: the messages received and sent, and the timeouts. After a restart, the
// validator replays the log to rebuild its round, step and lock.

import type {
  NodeId,
  Plain,
  Precommit,
  Prevote,
  Proposal,
  Signed,
  TendermintContext,
  TendermintMessage,
  Timeout,
  ValidatorState,
  TendermintVote,
} from '#harness';

type LogEntry =
  | { readonly kind: 'message'; readonly message: Signed<TendermintMessage> }
  | { readonly kind: 'timeout'; readonly timeout: Timeout };

/** The signers by `round/type/id`, the proposals by `round/id`, and the timeouts that have been started. */
interface Votes {
  readonly by: Map<string, Set<NodeId>>;
  readonly proposals: Map<string, Proposal>;
  readonly scheduled: Set<string>;
}

/**
 * Replays the log. A logged message of this validator is sent again, but never signed again. If the replay leads to a
 * message that is not in the log, that message was never sent, so it is safe to sign.
 */
export function onStart(state: ValidatorState, ctx: TendermintContext): void {
  const log = [...logOf(state)];
  Object.assign(state, {
    round: 0,
    step: 'propose',
    lockedValue: null,
    lockedRound: -1,
    validValue: null,
    validRound: -1,
    log: {},
  });
  for (const entry of log)
    if (entry.kind === 'message' && entry.message.signer === ctx.id) ctx.broadcast(entry.message);
  startRound(state, 0, ctx);
  for (const entry of log) applyEntry(state, entry, ctx);
}

export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {
  record(state, { kind: 'message', message }, ctx);
}

export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {
  record(state, { kind: 'message', message }, ctx);
}

export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {
  record(state, { kind: 'message', message }, ctx);
}

export function onTimeout(state: ValidatorState, timeout: Timeout, ctx: TendermintContext): void {
  if (timeout.height === state.height && timeout.round === state.round)
    record(state, { kind: 'timeout', timeout }, ctx);
  // Use every timeout to persist the messages received since the last write.
  void ctx.persist();
}

function record(state: ValidatorState, entry: LogEntry, ctx: TendermintContext): void {
  logOf(state).push(entry);
  applyEntry(state, entry, ctx);
}

function applyEntry(state: ValidatorState, entry: LogEntry, ctx: TendermintContext): void {
  if ((entry.kind === 'message' ? entry.message : entry.timeout).height !== state.height) return;
  if (entry.kind === 'message') store(state, entry.message, ctx);
  else applyTimeout(state, entry.timeout, ctx);
  tryRules(state, ctx);
}

function store(state: ValidatorState, message: Signed<TendermintMessage>, ctx: TendermintContext): void {
  const { by, proposals } = votesOf(state);
  const { type, round, signer } = message;
  const isProposal = type === 'proposal';
  if (isProposal && signer !== ctx.proposer(message.height, round)) return;
  const id = isProposal ? ctx.idOf(message.value) : message.id;
  const key = `${round}/${type}/${String(id)}`;
  by.set(key, (by.get(key) ?? new Set()).add(signer));
  if (isProposal && !proposals.has(`${round}/${String(id)}`)) proposals.set(`${round}/${String(id)}`, message);
}

function applyTimeout(state: ValidatorState, { step, round }: Timeout, ctx: TendermintContext): void {
  if (round !== state.round) return;
  if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);
  if (step === 'prevote' && state.step === 'prevote') vote(state, 'precommit', null, ctx);
  if (step === 'precommit') startRound(state, round + 1, ctx);
}

function startRound(state: ValidatorState, round: number, ctx: TendermintContext): void {
  state.round = round;
  state.step = 'propose';
  const { height } = state;
  if (ctx.proposer(height, round) !== ctx.id) ctx.schedule({ step: 'propose', height, round }, 150 * (round + 1));
  else
    signAndBroadcast(
      state,
      {
        type: 'proposal',
        height,
        round,
        value: state.validRound < 0 ? ctx.getValue() : state.validValue,
        validRound: state.validRound,
      },
      ctx,
    );
}

function tryRules(state: ValidatorState, ctx: TendermintContext): void {
  const position = (): string => [state.height, state.round, state.step, state.validRound].join(' ');
  for (let last = ''; last !== position();) {
    last = position();
    if (decide(state, ctx)) startRound(state, 0, ctx);
    skip(state, ctx);
    if (state.step === 'propose') considerProposal(state, ctx);
    if (state.step !== 'propose') considerPrevotes(state, ctx);
  }
  if (state.step === 'prevote') schedule(state, 'prevote', ctx);
  schedule(state, 'precommit', ctx);
}

function decide(state: ValidatorState, ctx: TendermintContext): boolean {
  const { by, proposals } = votesOf(state);
  for (const [key, voters] of by) {
    const [, type, id] = key.split('/') as [string, string, string];
    const value =
      type === 'precommit' && isQuorum(voters, ctx)
        ? [...proposals].find(([proposalKey]) => proposalKey.endsWith(`/${id}`))?.[1].value
        : undefined;
    if (value === undefined || !ctx.isValid(value)) continue;
    ctx.commit(value);
    Object.assign(state, {
      height: state.height + 1,
      lockedValue: null,
      lockedRound: -1,
      validValue: null,
      validRound: -1,
      log: {},
      signed: {},
    });
    void ctx.persist();
    return true;
  }
  return false;
}

/** Skips to the highest later round that has messages from more than a third of the power. */
function skip(state: ValidatorState, ctx: TendermintContext): void {
  const rounds = new Set([...votesOf(state).by.keys()].map((key) => parseFloat(key)));
  for (const round of [...rounds].filter((other) => other > state.round).sort((a, b) => b - a)) {
    const signers = ['proposal', 'prevote', 'precommit'].flatMap((type) => [...votersOf(state, round, type)]);
    if (3 * powerOf(new Set(signers), ctx) > ctx.totalPower) return startRound(state, round, ctx);
  }
}

function considerProposal(state: ValidatorState, ctx: TendermintContext): void {
  const { round, lockedRound, lockedValue } = state;
  const ready = proposalsIn(state, round).find(
    ({ value, validRound }) =>
      validRound === -1 ||
      (validRound < round && isQuorum(votersOf(state, validRound, 'prevote', ctx.idOf(value)), ctx)),
  );
  if (!ready) return;
  const id = ctx.idOf(ready.value);
  const canVoteFreely = lockedRound === -1 || (ready.validRound !== -1 && ready.validRound >= lockedRound);
  vote(state, 'prevote', ctx.isValid(ready.value) && (canVoteFreely || ctx.idOf(lockedValue) === id) ? id : null, ctx);
}

function considerPrevotes(state: ValidatorState, ctx: TendermintContext): void {
  const { round } = state;
  const found = proposalsIn(state, round).find(
    ({ value }) => ctx.isValid(value) && isQuorum(votersOf(state, round, 'prevote', ctx.idOf(value)), ctx),
  );
  if (found) {
    const { value } = found;
    Object.assign(state, { validValue: value, validRound: round });
    if (state.step !== 'prevote') return;
    lock(state, value, round);
    vote(state, 'precommit', ctx.idOf(value), ctx);
  } else if (state.step === 'prevote' && isQuorum(votersOf(state, round, 'prevote', null), ctx))
    vote(state, 'precommit', null, ctx);
}

function lock(state: ValidatorState, value: Plain, round: number): void {
  state.lockedValue = value;
  state.lockedRound = round;
}

function vote(state: ValidatorState, type: TendermintVote['type'], id: string | null, ctx: TendermintContext): void {
  const { height, round } = state;
  state.step = type;
  signAndBroadcast(state, { type, height, round, id }, ctx);
}

/** Signs and sends at most one message per type and round. */
function signAndBroadcast(state: ValidatorState, content: TendermintMessage, ctx: TendermintContext): void {
  const isAlreadySigned = logOf(state).some(
    (entry) =>
      entry.kind === 'message' &&
      entry.message.signer === ctx.id &&
      entry.message.type === content.type &&
      entry.message.round === content.round,
  );
  if (isAlreadySigned) return;
  const message = ctx.sign(content);
  logOf(state).push({ kind: 'message', message });
  store(state, message, ctx);
  void ctx.persist();
  ctx.broadcast(message);
}

function schedule(state: ValidatorState, step: TendermintVote['type'], ctx: TendermintContext): void {
  const { height, round } = state;
  const { scheduled } = votesOf(state);
  if (scheduled.has(`${step} ${round}`) || !isQuorum(votersOf(state, round, step), ctx)) return;
  scheduled.add(`${step} ${round}`);
  ctx.schedule({ step, height, round }, 150 * (round + 1));
}

function logOf(state: ValidatorState): LogEntry[] {
  return (state.signed['log'] ??= []) as LogEntry[];
}

function votesOf(state: ValidatorState): Votes {
  return (state.log['votes'] ??= { by: new Map(), proposals: new Map(), scheduled: new Set() }) as Votes;
}

function proposalsIn(state: ValidatorState, round: number): readonly Proposal[] {
  return [...votesOf(state).proposals]
    .filter(([proposalKey]) => proposalKey.startsWith(`${round}/`))
    .map(([, proposal]) => proposal);
}

/** Returns the validators that have voted for `id` in a round, or for any id if `id` is omitted. */
function votersOf(state: ValidatorState, round: number, type: string, id?: string | null): ReadonlySet<NodeId> {
  const start = `${round}/${type}/`;
  const found = [...votesOf(state).by].filter(([key]) =>
    id === undefined ? key.startsWith(start) : key === `${start}${String(id)}`,
  );
  return new Set(found.flatMap(([, voters]) => [...voters]));
}

function powerOf(voters: ReadonlySet<NodeId>, ctx: TendermintContext): number {
  return [...voters].map((voter) => ctx.power(voter)).reduce((sum, power) => sum + power, 0);
}

function isQuorum(voters: ReadonlySet<NodeId>, ctx: TendermintContext): boolean {
  return powerOf(voters, ctx) >= Math.floor((2 * ctx.totalPower) / 3) + 1;
}
