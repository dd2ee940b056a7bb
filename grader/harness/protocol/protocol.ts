import { unknownFields } from '../../base/text/typos.ts';
import type { Checker } from '../trace/checker.ts';
import type { NodeFactory } from './node-factory.ts';
import type { ProtocolPresentation } from './presentation.ts';

/**
 * The interface between the grader and a protocol. Each folder of `grader/protocols` implements it in its `index.ts`.
 *
 * The harness and `explain/` know a few of a protocol's names by convention. Faults fire the timers `election` and
 * `retry`, and summaries omit the timer `heartbeat`. The field `log` is a list of entries, `machine` is the state
 * machine, and `own` holds the learner's extra data. In a submission, they recognize `ctx.peers`, the log's `append`,
 * and the parameter `state`, whose value is not recorded.
 */
export interface Protocol {
  readonly name: string;
  /** One factory for each kind of node that the protocol's tasks build. */
  readonly factories: readonly NodeFactory[];
  /**
   * Checkers by the names that suites use. If a step violates several, the first is reported, so list causes before
   * their consequences.
   */
  readonly checkers: Readonly<Record<string, Checker>>;
  /** Objects that all nodes share and that a submission can reach. Isolated grading freezes them. */
  readonly shared?: readonly object[];
  /** How runs are described and drawn. Omitted if the protocol's tasks only run other protocols' nodes. */
  readonly presentation?: ProtocolPresentation;
}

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
