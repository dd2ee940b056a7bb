import type { ShellPart } from '../../harness/adversary/shell-part.ts';
import type { Adversaries } from '../../harness/node/behaviour.ts';
import type { Message, NodeId } from '../../harness/node/node.ts';
import type { LoneAttack, Goal, System } from './attack.ts';
import type { Classified, Observation } from './observations.ts';

/** Sends and receives messages, which are plain data with a `type`. */
export interface Transport {
  send(to: NodeId, message: Message): void;
  /** Sets the listener for incoming messages. */
  onReceive(hear: (from: NodeId, message: Message) => void): void;
}

/** Task 16: classifies, wraps and attacks nodes instead of running inside one. */
export interface FaultsPart {
  classifyFault(observations: readonly Observation[]): Classified;
  readonly byzantine: ShellPart;
  attack(goal: Goal): LoneAttack;
  withstands(system: System, faulty: Adversaries): boolean;
  /** `digest` hashes a value: equal values have equal digests, different values have different ones. */
  withChecksum(transport: Transport, digest: (value: unknown) => string): Transport;
}
