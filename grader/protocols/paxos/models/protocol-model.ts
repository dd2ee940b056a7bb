import type { NodeProgram } from '../../../harness/node/node.ts';
import type { PaxosModel } from '../safety.ts';
import { keptModel } from './kept-model.ts';
import { listedModel, type Listed } from './listed-model.ts';
import { NodeModel, type Noded } from './node-model.ts';
import { RuledModel, type Ruled } from './ruled-model.ts';

/** A protocol as data, of which whoever holds the code under test makes a model. */
export type Protocol = Ruled | Listed | Noded;

/** `program` is what nodes are made of, where the protocol is one of nodes. */
export function modelOf(protocol: Protocol, program: NodeProgram<object>, onStep: () => void): PaxosModel {
  return protocol.kind === 'noded' ? keptModel(new NodeModel(protocol, program), onStep) : ruled(protocol, onStep);
}

/** The model of a protocol that needs no code. */
export function ruled(protocol: Ruled | Listed, onStep: () => void = () => undefined): PaxosModel {
  return protocol.kind === 'listed'
    ? keptModel(listedModel(protocol), onStep)
    : keptModel(new RuledModel(protocol), onStep);
}
