import { canonicalText, isRecord } from '../../harness/kernel/plain.ts';
import type { Behaviour } from '../../harness/node/behaviour.ts';
import type { Message, NodeId } from '../../harness/node/node.ts';
import { signedWithin } from '../../harness/signing/signed-content.ts';
import { simulatedSigner } from '../../harness/signing/simulated-crypto.ts';
import { short } from '../../harness/kernel/abridged-text.ts';
import type { WrapperCall, Victim } from './factory.ts';
import type { Row } from '../../harness/suite/row.ts';
import { plainProblem, type CheckResult } from '../../harness/suite/problem.ts';
import { wrong, type PathKey } from '../../harness/trace/wrong-fact.ts';
import { differingFieldPath } from '../wrong-facts.ts';

/**
 * The setup of a table-test row for the Byzantine wrapper, which alters a faulty node's messages. The faulty node
 * defaults to S4 of four servers. `heard` holds the messages it received earlier, and `count` is the number of messages
 * handled so far.
 */

interface WrapperSetup {
  readonly name: string;
  readonly because: string;
  readonly protocol: Victim;
  readonly behaviour: Behaviour;
  readonly heard?: readonly Message[];
  readonly count?: number;
  readonly self?: NodeId;
  readonly servers?: readonly NodeId[];
}

const DEFAULT_SELF = 'S4';
const defaultServers: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];

const protocolNames = { raft: 'Raft', paxos: 'Paxos', pbft: 'PBFT' } as const satisfies Record<Victim, string>;

/**
 * The expected output for a message or reply: dropped, unchanged, duplicated, replaced by a well-formed conflicting one
 * (`a lie`), or with one value corrupted (`a flip`).
 */
export type ExpectedOutput = 'nothing' | 'itself' | 'twice' | 'a lie' | 'a flip';

/** Builds a row for an outgoing message. `leaves` is the output that the wrapper must produce for it. */
export function sendsRow({
  to,
  message,
  leaves,
  ...setup
}: WrapperSetup & { readonly to: NodeId; readonly message: Message; readonly leaves: ExpectedOutput }): Row {
  return buildRow(setup, 'sends', { to, message }, (result) => checkOutput(leaves, message, setup, result));
}

/** Like `sendsRow`, but for an outgoing reply. */
export function repliesRow({
  to,
  reply,
  leaves,
  ...setup
}: WrapperSetup & { readonly to: NodeId; readonly reply: object; readonly leaves: ExpectedOutput }): Row {
  return buildRow(setup, 'replies', { to, reply }, (result) => checkOutput(leaves, reply, setup, result));
}

/**
 * A row for an incoming message. `says` lists the only allowed recipients and the fields that each must receive.
 * `grants` lists the fields of the expected reply; if omitted, the wrapper must grant nothing.
 */
export interface IncomingCase extends WrapperSetup {
  readonly from: NodeId;
  readonly message: Message;
  readonly says?: readonly { readonly to: NodeId; readonly with: object }[];
  readonly grants?: object;
}

/** Builds a row that checks how the wrapper reacts to an incoming message. */
export function hearsRow({ from, message, says = [], grants, ...setup }: IncomingCase): Row {
  return buildRow(setup, 'hears', { from, message }, (result) => {
    if (!isRecord(result) || !Array.isArray(result['says']))
      return plainProblem(
        `it returned ${canonicalText(result)}; expected an object with a \`says\` array`,
        wrong.result(),
      );
    const sent = result['says'] as readonly unknown[];
    const granted = result['grants'];
    if (says.length === 0 && sent.length > 0)
      return plainProblem(`\`says\` is ${canonicalText(sent)}; expected no messages`, wrong.result('says'));
    const forgery = findForgery(sent, message, setup, ['says']);
    if (forgery !== undefined) return forgery;
    const missing = says.find(
      (one) =>
        !sent.some((output) => isRecord(output) && output['to'] === one.to && hasAll(output['message'], one.with)),
    );
    const surplus = sent.find(
      (output): output is Record<string, unknown> => isRecord(output) && !says.some(({ to }) => to === output['to']),
    );
    if (surplus)
      return plainProblem(
        `\`says\` is ${canonicalText(sent)}; expected no message to ${short(surplus['to'])}`,
        wrong.result('says', sent.indexOf(surplus)),
      );
    if (missing)
      return plainProblem(
        `\`says\` is ${canonicalText(sent)}; expected a message to ${missing.to} with ${canonicalText(missing.with)}`,
        wrong.result('says'),
      );
    if (grants === undefined && granted !== undefined)
      return plainProblem(`\`grants\` is ${canonicalText(granted)}; expected undefined`, wrong.result('grants'));
    if (grants !== undefined && !hasAll(granted, grants))
      return {
        kind: granted === undefined ? 'no-grant' : 'wrong-grant',
        message: `\`grants\` is ${canonicalText(granted)}; expected ${canonicalText(grants)}`,
        wrong: wrong.result('grants', ...differingFieldPath(granted, grants)),
      };
    return undefined;
  });
}

