import { canonicalText, isRecord } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { replicasOf, type QuorumRange } from './parts.ts';
import { isLive, isSafe, describeMisjudgments, type Sizes } from './quorum-properties.ts';
import type { Row } from '../../../harness/suite/row.ts';
import { plainProblem, type CheckResult } from '../../../harness/suite/problem.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import { attributeToCall } from '../../wrong-facts.ts';

/**
 * Options for task 19's table-test rows: `n` replicas, up to `f` of them faulty, and the explanation shown on failure.
 */

interface SizeRowOptions {
  readonly n: number;
  readonly f: number;
  readonly because: string;
}

function sizesText({ n, f }: Pick<SizeRowOptions, 'n' | 'f'>): string {
  return `n = ${n}, f = ${f}`;
}

/**
 * Builds a row that requires `quorumRange` to return exactly the safe and live sizes. On failure, the
 * `misjudged-quorums` mismatch lists the sizes for which each property was wrongly claimed.
 */
export function rangeRow({ n, f, because }: SizeRowOptions): Row {
  return {
    name: sizesText({ n, f }),
    inputs: { n, f },
    calls: [{ call: 'quorumRange', args: [n, f] }],
    check: (outcomes) => checkRange(n, f, outcomes.at(-1)?.result),
    because,
  };
}

function checkRange(n: number, f: number, result: unknown): CheckResult {
  const sizes = Array.from({ length: n }, (_, i) => i + 1);
  const validSizes = sizes.filter((quorum) => isSafe({ n, f, quorum }) && isLive({ n, f, quorum }));
  const [first = 0] = validSizes;
  const expectedText =
    validSizes.length === 0
      ? 'expected null, because no size is both safe and live'
      : `expected ${spanText(first, first + validSizes.length - 1)}`;
  if (result === null)
    return validSizes.length === 0 ? undefined : plainProblem(`it returned null; ${expectedText}`, wrong.result());
  if (!isRange(result))
    return {
      kind: 'malformed-range',
      message: `it returned ${canonicalText(result)}, which is neither null nor a range of whole numbers; ${expectedText}`,
      details: isRecord(result) ? { least: result['least'], most: result['most'] } : {},
    };
  const { least, most } = result;
  if (least > most)
    return plainProblem(
      `it returned ${canonicalText(result)}, where least is greater than most; ${expectedText}`,
      wrong.result(),
    );
  if (least === first && most === validSizes.at(-1)) return undefined;
  const claimed = sizes.filter((quorum) => quorum >= least && quorum <= most);
  const wrongClaims = {
    'safe': claimed.filter((quorum) => !isSafe({ n, f, quorum })),
    'live': claimed.filter((quorum) => !isLive({ n, f, quorum })),
    'unsafe': validSizes.filter((quorum) => quorum < least),
    'not live': validSizes.filter((quorum) => quorum > most),
  };
  const problems = describeMisjudgments(wrongClaims);
  return {
    kind: 'misjudged-quorums',
    message: `it returned ${spanText(least, most)}${problems.map((text) => `, and ${text}`).join('')}; ${expectedText}`,
    details: wrongClaims,
    wrong: validSizes.length === 0 ? wrong.result() : wrong.result(least === first ? 'most' : 'least'),
  };
}

/** Builds a row that only requires `quorumRange` to return sizes from 1 to n, for tests that go on to simulate them. */
export function sizeRow({ n, f, because }: SizeRowOptions): Row {
  const isSize = (size: number): boolean => size >= 1 && size <= n;
  return {
    name: sizesText({ n, f }),
    calls: [{ call: 'quorumRange', args: [n, f] }],
    check: (outcomes) => {
      const result = outcomes.at(-1)?.result;
      return isRange(result) && isSize(result.least) && isSize(result.most)
        ? undefined
        : plainProblem(
            `it returned ${canonicalText(result)}; expected a range of quorum sizes between 1 and ${n}`,
            isRange(result) ? wrong.result(isSize(result.least) ? 'most' : 'least') : wrong.result(),
          );
    },
    because,
  };
}

function spanText(least: number, most: number): string {
  return least === most ? String(least) : `${least} to ${most}`;
}

function isRange(value: unknown): value is QuorumRange {
  return isRecord(value) && Number.isSafeInteger(value['least']) && Number.isSafeInteger(value['most']);
}

/**
 * Builds a row that calls `verify` for each size and checks the property selected by `looksAt`, including the returned
 * counterexample (the witness).
 */
