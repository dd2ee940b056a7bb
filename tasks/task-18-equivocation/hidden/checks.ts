import { attributeToCall, ballotsIn, canonicalText, isSignedBy, plainProblem, sentBy, wrong } from '#harness/suite';
import type { CallOutcome, Check, CheckResult, Problem } from '#harness/suite';
import type { Candidate, Evidence, EvidenceState, Gossip, NodeId } from '#tasks/task-18-equivocation';
import type { Ballot } from './calls.ts';

type Outcome = CallOutcome<EvidenceState>;

const resultsOf = (outcomes: readonly Outcome[]): readonly unknown[] => outcomes.map(({ result }) => result);

export const messagesTo = (peer: NodeId, outcomes: readonly Outcome[]): readonly unknown[] =>
  sentBy(outcomes)
    .filter(({ to }) => to === peer)
    .map(({ message }) => message);

export const keyOf = ({ signer, type, view, seq }: Ballot): string =>
  `${type}s from ${signer} for sequence number ${seq} of view ${view}`;

/** Returns a map from the key of each conflict to the index of the ballot that first reveals it. */
export function conflictsIn(received: readonly Ballot[]): ReadonlyMap<string, number> {
  const [digests, conflicts] = [new Map<string, string>(), new Map<string, number>()];
  for (const [i, ballot] of received.entries()) {
    const key = keyOf(ballot);
    if (conflicts.has(key) || !isSignedBy(ballot.signer, ballot)) continue;
    if ((digests.get(key) ?? ballot.digest) !== ballot.digest) conflicts.set(key, i);
    digests.set(key, ballot.digest);
  }
  return conflicts;
}

export const culpritsIn = (received: readonly Ballot[]): readonly NodeId[] =>
  [...conflictsIn(received).values()].map((i) => (received[i] as Ballot).signer);

export const hasSentEvidence = (peer: NodeId, culprit: NodeId, outcomes: readonly Outcome[]): boolean =>
  culpritsIn(messagesTo(peer, outcomes).flatMap((message) => ballotsIn(message as Gossip))).includes(culprit);

/** Returns why `result` is not valid evidence against `culprit`, or undefined if it is valid. */
export function checkEvidence(result: unknown, culprit: NodeId): Problem | undefined {
  const { first, second } = (result ?? {}) as Partial<Evidence>;
  if (!first || !second)
    return {
      kind: result === null || result === undefined ? 'no-evidence' : 'malformed-evidence',
      message: `it returned ${canonicalText(result)}; expected evidence against ${culprit}`,
      wrong: wrong.result(),
    };
  const incorrect = [first, second].find((ballot) => !isSignedBy(culprit, ballot));
  if (incorrect)
    return {
      kind: 'invalid-evidence',
      message: `its evidence contains a message without a valid signature from ${culprit}: ${canonicalText(incorrect)}`,
      wrong: wrong.result(incorrect === first ? 'first' : 'second'),
    };
  if (first.signature === second.signature)
    return {
      kind: 'invalid-evidence',
      message: 'its evidence has the same message twice; expected both conflicting messages',
      wrong: wrong.result(),
    };
  const isSamePhaseAndSlot = first.type === second.type && first.view === second.view && first.seq === second.seq;
  return isSamePhaseAndSlot && first.digest !== second.digest
    ? undefined
    : {
        kind: 'invalid-evidence',
        message: `its evidence is ${canonicalText([first, second])}; expected two messages with the same type, view and seq but different digests`,
        wrong: wrong.result(),
      };
}

/** Requires the last call to return evidence against `culprit`. A problem also says if the state lost `firstVote`. */
export function checkDetected(culprit: NodeId, firstVote: unknown): Check<EvidenceState> {
  return (outcomes) => {
    const problem = checkEvidence(resultsOf(outcomes).at(-1), culprit);
    if (!problem) return undefined;
    const { signature } = firstVote as Ballot;
    const holdsFirst = outcomes.map(({ state }) => canonicalText(state).includes(signature));
    return { ...problem, details: { dropsFirst: holdsFirst[0] && !holdsFirst.at(-1) } };
  };
}

/** Requires that no call returns evidence. */
export const checkNoEvidence: Check<EvidenceState> = (outcomes) => {
  const found = resultsOf(outcomes).find((result) => result !== null && result !== undefined) as Evidence | undefined;
  return (
    found && {
      kind: 'false-accusation',
      message: `it returned ${canonicalText(found)}; expected no evidence`,
      callNumber: resultsOf(outcomes).indexOf(found) + 1,
      wrong: attributeToCall(resultsOf(outcomes).indexOf(found), wrong.result()),
    }
  );
};

