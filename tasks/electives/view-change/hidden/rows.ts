import { canonicalText, inSteps, plainProblem, wrong, type Row } from '#harness/suite';
import type { Assignment, NewView, Signed, ViewChange, ViewChangeState } from '#tasks/electives/view-change';
import { C, certificate, Cluster, expectedPlan, formatCertificates } from './calls.ts';
import { formatPlan, formatViewChange, four } from './calls.ts';
import { checkOwnViewChange, checkStep, TIMEOUT_MS } from './checks.ts';
import type { Defect } from './defect-calls.ts';
import { ReplicaHistory } from './replica-calls.ts';

interface ReportCase extends Pick<Row, 'name'> {
  readonly cluster?: Cluster;
  /** Defaults to the view before the message's. */
  readonly currentView?: number;
  /** Defaults to the message's checkpoint. */
  readonly lastExecuted?: number;
  readonly returns: Signed<ViewChange>;
}

/** Given a replica that holds the checkpoint and certificates of `returns`, makeViewChange must return that message. */
export function makeViewChangeRow({
  name,
  cluster = four,
  returns: expected,
  currentView = expected.view - 1,
  lastExecuted = expected.checkpoint.seq,
}: ReportCase): Row<ViewChangeState> {
  const { view, checkpoint, prepared, signer: self } = expected;
  return {
    name,
    self,
    servers: cluster.servers,
    state: { view: currentView, checkpoint, prepared, lastExecuted },
    calls: [{ call: 'makeViewChange', with: view }],
    shown: [
      `${self} in view ${currentView}: checkpoint ${checkpoint.seq}, lastExecuted ${lastExecuted}, prepared ${formatCertificates(prepared)}`,
      `makeViewChange(state, ${view}, ctx)`,
    ],
    check: ([outcome]) =>
      checkOwnViewChange(cluster, self, outcome?.result, expected, (...path) => wrong.result(...path)),
    because: "The new primary may learn of a committed request only from this replica's VIEW-CHANGE.",
  };
}

interface PlanCase extends Pick<Row, 'name' | 'tags'> {
  readonly viewChanges: readonly Signed<ViewChange>[];
}

/** planNewView must return the `expectedPlan` of these VIEW-CHANGEs. */
export function planRow({ name, tags = [], viewChanges }: PlanCase): Row<ViewChangeState> {
  const expected = formatPlan(expectedPlan(viewChanges));
  return {
    name,
    tags: ['plan', ...tags],
    calls: [{ call: 'planNewView', with: viewChanges }],
    shown: ['planNewView with the VIEW-CHANGEs of', ...viewChanges.map(formatViewChange)],
    check: ([outcome]) => {
      const actual = Array.isArray(outcome?.result)
        ? formatPlan(outcome.result as Assignment[])
        : canonicalText(outcome?.result);
      return actual === expected
        ? undefined
        : plainProblem(`it returned ${actual}; expected ${expected}`, wrong.result());
    },
    because:
      'Above the highest checkpoint, each sequence number gets the request from the highest view. Each gap gets a null request.',
  };
}

interface MessageCase {
  readonly cluster?: Cluster;
  /** The receiver's state, where it differs from a fresh replica's. */
  readonly state?: Partial<ViewChangeState>;
  readonly message: Signed<ViewChange> | Signed<NewView>;
}

/** isValidViewChange or isValidNewView, whichever fits the message, must return `returns`. */
function validityRow({
  cluster = four,
  state = {},
  message,
  ...row
}: MessageCase & Pick<Row, 'name' | 'tags' | 'returns' | 'because'>): Row<ViewChangeState> {
  const call = message.type === 'new-view' ? 'isValidNewView' : 'isValidViewChange';
  const contents =
    message.type === 'new-view'
      ? [
          `${message.signer} for view ${message.view}: proposes ${formatPlan(message.prePrepares)}, with the VIEW-CHANGEs of`,
          ...message.viewChanges.map(formatViewChange),
        ]
      : [formatViewChange(message)];
  return {
    ...row,
    tags: [message.type, ...(row.tags ?? [])],
    servers: cluster.servers,
    state,
    calls: [{ call, with: message }],
    shown: [
      `f = ${cluster.f}; S1 is in view ${state.view ?? 0} with checkpoint ${state.checkpoint?.seq ?? 0}`,
      `${call} with the message of`,
      ...contents,
    ],
  };
}

