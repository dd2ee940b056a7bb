import type { Checker } from '../trace/checker.ts';
import type { NodeFactory } from './node-factory.ts';
import type { ProtocolPresentation } from './presentation.ts';

/**
 * The interface between the grader and a protocol. Each folder of `grader/protocols` implements it in its `index.ts`.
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
