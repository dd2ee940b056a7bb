// Uses the older locking rule (Kwon 2014). A locked validator always prevotes for its locked value, and a later quorum
// of prevotes for another value or for nil unlocks it. That is safe because locked validators never prevote nil, so a
// quorum for nil shows that the value was not decided. All messages are in one list, and the handlers are async.
// Skipping to a later round needs a quorum of one kind of vote.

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

type VoteKind = TendermintVote['type'];

export async function onStart(state: ValidatorState, ctx: TendermintContext): Promise<void> {
  state.log['messages'] = Object.values(state.signed);
  for (const message of messagesOf(state)) ctx.broadcast(message);
  if (state.step === 'propose') await enterRound(state, state.round, ctx);
  await tryRules(state, ctx);
}

export async function onProposal(
  state: ValidatorState,
  message: Signed<Proposal>,
  ctx: TendermintContext,
): Promise<void> {
  if (message.signer === ctx.proposer(message.height, message.round)) await onMessage(state, message, ctx);
}

export async function onPrevote(
  state: ValidatorState,
  message: Signed<Prevote>,
  ctx: TendermintContext,
): Promise<void> {
  await onMessage(state, message, ctx);
}

export async function onPrecommit(
  state: ValidatorState,
  message: Signed<Precommit>,
  ctx: TendermintContext,
): Promise<void> {
  await onMessage(state, message, ctx);
}

export async function onTimeout(
  state: ValidatorState,
  { step, height, round }: Timeout,
  ctx: TendermintContext,
): Promise<void> {
  if (height !== state.height || round !== state.round) return;
  if (step === 'propose' && state.step === 'propose') await prevote(state, ctx);
  else if (step === 'prevote' && state.step === 'prevote') await precommit(state, ctx);
  else if (step === 'precommit') await enterRound(state, round + 1, ctx);
  await tryRules(state, ctx);
}

async function onMessage(
  state: ValidatorState,
  message: Signed<TendermintMessage>,
  ctx: TendermintContext,
): Promise<void> {
  if (message.height !== state.height) return;
  const messages = messagesOf(state);
  if (!messages.some(({ signature }) => signature === message.signature)) messages.push(message);
  await tryRules(state, ctx);
}

/** Applies the rules until the height, round and step stop changing. */
async function tryRules(state: ValidatorState, ctx: TendermintContext): Promise<void> {
  for (let before = ''; before !== positionOf(state);) {
    before = positionOf(state);
    unlock(state, ctx);
    if (decide(state, ctx)) await enterRound(state, 0, ctx);
    const ahead = messagesOf(state)
      .filter(({ type, round }) => type !== 'proposal' && round > state.round)
      .map(({ round }) => round);
    const reached = ahead.filter(
      (round) =>
        isQuorum(allVoters(state, 'prevote', round), ctx) || isQuorum(allVoters(state, 'precommit', round), ctx),
    );
    if (reached.length > 0) await enterRound(state, Math.max(...reached), ctx);
    if (state.step === 'propose' && hasJustifiedProposal(state, ctx)) await prevote(state, ctx);
    if (state.step === 'prevote' && isReadyToPrecommit(state, ctx)) await precommit(state, ctx);
  }
  if (state.step === 'prevote') startVoteTimeout(state, 'prevote', ctx);
  startVoteTimeout(state, 'precommit', ctx);
}

function positionOf({ height, round, step }: ValidatorState): string {
  return `${height} ${round} ${step}`;
}

async function enterRound(state: ValidatorState, round: number, ctx: TendermintContext): Promise<void> {
  state.round = round;
  state.step = 'propose';
  const { height, validValue, validRound } = state;
  if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, 120 + 80 * round);
  if (proposalsOf(state, round).length > 0) return;
  const value = validRound < 0 ? ctx.getValue() : validValue;
  await signAndBroadcast(state, { type: 'proposal', height, round, value, validRound }, ctx);
}

/** Whether the current round has a proposal whose `validRound` is -1 or is backed by a quorum of prevotes. */
function hasJustifiedProposal(state: ValidatorState, ctx: TendermintContext): boolean {
  return justifiedProposal(state, ctx) !== undefined;
}

function justifiedProposal(state: ValidatorState, ctx: TendermintContext): Proposal | undefined {
  const { round } = state;
  return proposalsOf(state, round).find(
    ({ value, validRound }) =>
      validRound < round && (validRound < 0 || isQuorum(votersFor(state, 'prevote', validRound, ctx.idOf(value)), ctx)),
  );
}

async function prevote(state: ValidatorState, ctx: TendermintContext): Promise<void> {
  const found = justifiedProposal(state, ctx);
  const proposed = found && ctx.isValid(found.value) ? ctx.idOf(found.value) : null;
  await vote(state, 'prevote', state.lockedRound >= 0 ? ctx.idOf(state.lockedValue) : proposed, ctx);
}

function isReadyToPrecommit(state: ValidatorState, ctx: TendermintContext): boolean {
  const id = idWithPrevoteQuorum(state, state.round, ctx);
  return id === null || (id !== undefined && findValidProposal(state, id, ctx) !== undefined);
}

