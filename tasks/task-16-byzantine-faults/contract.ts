/**
 * The contract of task 16: what byzantine-faults.ts must export. Don't edit this file.
 * The steps are those of README.md. None of the functions may be async.
 */
export interface Exports {
  /**
   * Step 1. The grader calls it with observations about one node, oldest first. Returns the weakest fault class that
   * explains them, and a witness: the positions of the observations that prove this class.
   * The witness alone must give the same class, and must contain no irrelevant observation.
   */
  classifyFault(observations: readonly Observation[]): Classified;

  /**
   * Step 5. A wrapper that changes the messages of a correct program. `behaviour` selects the fault. You write
   * `equivocate`, and pass the others on to `suppliedFaults`.
   */
  readonly byzantine: {
    /** Step 5. Called for each message that the program sends. Returns the messages to send instead. */
    sends(behaviour: Behaviour, out: Addressed, view: View): readonly Message[];

    /** Step 5. Called for each reply that the program sends. Returns the replies to send instead. */
    replies(
      behaviour: Behaviour,
      out: { readonly to: NodeId; readonly reply: unknown },
      view: View,
    ): readonly unknown[];

    /** Step 5. Called when a message arrives. Returns the extra messages to send, and optionally a forged reply. */
    hears(behaviour: Behaviour, heard: { readonly from: NodeId; readonly message: Message }, view: View): Heard;
  };

  /**
   * Steps 2 to 4. The grader calls it for each goal, and plays the result on three servers. Returns a script in which
   * at most one faulty server makes the correct nodes violate the property `goal`.
   */
  attack(goal: Goal): LoneAttack;

  /**
   * Step 6. The grader calls it to protect a link that corrupts messages. Returns a transport that delivers only
   * intact messages. `digest` computes the hash of a value.
   */
  withChecksum(transport: Transport, digest: (value: unknown) => string): Transport;

  /**
   * Step 7. The grader calls it with a cluster and its faulty servers. Returns whether the cluster's protocol stays
   * safe under these faults, with enough correct servers for a quorum.
   */
  withstands(system: System, faulty: Adversaries): boolean;
}

// The types of this task. You can import them from the module #harness. Open the named file to see their fields.

// Declared in grader/protocols/byzantine-faults/parts.ts
export type {
  Goal, // the safety property that an attack must violate
  LoneAttack, // an attack with at most one faulty server
  LoneAttackStep, // a step of the attack's script
  System, // a cluster's protocol and size, and whether it uses checksums
  Classified, // a fault class and its witness
  FaultClass,
  Observation, // an action of a node, an event on its links, or another node's claim about it
  FaultsPart, // equivalent to Exports
  Transport, // sends and receives messages
} from '#harness';

// Declared in grader/harness/adversary/shell-part.ts
export type {
  Addressed, // a message and its receiver
  Heard, // extra messages to send, and optionally a forged reply
  LiesAtHand, // the type of `view.lies`, which forges messages
  ShellPart, // the type of `byzantine`
  View, // the wrapper's context; unrelated to PBFT's views
} from '#harness';

// Declared in grader/harness/node/behaviour.ts
export type {
  Adversaries, // the Behaviour of each faulty server, by name
  Behaviour, // how a faulty server misbehaves
} from '#harness';

// Declared in grader/harness/node/node.ts
export type {
  Message, // plain data with a `type`
  NodeId, // a node's name, such as 'S2'
} from '#harness';

// The signatures above use these types.
import type {
  Addressed,
  Adversaries,
  Behaviour,
  Classified,
  Goal,
  Heard,
  LoneAttack,
  Message,
  NodeId,
  Observation,
  System,
  Transport,
  View,
} from '#harness';
