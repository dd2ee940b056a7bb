import type { NodeId } from '../../node/node.ts';
import { signedWithin } from '../../signing/signed-content.ts';
import { Broken } from '../../trace/checker.ts';
import type { ProtocolTypes } from '../../trace/typed-events.ts';
import { defineChecker } from '../../trace/define-checker.ts';

/** The signer of each signature sent so far. */
type Memory = Readonly<Record<string, NodeId>>;

/**
 * Checks that no node, faulty or correct, sends another node's signature before that node has sent it. It stores every
 * signature, so use it in simulations but not in model checking.
 */
export const unforged = defineChecker<ProtocolTypes, Memory>({
  id: 'UNFORGED',
  name: "Signatures can't be forged",
  source: 'Castro & Liskov 1999, §2',
  // `onStep` reads only the delivered message, never the node's state.
  allowsStateMerging: true,
  initial: {},
  onSend: (memory, { message }, node) => checkSignatures(memory, node, message),
  // An injected message has no send effect, so check on delivery too.
  onStep: (memory, { event }) =>
    event.kind === 'message' ? checkSignatures(memory, event.from, event.message) : memory,
});

function checkSignatures(memory: Memory, node: NodeId, message: unknown): Memory | Broken {
  let known = memory;
  for (const { signer, signature } of signedWithin(message)) {
    if (known[signature] === signer) continue;
    if (signer !== node) {
      return new Broken({
        summary: `${node} sends a message with a signature of ${signer}, but ${signer} never sent that signature`,
        got: `a forged signature of ${signer}`,
        expected: `only ${node}'s own signatures, or copies of signatures that other nodes have sent`,
        nodes: [node],
      });
    }
    known = { ...known, [signature]: signer };
  }
  return known;
}