/** Allows the calls from `firstIndex` on to return nothing, or valid evidence against S4. */
export function checkOnlyValidEvidence(firstIndex: number): Check<EvidenceState> {
  return (outcomes) => {
    for (const [i, result] of resultsOf(outcomes).entries()) {
      if (i < firstIndex || result === null || result === undefined) continue;
      // The earlier evidence against S4 is still valid.
      const problem = checkEvidence(result, 'S4');
      if (problem) return { ...problem, wrong: attributeToCall(i, problem.wrong ?? wrong.result()) };
    }
    return undefined;
  };
}

/** Requires each item of a report to be valid evidence against one of `suspects`. */
function checkOnlyAccuses(suspects: readonly NodeId[], report: readonly unknown[]): CheckResult {
  const index = report.findIndex((evidence) => suspects.every((id) => checkEvidence(evidence, id) !== undefined));
  return index < 0
    ? undefined
    : {
        kind: 'invalid-report',
        message: `its report has invalid evidence: ${canonicalText(report[index])}`,
        wrong: wrong.result(index),
      };
}

/** Requires the last call to return a list with evidence against each culprit, and nothing else. */
export function checkReported(culprits: readonly NodeId[]): Check<EvidenceState> {
  return (outcomes) => {
    const list = resultsOf(outcomes).at(-1);
    if (!Array.isArray(list))
      return plainProblem(`report returned ${canonicalText(list)}; expected a list`, wrong.result());
    if (culprits.length === 0 && list.length > 0)
      return plainProblem(`report returned ${canonicalText(list)}; expected an empty list`, wrong.result());
    const missing = culprits.find(
      (culprit) => !list.some((evidence) => checkEvidence(evidence, culprit) === undefined),
    );
    if (missing) return plainProblem(`its report has no valid evidence against ${missing}`, wrong.result());
    return checkOnlyAccuses(culprits, list);
  };
}

/** Requires evidence against `culprit` to go to each of `peers`. */
export function checkForwarded(culprit: NodeId, peers: readonly NodeId[]): Check<EvidenceState> {
  return (outcomes) => {
    const missed = peers.find((peer) => !hasSentEvidence(peer, culprit, outcomes));
    return (
      missed && {
        kind: 'not-forwarded',
        message: `it has not sent ${missed} the evidence against ${culprit}`,
        wrong: wrong.missing('send', { to: missed }),
      }
    );
  };
}

/** Requires the last call, which is to isCertified, to return `expected`. */
export function checkCertified(phase: Candidate['phase'], expected: boolean): Check<EvidenceState> {
  return (outcomes) => {
    const actual = resultsOf(outcomes).at(-1);
    return actual === expected
      ? undefined
      : typeof actual === 'boolean'
        ? {
            kind: expected ? 'certificate-missed' : 'false-certificate',
            message: `isCertified returned ${actual} for request A and phase "${phase}"; expected ${expected}`,
            wrong: wrong.result(),
          }
        : plainProblem(`isCertified returned ${canonicalText(actual)}; expected ${expected}`, wrong.result());
  };
}

/**
 * Requires each of `culprits` to be reported and its evidence to be forwarded. The report may hold only valid evidence
 * against `byzantineIds`.
 */
export function checkGeneratedReport(
  culprits: readonly NodeId[],
  byzantineIds: readonly NodeId[],
  outcomes: readonly Outcome[],
): CheckResult {
  const report = outcomes.at(-1)?.result;
  if (!Array.isArray(report))
    return plainProblem(`report returned ${canonicalText(report)}; expected a list`, wrong.result());
  const problem = checkOnlyAccuses(byzantineIds, report);
  if (problem) return problem;
  const unreported = culprits.find((id) => !report.some((evidence: Evidence) => evidence.first.signer === id));
  if (unreported !== undefined) return plainProblem(`its report has no evidence against ${unreported}`, wrong.result());
  const forwardedCulprits = culpritsIn(sentBy<Gossip>(outcomes).flatMap(({ message }) => ballotsIn(message)));
  const unforwarded = culprits.find((id) => !forwardedCulprits.includes(id));
  return unforwarded && plainProblem(`it has not forwarded the evidence against ${unforwarded}`, wrong.missing('send'));
}