export function verdictsRow({
  n,
  f,
  because,
  looksAt,
  quorums = Array.from({ length: n }, (_, i) => i + 1),
}: SizeRowOptions & { readonly looksAt: 'safe' | 'live'; readonly quorums?: readonly number[] }): Row {
  return {
    name: quorums.length === 1 ? `${sizesText({ n, f })}, quorums of ${String(quorums[0])}` : sizesText({ n, f }),
    inputs: { n, f },
    calls: quorums.map((quorum) => ({ call: 'verify', args: [n, f, quorum] })),
    check: (outcomes) => {
      const verdicts = outcomes.map(({ result }) => result);
      const malformedIndex = verdicts.findIndex(
        (verdict) => !isRecord(verdict) || typeof verdict[looksAt] !== 'boolean',
      );
      if (malformedIndex >= 0)
        return plainProblem(
          `for quorums of ${String(quorums[malformedIndex])} it returned ${canonicalText(verdicts[malformedIndex])}; expected an object with a boolean \`${looksAt}\``,
          attributeToCall(malformedIndex, wrong.result(looksAt)),
        );
      const claimAt = (i: number): boolean => (verdicts[i] as Verdict)[looksAt] === true;
      const hasProperty = looksAt === 'safe' ? isSafe : isLive;
      const sizesWronglyClaimed = (claim: boolean): readonly number[] =>
        quorums.filter((quorum, i) => claimAt(i) === claim && hasProperty({ n, f, quorum }) !== claim);
      const wrongClaims = {
        [looksAt]: sizesWronglyClaimed(true),
        [looksAt === 'safe' ? 'unsafe' : 'not live']: sizesWronglyClaimed(false),
      };
      const problems = describeMisjudgments(wrongClaims);
      const callNumber = quorums.findIndex((quorum, i) => claimAt(i) !== hasProperty({ n, f, quorum })) + 1;
      if (problems.length > 0)
        return {
          kind: 'misjudged-quorums',
          message: `it ${problems.join(', and ')}`,
          details: wrongClaims,
          callNumber,
          wrong: attributeToCall(callNumber - 1, wrong.result(looksAt)),
        };
      const errors = quorums.map((quorum, i) => checkWitness({ n, f, quorum }, looksAt, verdicts[i] as Verdict));
      const index = errors.findIndex((text) => text !== undefined);
      const error = errors[index];
      return error && plainProblem(error, attributeToCall(index, wrong.result(witnessFields[looksAt])));
    },
    because,
    explains: ['misjudged-quorums'],
  };
}

type Verdict = Readonly<Record<string, unknown>>;

const witnessFields = { safe: 'split', live: 'silent' } as const;

/** Checks the witness of a correct verdict. Returns an error message or undefined. */
function checkWitness(sizes: Sizes, property: 'safe' | 'live', verdict: Verdict): string | undefined {
  const field = witnessFields[property];
  const witness = verdict[field];
  const prefix = `for quorums of ${sizes.quorum} its \`${field}\` is ${canonicalText(witness)}`;
  if (verdict[property] === true)
    return witness === null ? undefined : `${prefix}; expected null, because these quorums are ${property}`;
  const error = property === 'safe' ? checkSplitWitness(sizes, witness) : checkSilentWitness(sizes, witness);
  return error && `${prefix}: ${error}`;
}

function checkSplitWitness({ n, f, quorum }: Sizes, witness: unknown): string | undefined {
  const { quorums, faulty } = isRecord(witness) ? witness : {};
  const [one, other, more] = Array.isArray(quorums) ? (quorums as readonly unknown[]) : [];
  if (!isReplicaSet(one, n) || !isReplicaSet(other, n) || more !== undefined || !isReplicaSet(faulty, n))
    return `expected two \`quorums\` and \`faulty\`, each a list of distinct ids from S1 to S${n}`;
  if (one.length !== quorum || other.length !== quorum) return `each quorum must have ${quorum} replicas`;
  if (faulty.length > f) return `at most ${f} may be faulty`;
  const correct = one.find((id) => other.includes(id) && !faulty.includes(id));
  return correct && `the two quorums share the correct replica ${correct}`;
}

function checkSilentWitness({ n, f, quorum }: Sizes, witness: unknown): string | undefined {
  if (!isReplicaSet(witness, n)) return `expected a list of distinct ids from S1 to S${n}`;
  if (witness.length > f) return `at most ${f} may be faulty`;
  return n - witness.length < quorum ? undefined : 'the remaining replicas still form a quorum';
}

function isReplicaSet(value: unknown, n: number): value is readonly NodeId[] {
  if (!Array.isArray(value)) return false;
  const replicas = replicasOf(n);
  return new Set(value).size === value.length && value.every((id) => replicas.includes(id as NodeId));
}
