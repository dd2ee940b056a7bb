import { canonicalText, isSameMembership, wrong } from '#harness/suite';
import type { Call, CallOutcome, Check, Problem, RowStep, WrongFact } from '#harness/suite';
import type { ChangeReply, Configuration, MembershipEntry, MembershipState, NodeId } from '#tasks/electives/membership';
import { formatConfiguration, formatSet } from './calls.ts';

/** Checks a returned configuration. If it is wrong, the problem's details say which of the `alternatives` it equals. */
export function returnsConfiguration(
  expected: Configuration,
  alternatives: Readonly<Record<string, Configuration>>,
): Check<MembershipState> {
  return ([outcome]) => {
    const result = outcome?.result as Partial<Configuration> | null | undefined;
    const matches = ({ index, servers }: Configuration): boolean =>
      result?.index === index && isSameMembership(result.servers, servers);
    if (matches(expected)) return undefined;
    const details = Object.fromEntries(Object.entries(alternatives).map(([name, other]) => [name, matches(other)]));
    return {
      kind: 'configuration',
      message: `it returned ${canonicalText(result)}; expected ${formatConfiguration(expected)}`,
      details: {
        ...details,
        hasRightServers: isSameMembership(result?.servers, expected.servers),
      },
      wrong: wrong.result(isSameMembership(result?.servers, expected.servers) ? 'index' : 'servers'),
    };
  };
}

type Outcome = CallOutcome<MembershipState>;

const targetsReason =
  'The leader replicates to the members and to a server that is catching up, but not to one whose removal is committed.';

/** The reasons for what is checked after every event, whatever the row is about. */
export const sharedReasons = {
  'log-rewritten': 'A leader only appends to its log. It never changes or deletes an entry.',
  'not-persisted': 'The leader persists a configuration entry like any other, or a restart would undo the change.',
  'other-request': 'A reply belongs to the request that started the change.',
  'no-targets': targetsReason,
  'missing-target': targetsReason,
  'extra-target': targetsReason,
};

export type ReplyKind = 'ok' | Extract<ChangeReply, { ok: false }>['error'];

/** What must happen during a stage. Anything that is not listed must not happen. */
export interface Expectation {
  /** The members of the configuration that the leader appends. */
  readonly appends?: readonly NodeId[];
  /** The acceptable replies to the stage's `request`. */
  readonly replies?: readonly ReplyKind[];
  readonly stepsDown?: boolean;
}

/** A group of calls to a leader. They are checked together, so a solution may act in any of them. */
export interface Stage extends Expectation {
  /** A stable label, which a mistake's signature has as `details.stage`. */
  readonly id: string;
  readonly text: string;
  readonly calls: readonly Call[];
  /** The id of the request that the leader must reject in this stage, or else of the last accepted request. */
  readonly request: number;
  /** The servers that `replicationTargets` must or may return. Set only if the stage ends with that call. */
  readonly targets?: { readonly required: readonly NodeId[]; readonly optional: readonly NodeId[] };
}

/** Converts each stage to a step of a row, which checks the leader's log, replies, role and replication targets. */
export function stageSteps(stages: readonly Stage[]): RowStep<MembershipState>[] {
  const calls = stages.flatMap((stage) => stage.calls);
  // The fixture numbers the calls from 1, and reports every returned value as an `answer` effect. Only the effects for
  // `onChangeRequest` calls are replies.
  const isRelevant = (effect: Outcome['effects'][number]): boolean =>
    effect.kind !== 'answer' || calls[effect.id - 1]?.call === 'onChangeRequest';
  return stages.map((stage, i) => ({
    calls: stage.calls,
    label: `event ${i + 1} (${stage.text})`,
    check: ({ before, history }) => {
      const outcomes = history
        .slice(history.length - stage.calls.length)
        .map((outcome) => ({ ...outcome, effects: outcome.effects.filter(isRelevant) }));
      const problem =
        checkLog(stage, before.log, outcomes) ??
        checkReplies(stage, outcomes) ??
        checkRole(stage, outcomes) ??
        checkTargets(stage, outcomes);
      if (!problem) return undefined;
      // The checks count the calls of their stage only.
      const call = history.length - stage.calls.length + (problem.wrong?.call ?? lastOwnCall(stage));
      return {
        ...problem,
        details: { stage: stage.id, ...problem.details },
        wrong: problem.wrong && { ...problem.wrong, call },
      };
    },
  }));
}

