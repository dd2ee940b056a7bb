import { isRecord } from '../../harness/kernel/plain.ts';
import {
  isHash,
  isSigned,
  notationOf,
  valueText,
  withShortHashes,
  type SignedMessage,
} from '../../harness/protocol/value-text.ts';
import { digest, simulatedSigner } from '../../harness/signing/simulated-crypto.ts';
import { describeMessage } from '../transcript/describe.ts';
import { digestedIn, signedMessagesIn } from './digest-names.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { describeArguments, describeField } from './describe-row.ts';
import type { Part } from './fold-counting.ts';

/** A message with longer fields, such as a certificate, is summarized by its protocol. */
const FIELDS_LENGTH_MAX = 200;
const NODE_ID = /^[A-Z]\d+$/;

/** A call's text, in the pieces that an example can fold or leave out. */
export interface CallParts {
  readonly name: string;
  /** The field of the state that is the first argument, if `args` are the fields of the second. */
  readonly on?: string;
  readonly args: readonly Argument[];
  /** The sender of a reply, or the signer of a message. */
  readonly from?: string;
  readonly isSigned?: true;
  /** Follows the sender. Only calls with the same remark are folded. */
  readonly remark: string;
}

export interface Argument extends Part {
  /** Absent unless the argument is a field of the call's input. */
  readonly field?: string;
  /** Whether another argument already says this, as a request does for its digest. */
  readonly isImplied?: boolean;
}

/** Splits a call. `distinction` tells it from calls whose unsigned inputs have the same short form. */
export function partsOf(call: Call, distinction: string, rename: (text: string) => string): CallParts {
  const { call: name, with: input, on } = call;
  if (call.args === undefined && call.resultOf === undefined && isRecord(input)) {
    if (isSigned(input) && on === undefined) return signedParts(name, input, distinction, rename);
    if (notationOf(input) === undefined) {
      if (on !== undefined) {
        const args = Object.entries(input).map(([field, value]) => ({
          field,
          value,
          text: rename(`${field}: ${describeField(field, value)}`),
        }));
        return { name, on, args, remark: rename(distinction) };
      }
      const from = typeof input['from'] === 'string' && NODE_ID.test(input['from']) ? input['from'] : undefined;
      const args = fieldsOf(name, input)
        .filter(([field]) => field !== 'from' || from === undefined)
        .map(([field, value]) => ({ field, value, text: rename(`${field} ${describeField(field, value)}`) }));
      return { name, args, ...(from !== undefined && { from }), remark: rename(distinction + forgeriesIn(input)) };
    }
  }
  const args = describeArguments(call).map(({ text, value }) => ({ text: rename(text), value }));
  return { name, args, remark: rename(distinction) };
}

/** The name `onPrePrepare` already gives the type of its message. */
function fieldsOf(name: string, input: object): readonly (readonly [string, unknown])[] {
  return Object.entries(input).filter(
    ([field, value]) =>
      field !== 'type' || name.toLowerCase() !== `on${String(value).replaceAll('-', '').toLowerCase()}`,
  );
}

function signedParts(
  name: string,
  message: SignedMessage,
  distinction: string,
  rename: (text: string) => string,
): CallParts {
  const { signature: _signature, signer, ...content } = message;
  const remark = forgeriesIn(message);
  const digested = digestedIn(message);
  const ownDigest = digested && digest(digested.value);
  const describe = (field: string, value: unknown): string => {
    if (isHash(value)) return `${field} of ${rename(withShortHashes(value))}`;
    const isNamed = digested?.content !== undefined && value === digested.value;
    return isNamed ? `${rename(valueText(ownDigest))}: ${digested.content}` : rename(`${field} ${valueText(value)}`);
  };
  if (digested?.value === message) return { name, args: [{ text: describe('', message), value: message }], remark };
  // A field that names the sender, such as `replica`, matters only if it isn't the signer.
  const args = fieldsOf(name, content)
    .filter(([, value]) => value !== signer)
    .map(([field, value]) => ({ field, value, text: describe(field, value), isImplied: value === ownDigest }));
  return args.map(({ text }) => text).join(', ').length <= FIELDS_LENGTH_MAX
    ? { name, args, from: signer, isSigned: true, remark }
    : {
        name,
        args: [{ text: rename(describeMessage(message)), value: message }],
        remark: rename(distinction) + remark,
      };
}

function forgeriesIn(input: object): string {
  const forged = signedMessagesIn(input).filter((message) => !simulatedSigner('').verify(message));
  const places = forged.map((one) => (one === input ? '' : ` on ${one.signer}'s ${one.type}`));
  return [...new Set(places)].map((place) => `, with an invalid signature${place}`).join('');
}
