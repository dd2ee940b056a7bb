import type { ShellPart } from '../../harness/adversary/shell-part.ts';
import type { Adversaries } from '../../harness/node/behaviour.ts';
import type { Message, NodeId } from '../../harness/node/node.ts';
import type { LoneAttack, Goal, System } from './attack.ts';
import type { Classified, Observation } from './observations.ts';

/** Sends and receives messages, which are plain data with a `type`. */
export interface Transport {
  send(to: NodeId, message: Message): void;
  /** Sets the listener for incoming messages. */
  onReceive(listener: (from: NodeId, message: Message) => void): void;
}

/** The exports of a solution to task 16, which classifies faults, makes nodes Byzantine and attacks protocols. */
export interface FaultsPart {
  classifyFault(observations: readonly Observation[]): Classified;
  /** Hooks that tamper with a faulty node's messages. */
  readonly byzantine: ShellPart;
  /** Returns an attack in which one faulty server violates the safety property `goal`. */
  attack(goal: Goal): LoneAttack;
  /** Whether the system tolerates these faulty nodes. */
  withstands(system: System, faulty: Adversaries): boolean;
  /** `digest` hashes a value: equal values have equal digests, different values have different ones. */
  withChecksum(transport: Transport, digest: (value: unknown) => string): Transport;
}
