import {
  canonicalText,
  isEqual,
  isSignedBy,
  isViewChange,
  plainProblem,
  wrong,
  type Problem,
  type Row,
  type WrongFact,
} from '#harness/suite';
import type { Assignment, NewView, NodeId, Signed, ViewChange, ViewChangeState } from '#tasks/electives/view-change';
import type { Defect } from './defects.ts';
import { Cluster, expectedPlan, formatCertificates, formatPlan, formatViewChange } from './messages.ts';

// Rows for the functions that build or check one message.

type ViewChangeContents = Pick<ViewChange, 'view' | 'checkpoint' | 'prepared'>;

/**
 * Compares a replica's own VIEW-CHANGE with its state. A certificate needs only 2f of the stored prepares. `factAbout`
 * locates a field of the message, which is either returned or sent.
 */
export function checkOwnViewChange(
  { f }: Cluster,
  self: NodeId,
  actual: unknown,
  { view, checkpoint, prepared }: ViewChangeContents,
  factAbout: (...path: [] | [field: string]) => WrongFact,
): Problem | undefined {
  if (!isViewChange(actual) || !isSignedBy(self, actual))
    return {
      kind: 'malformed',
      message: `the message is not a well-formed VIEW-CHANGE signed by ${self}`,
      wrong: isViewChange(actual) ? factAbout('signature') : factAbout(),
    };
  if (actual.view !== view)
    return {
      kind: 'wrong-view',
      message: `the VIEW-CHANGE is for view ${actual.view}; expected ${view}`,
      wrong: factAbout('view'),
    };
  if (!isEqual(actual.checkpoint, checkpoint))
    return {
      kind: 'wrong-checkpoint',
      message: "the VIEW-CHANGE's checkpoint differs from state.checkpoint",
      wrong: factAbout('checkpoint'),
    };
  const isComplete = prepared.every(({ prePrepare, prepares }) => {
    const sent = actual.prepared.find((certificate) => isEqual(certificate.prePrepare, prePrepare))?.prepares ?? [];
    return prepares.filter((vote) => sent.some((sentVote) => isEqual(sentVote, vote))).length >= 2 * f;
  });
  if (isComplete && actual.prepared.length === prepared.length) return undefined;
  return {
    kind: actual.prepared.length < prepared.length ? 'certificate-omitted' : 'wrong-certificates',
    message: `the VIEW-CHANGE has the certificates ${formatCertificates(actual.prepared)}; expected ${formatCertificates(prepared)}, each with 2f prepares`,
    wrong: factAbout('prepared'),
  };
}

export function makeViewChangeRow(
  name: string,
  cluster: Cluster,
  expected: Signed<ViewChange>,
  { lastExecuted = expected.checkpoint.seq, currentView = expected.view - 1 } = {},
): Row<ViewChangeState> {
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

export function planRow(
  name: string,
  viewChanges: readonly Signed<ViewChange>[],
  tag = 'generated',
): Row<ViewChangeState> {
  const expected = formatPlan(expectedPlan(viewChanges));
  return {
    name,
    tags: ['plan', tag],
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

export function validityRow<T extends ViewChange | NewView>(
  cluster: Cluster,
  valid: Signed<T>,
  defect?: Defect<T>,
  state: Partial<ViewChangeState> = {},
): Row<ViewChangeState> {
  const [tag = 'valid', description, apply] = defect ?? [];
  const message = (apply?.(valid, cluster) ?? valid) as Signed<ViewChange> | Signed<NewView>;
  const call = message.type === 'new-view' ? 'isValidNewView' : 'isValidViewChange';
  const contents =
    message.type === 'new-view'
      ? [
          `${message.signer} for view ${message.view}: proposes ${formatPlan(message.prePrepares)}, with the VIEW-CHANGEs of`,
          ...message.viewChanges.map(formatViewChange),
        ]
      : [formatViewChange(message)];
  return {
    name: description ?? `a valid ${message.type.toUpperCase()}`,
    tags: [message.type, tag],
    servers: cluster.servers,
    state,
    calls: [{ call, with: message }],
    shown: [
      `f = ${cluster.f}; S1 is in view ${state.view ?? 0} with checkpoint ${state.checkpoint?.seq ?? 0}`,
      `${call} with the message of`,
      ...contents,
    ],
    returns: !defect,
    because: defect
      ? `No correct replica sends this message: ${description}.`
      : 'A correct replica can send this message.',
  };
}

/** Builds a row in which the replica checks a valid VIEW-CHANGE, and then a copy of it with a defect. */
export function defectAfterValidRow(
  cluster: Cluster,
  valid: Signed<ViewChange>,
  [, description, apply]: Defect<ViewChange>,
): Row<ViewChangeState> {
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
