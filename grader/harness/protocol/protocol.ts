import type { Checker } from '../trace/checker.ts';
import type { NodeFactory } from './node-factory.ts';
import type { ProtocolPresentation } from './presentation.ts';
import type { Presentation, Telling } from './trace-formatter.ts';
// oxlint-disable-next-line no-restricted-imports -- Courses' protocols may have the released shapes.
import { presentationOfTelling, withAdapter } from '../../legacy/split-presentation.ts';

export type { Presentation };

/**
 * The interface between the grader and a protocol. Each folder of `grader/protocols` implements it in its `index.ts`.
 */
export type Protocol = ProtocolDefinition | LegacyProtocol;

export interface ProtocolDefinition {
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
  readonly presentation?: ProtocolPresentation | Presentation;
}

/** A protocol that uses the deprecated field names. */
interface LegacyProtocol extends Omit<ProtocolDefinition, 'factories' | 'presentation'> {
  readonly kits: readonly NodeFactory[];
  readonly telling?: Telling;
}

export interface NormalizedProtocol extends ProtocolDefinition {
  readonly presentation?: ProtocolPresentation;
}

/** Converts a protocol of any release to the current shape. One that has this shape is returned as it is. */
export function normalizeProtocol(protocol: Protocol): NormalizedProtocol {
  if (!('factories' in protocol)) {
    const { kits: factories, telling, ...rest } = protocol;
    return normalizeProtocol({ factories, ...(telling && { presentation: presentationOfTelling(telling) }), ...rest });
  }
  const { presentation } = protocol;
  return presentation && ('formatter' in presentation || 'diagram' in presentation)
    ? { ...protocol, presentation: withAdapter(presentation) }
    : (protocol as NormalizedProtocol);
}
