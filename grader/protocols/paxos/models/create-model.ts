import type { NodeProgram } from '../../../harness/node/node.ts';
import type { PaxosModel } from '../safety.ts';
import { memoizeModel } from './memoize-model.ts';
import { createTransitionListModel, type TransitionListSpec } from './transition-list-model.ts';
import { NodeModel, type NodeModelSpec } from './node-model.ts';
import { VariantModel, type VariantSpec } from './variant-model.ts';

/**
 * Describes a Paxos state machine for task 13's solution to explore. It is serializable, because the model is built in
 * the process that runs the submission.
 */
export type PaxosModelSpec = VariantSpec | TransitionListSpec | NodeModelSpec;

/** Builds the model that `spec` describes. `program` is used only by models that run real node code (kind `noded`). */
export function createPaxosModel(spec: PaxosModelSpec, program: NodeProgram<object>, onStep: () => void): PaxosModel {
  return spec.kind === 'noded' ? memoizeModel(new NodeModel(spec, program), onStep) : createAbstractModel(spec, onStep);
}

/** Builds a model that needs no node code, from a list of transitions (kind `listed`) or a Paxos variant. */
export function createAbstractModel(
  spec: VariantSpec | TransitionListSpec,
  onStep: () => void = () => undefined,
): PaxosModel {
  return spec.kind === 'listed'
    ? memoizeModel(createTransitionListModel(spec), onStep)
    : memoizeModel(new VariantModel(spec), onStep);
}
