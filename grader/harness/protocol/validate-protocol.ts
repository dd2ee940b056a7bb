import { unknownFields } from '../../base/text/unknown-fields.ts';
import type { ProtocolPresentation } from './presentation.ts';
import type { Protocol } from './protocol.ts';

type Fields<T> = { readonly [K in keyof T]-?: object extends Pick<T, K> ? 'optional' : 'required' };

const protocolFields: Fields<Protocol> = {
  name: 'required',
  factories: 'required',
  checkers: 'required',
  shared: 'optional',
  presentation: 'optional',
};

const presentationFields: Fields<ProtocolPresentation> = {
  recognizes: 'required',
  ownsMessage: 'optional',
  adapter: 'required',
  explainStall: 'optional',
  subjectsOf: 'optional',
  explainViolation: 'optional',
  findLostField: 'optional',
  explainExcessFaults: 'optional',
  findLaterCode: 'optional',
  observe: 'optional',
};

/** Lists a protocol's missing and unknown fields, because the grader is built without type checking. */
export function validateProtocol(protocol: Protocol, name: string): readonly string[] {
  const { presentation } = protocol;
  return [
    ...fieldProblems(protocol, protocolFields, name),
    ...(presentation ? fieldProblems(presentation, presentationFields, `${name}.presentation`) : []),
  ];
}

function fieldProblems(value: object, fields: Readonly<Record<string, string>>, path: string): readonly string[] {
  const names = Object.keys(fields);
  const missing = names.filter((name) => fields[name] === 'required' && Reflect.get(value, name) === undefined);
  return [
    ...unknownFields(value, names, path),
    ...missing.map((name) => `${path} lacks the field \`${name}\`. Add it.`),
  ];
}