async function precommit(state: ValidatorState, ctx: TendermintContext): Promise<void> {
  const { round } = state;
  const id = idWithPrevoteQuorum(state, round, ctx);
  const found = typeof id === 'string' ? findValidProposal(state, id, ctx) : undefined;
  if (found) {
    Object.assign(state, { lockedValue: found.value, lockedRound: round, validValue: found.value, validRound: round });
  }
  await vote(state, 'precommit', found ? (id as string) : null, ctx);
}

/**
 * Unlocks if a round after the locked round has a quorum of prevotes for another value or for nil. A quorum for a value
 * also updates `validValue`.
 */
function unlock(state: ValidatorState, ctx: TendermintContext): void {
  for (let round = Math.max(0, state.validRound + 1, state.lockedRound + 1); round <= state.round; round++) {
    const id = idWithPrevoteQuorum(state, round, ctx);
    if (id === undefined || (round === state.round && state.step === 'propose')) continue;
    const found = id === null ? undefined : findValidProposal(state, id, ctx);
    if (found && round > state.validRound) Object.assign(state, { validValue: found.value, validRound: round });
    if (state.lockedRound >= 0 && state.lockedRound < round && id !== ctx.idOf(state.lockedValue))
      Object.assign(state, { lockedValue: null, lockedRound: -1 });
  }
}

/** Decides a value if it can, and moves to the next height. Returns whether it decided. */
function decide(state: ValidatorState, ctx: TendermintContext): boolean {
  const rounds = new Set(
    messagesOf(state)
      .filter(({ type }) => type === 'precommit')
      .map(({ round }) => round),
  );
  for (const { value } of messagesOf(state).filter(
    (message): message is Signed<Proposal> => message.type === 'proposal',
  )) {
    if (
      !ctx.isValid(value) ||
      ![...rounds].some((round) => isQuorum(votersFor(state, 'precommit', round, ctx.idOf(value)), ctx))
    )
      continue;
    ctx.commit(value);
    Object.assign(state, {
      height: state.height + 1,
      round: 0,
      step: 'propose',
      lockedValue: null,
      lockedRound: -1,
      validValue: null,
      validRound: -1,
      signed: {},
      own: {},
      log: { messages: [] },
    });
    void ctx.persist();
    return true;
  }
  return false;
}

function startVoteTimeout(state: ValidatorState, step: VoteKind, ctx: TendermintContext): void {
  const { height, round, own } = state;
  if (own[step] === round || !isQuorum(allVoters(state, step, round), ctx)) return;
  own[step] = round;
  ctx.schedule({ step, height, round }, 120 + 80 * round);
}

async function vote(state: ValidatorState, type: VoteKind, id: string | null, ctx: TendermintContext): Promise<void> {
  state.step = type;
  await signAndBroadcast(state, { type, height: state.height, round: state.round, id }, ctx);
}

/** Stores the message at once, so that other handlers count it during the write. Sends it after the write. */
async function signAndBroadcast(
  state: ValidatorState,
  content: TendermintMessage,
  ctx: TendermintContext,
): Promise<void> {
  const message = ctx.sign(content);
  messagesOf(state).push(message);
  state.signed[`${content.round} ${content.type}`] = message;
  await ctx.persist();
  ctx.broadcast(message);
}

function messagesOf(state: ValidatorState): Signed<TendermintMessage>[] {
  return (state.log['messages'] ??= []) as Signed<TendermintMessage>[];
}

function proposalsOf(state: ValidatorState, round: number): readonly Proposal[] {
  return messagesOf(state).filter(
    (message): message is Signed<Proposal> => message.type === 'proposal' && message.round === round,
  );
}

function findValidProposal(
  state: ValidatorState,
  id: string,
  ctx: TendermintContext,
): { readonly value: Plain } | undefined {
  return messagesOf(state).find(
    (message): message is Signed<Proposal> =>
      message.type === 'proposal' && ctx.idOf(message.value) === id && ctx.isValid(message.value),
  );
}

/** Returns the id with a quorum of prevotes in a round: null for nil, and undefined if there is no such quorum. */
function idWithPrevoteQuorum(state: ValidatorState, round: number, ctx: TendermintContext): string | null | undefined {
  const ids = messagesOf(state).flatMap((message) =>
    message.type === 'prevote' && message.round === round ? [message.id] : [],
  );
  return ids.find((id) => isQuorum(votersFor(state, 'prevote', round, id), ctx));
}

function votersFor(state: ValidatorState, type: VoteKind, round: number, id: string | null): ReadonlySet<NodeId> {
  return new Set(
    messagesOf(state).flatMap((message) =>
      message.type === type && message.round === round && message.id === id ? [message.signer] : [],
    ),
  );
}

function allVoters(state: ValidatorState, type: VoteKind, round: number): ReadonlySet<NodeId> {
  return new Set(
    messagesOf(state).flatMap((message) => (message.type === type && message.round === round ? [message.signer] : [])),
  );
}

function isQuorum(voters: ReadonlySet<NodeId>, ctx: TendermintContext): boolean {
  let power = 0;
  for (const voter of voters) power += ctx.power(voter);
  return power * 3 > ctx.totalPower * 2;
}