/** The replica must accept the message. */
export function acceptedRow(given: MessageCase): Row<ViewChangeState> {
  return validityRow({
    name: `a valid ${given.message.type.toUpperCase()}`,
    tags: ['valid'],
    ...given,
    returns: true,
    because: 'A correct replica can send this message.',
  });
}

interface DefectCase<T extends object> {
  readonly cluster?: Cluster;
  readonly valid: Signed<T>;
  readonly defect: Defect<T>;
}

/** The replica must reject a copy of `valid` that has the defect. */
export function rejectedRow<T extends ViewChange | NewView>({
  cluster = four,
  valid,
  defect: [tag, description, apply],
}: DefectCase<T>): Row<ViewChangeState> {
  const flawed: object = apply(valid, cluster);
  return validityRow({
    name: description,
    tags: [tag],
    cluster,
    message: flawed as MessageCase['message'],
    returns: false,
    because: `No correct replica sends this message: ${description}.`,
  });
}

/** The replica checks a valid VIEW-CHANGE, and must then reject a copy of it that has the defect. */
export function defectAfterValidRow({
  cluster = four,
  valid,
  defect: [, description, apply],
}: DefectCase<ViewChange>): Row<ViewChangeState> {
  return {
    name: `a valid VIEW-CHANGE, and then a copy in which ${description}`,
    tags: ['defect-after-valid'],
    servers: cluster.servers,
    state: {},
    calls: [valid, apply(valid, cluster)].map((message) => ({ call: 'isValidViewChange', with: message })),
    shown: [
      `1. isValidViewChange with the message of ${formatViewChange(valid)}`,
      `2. isValidViewChange with a copy in which ${description}`,
    ],
    returns: false,
    because:
      'Each VIEW-CHANGE must pass every check itself, even if this replica has accepted a similar message before.',
  };
}

/**
 * S1 has prepared C for number 2 in view 0. It must accept a message which shows that view 3, which S1 missed, gave
 * that number to B.
 */
export const supersededCertificateRow = (message: MessageCase['message']): Row<ViewChangeState> => ({
  ...acceptedRow({ state: { prepared: [certificate(0, 2, C)] }, message }),
  name: 'the receiver has prepared another request for number 2, in view 0',
  because:
    'A correct replica can send this message. A later view may replace a request that was prepared but not committed.',
});

interface HistoryCase extends Pick<Row, 'name' | 'tags' | 'because' | 'explains'> {
  readonly history: ReplicaHistory;
}

/** After each event, the replica's view, status, messages and timer must be what `ReplicaHistory` expects. */
export function historyRow({ tags = [], history, ...row }: HistoryCase): Row<ViewChangeState> {
  const { cluster, self, prepared, steps } = history;
  return {
    ...row,
    tags: ['history', ...tags],
    self,
    servers: cluster.servers,
    state: { prepared, timerMs: TIMEOUT_MS },
    ...inSteps<ViewChangeState>(
      steps.map((step, i) => ({
        calls: [step.call],
        label: `event ${i + 1} (${step.text})`,
        // Use the state after the previous call, because `outcome.before` already includes this call's `sets`.
        check: (outcome) =>
          checkStep(history, step, outcome, outcome.history.at(-2)?.state ?? { view: 0, timerMs: TIMEOUT_MS }),
      })),
    ),
    shown: [
      `f = ${cluster.f}; ${self} is in view 0, and its timer is running`,
      ...steps.map(({ text }, i) => `${i + 1}. ${text}`),
    ],
    reasons: {
      'no-view-change': 'A replica that leaves its view sends its VIEW-CHANGE to all others.',
      'no-backoff':
        'The timeout doubles with each move to a view, so that it is eventually long enough even on a slow network.',
    },
  };
}