function checkLog(
  { appends, calls }: Stage,
  logBefore: readonly MembershipEntry[],
  outcomes: readonly Outcome[],
): Problem | undefined {
  const appended: AppendedEntry[] = [];
  for (const [callIndex, { state }] of outcomes.entries()) {
    if (calls[callIndex]?.call.startsWith('parts.')) continue;
    const before =
      (calls[callIndex]?.sets as Partial<MembershipState> | undefined)?.log ??
      outcomes[callIndex - 1]?.state.log ??
      logBefore;
    if (before.some((entry, i) => entry !== state.log[i] && canonicalText(entry) !== canonicalText(state.log[i])))
      return {
        kind: 'log-rewritten',
        message: 'the leader changed or deleted an existing entry',
        wrong: { ...wrong.state('log'), call: callIndex + 1 },
      };
    appended.push(
      ...state.log.slice(before.length).map((entry, i) => ({ entry, callIndex, position: before.length + i })),
    );
  }
  const [first, second] = appended;
  if (!first) {
    const [reply] = repliesIn(outcomes);
    return (
      appends && {
        kind: 'no-entry',
        message: `the leader ${reply === undefined ? 'appended nothing' : `replied ${reply}`}; expected the configuration ${formatSet(appends)}`,
        details: { reply },
        wrong: reply === undefined ? wrong.state('log') : wrongReply(outcomes),
      }
    );
  }
  if (!appends)
    return {
      kind: 'unexpected-entry',
      message: `the leader appended ${canonicalText(first.entry.command)}; expected no entry`,
      wrong: wrongEntry(first),
    };
  if (second)
    return {
      kind: 'several-entries',
      message: `the leader appended ${appended.length} entries; expected one`,
      wrong: wrongEntry(second),
    };
  const { term, command } = first.entry as Partial<MembershipEntry>;
  const currentTerm = outcomes[first.callIndex]?.state.currentTerm;
  if (term !== currentTerm || command?.op !== 'configure' || !isSameMembership(command.servers, appends))
    return {
      kind: 'wrong-entry',
      message: `the leader appended ${canonicalText(first.entry)}; expected ${canonicalText({ term: currentTerm, command: { op: 'configure', servers: appends } })}`,
      wrong: wrongEntry(first, term === currentTerm ? 'command' : 'term'),
    };
  const isWritten = outcomes.some(
    ({ effects }, callIndex) =>
      callIndex >= first.callIndex &&
      !calls[callIndex]?.call.startsWith('parts.') &&
      effects.some(({ kind }) => kind === 'persist'),
  );
  return isWritten
    ? undefined
    : {
        kind: 'not-persisted',
        message: 'the leader appended the configuration without ctx.persist()',
        wrong: { ...wrong.disk('log'), call: first.callIndex + 1 },
      };
}

function repliesIn(outcomes: readonly Outcome[]): string[] {
  return outcomes
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => {
      if (effect.kind !== 'answer') return [];
      const { ok, error } = (effect.reply ?? {}) as { readonly ok?: unknown; readonly error?: unknown };
      if (ok === true) return 'ok';
      return ok === false && typeof error === 'string' ? error : canonicalText(effect.reply);
    });
}

function checkReplies({ replies, request }: Stage, outcomes: readonly Outcome[]): Problem | undefined {
  if (outcomes.some(({ effects }) => effects.some((effect) => effect.kind === 'answer' && effect.id !== request)))
    return {
      kind: 'other-request',
      message: 'the leader replied to the wrong request',
      wrong: wrongReply(outcomes, ({ id }) => id !== request),
    };
  const actual = repliesIn(outcomes);
  const [reply] = actual;
  const expected = `expected ${replies?.join(' or ') ?? 'no reply'}`;
  if (reply === undefined)
    return (
      replies && { kind: 'no-reply', message: `the request got no reply; ${expected}`, wrong: wrong.missing('reply') }
    );
  if (actual.length === 1 && replies?.some((allowed) => allowed === reply)) return undefined;
  return {
    kind: 'wrong-reply',
    message: `the leader replied ${actual.join(', then ')}; ${expected}`,
    details: { reply },
    wrong: wrongReply(outcomes),
  };
}

function checkRole({ stepsDown = false, calls }: Stage, outcomes: readonly Outcome[]): Problem | undefined {
  const index = calls.findLastIndex(({ call }) => call === 'advanceChange');
  const role = outcomes[index]?.state.role;
  const expected = stepsDown ? 'follower' : 'leader';
  return role === undefined || role === expected
    ? undefined
    : {
        kind: 'role',
        message: `S1 is ${role}; expected ${expected}`,
        details: { role },
        wrong: { ...wrong.state('role'), call: index + 1 },
      };
}

function checkTargets({ targets }: Stage, outcomes: readonly Outcome[]): Problem | undefined {
  if (!targets) return undefined;
  const result = outcomes.at(-1)?.result;
  const returned = `replicationTargets returned ${canonicalText(result)}`;
  if (!Array.isArray(result))
    return {
      kind: 'no-targets',
      message: `${returned}; expected an array`,
      wrong: { ...wrong.result(), call: outcomes.length },
    };
  const missing = targets.required.find((id) => id !== 'S1' && !result.includes(id));
  if (missing !== undefined)
    return {
      kind: 'missing-target',
      message: `${returned}, without ${missing}`,
      wrong: { ...wrong.result(), call: outcomes.length },
    };
  const extra = (result as NodeId[]).find((id) => !['S1', ...targets.required, ...targets.optional].includes(id));
  return extra === undefined
    ? undefined
    : {
        kind: 'extra-target',
        message: `${returned}, but ${extra} is neither a member nor catching up`,
        wrong: { ...wrong.result(result.indexOf(extra)), call: outcomes.length },
      };
}

/** Returns the number of the stage's last call that may change anything. */
function lastOwnCall({ calls, targets }: Stage): number {
  return targets ? calls.length - 1 : calls.length;
}

interface AppendedEntry {
  readonly entry: MembershipEntry;
  readonly callIndex: number;
  /** Its position in `state.log`. */
  readonly position: number;
}

function wrongEntry({ position, callIndex }: AppendedEntry, ...fields: readonly string[]): WrongFact {
  return { ...wrong.state('log', position, ...fields), call: callIndex + 1 };
}

/** The fact that the last of the selected replies is wrong. */
function wrongReply(
  outcomes: readonly Outcome[],
  isSelected: (reply: { readonly id: number }) => boolean = () => true,
): WrongFact | undefined {
  return outcomes
    .flatMap(({ effects }, i) =>
      effects
        .filter((effect) => effect.kind === 'answer' && isSelected(effect))
        .map((effect) => ({ ...wrong.effect(effect), call: i + 1 })),
    )
    .at(-1);
}