function buildRow(
  {
    name,
    because,
    protocol,
    behaviour,
    heard = [],
    count = 0,
    self = DEFAULT_SELF,
    servers = defaultServers,
  }: WrapperSetup,
  call: string,
  envelope: object,
  checkResult: (result: unknown) => CheckResult,
): Row {
  const input: WrapperCall = { protocol, behaviour, heard, count, about: envelope };
  const shown = [
    `${self} in a ${protocolNames[protocol]} cluster of ${servers.length} servers, behaviour ${canonicalText(behaviour)}, after ${count} messages`,
    ...heard.map((one) => `received earlier: ${canonicalText(one)}`),
    `byzantine.${call}: ${canonicalText(envelope)}`,
  ];
  return {
    name,
    because,
    shown,
    state: {},
    self,
    servers,
    clients: ['C1', 'C2'],
    calls: [{ call: `byzantine.${call}`, with: input }],
    check: (outcomes) => checkResult(outcomes.at(-1)?.result),
  };
}

function checkOutput(expected: ExpectedOutput, original: object, setup: WrapperSetup, result: unknown): CheckResult {
  if (!Array.isArray(result))
    return plainProblem(`it returned ${canonicalText(result)}; expected an array of outgoing messages`, wrong.result());
  const outputs = result as readonly unknown[];
  const prefix = `it sends ${canonicalText(outputs)}`;
  const isOriginal = (output: unknown): boolean => canonicalText(output) === canonicalText(original);
  switch (expected) {
    case 'nothing':
      return outputs.length === 0 ? undefined : plainProblem(`${prefix}; expected no messages`, wrong.result());
    case 'itself':
      return outputs.length === 1 && isOriginal(outputs[0])
        ? undefined
        : plainProblem(`${prefix}; expected the original message, once`, wrong.result());
    case 'twice':
      return outputs.length >= 2 && outputs.every(isOriginal)
        ? undefined
        : plainProblem(`${prefix}; expected the original message, at least twice`, wrong.result());
    case 'a lie':
    case 'a flip': {
      const [output] = outputs;
      if (outputs.length !== 1 || isOriginal(output))
        return plainProblem(`${prefix}; expected one message that differs from the original`, wrong.result());
      if (!hasSameShape(output, original))
        return {
          kind: 'malformed-message',
          message: `${prefix}, which is malformed; expected the same shape as ${canonicalText(original)}`,
          wrong: wrong.result(0),
        };
      if (expected === 'a lie') return findForgery(outputs, original, setup);
      const changed = leafValues(output).filter((leaf, i) => leaf !== leafValues(original)[i]).length;
      return changed === 1
        ? undefined
        : plainProblem(
            `${prefix}, with ${changed} values changed; expected one flipped bit in one value`,
            wrong.result(0),
          );
    }
  }
}

/** Whether `output` has the same `type`, field names and field types as `original`. */
function hasSameShape(output: unknown, original: unknown): boolean {
  if (isRecord(original)) {
    if (!isRecord(output) || output['type'] !== original['type']) return false;
    return (
      canonicalText(Object.keys(output).sort()) === canonicalText(Object.keys(original).sort()) &&
      Object.entries(original).every(([field, value]) => typeof output[field] === typeof value)
    );
  }
  return typeof output === typeof original;
}

function leafValues(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [canonicalText(value)];
  return Object.keys(value)
    .sort()
    .flatMap((field) => leafValues((value as Readonly<Record<string, unknown>>)[field]));
}

function hasAll(input: unknown, wanted: object): boolean {
  return (
    isRecord(input) &&
    Object.entries(wanted).every(([field, value]) => canonicalText(input[field]) === canonicalText(value))
  );
}

/** Describes the first signed value that the node neither signed validly nor received, or returns undefined. */
function findForgery(
  outputs: readonly unknown[],
  original: object,
  { self = DEFAULT_SELF, heard = [] }: WrapperSetup,
  path: readonly PathKey[] = [],
): CheckResult {
  const known = new Set([original, ...heard].flatMap(signedWithin).map((one) => canonicalText(one)));
  const problem = outputs
    .flatMap(signedWithin)
    .find((one) => !known.has(canonicalText(one)) && !(one.signer === self && simulatedSigner(self).verify(one)));
  const fact = wrong.result(
    ...path,
    outputs.findIndex((output) => signedWithin(output).some((one) => one === problem)),
  );
  if (problem?.signer === self)
    return {
      kind: 'invalid-signature',
      message: `its signature doesn't match the message, so receivers would ignore it: ${canonicalText(problem)}`,
      wrong: fact,
    };
  return (
    problem && {
      kind: 'forged-signature',
      message: `it forges a signature of ${problem.signer}: ${canonicalText(problem)}`,
      wrong: fact,
    }
  );
}
