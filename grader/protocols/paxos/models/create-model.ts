import type { NodeProgram } from '../../../harness/node/node.ts';
import type { PaxosModel } from '../safety.ts';
import { memoizeModel } from './memoize-model.ts';
import { createTransitionListModel, type TransitionListSpec } from './transition-list-model.ts';
import { NodeModel, type NodeModelSpec } from './node-model.ts';
import { VariantModel, type VariantSpec } from './variant-model.ts';

/** A serializable description of a model. The code host builds the model from it, next to the code under test. */
export type PaxosModelSpec = VariantSpec | TransitionListSpec | NodeModelSpec;

/** Builds the model that `spec` describes. `program` is used only by models that run real node code. */
export function createPaxosModel(spec: PaxosModelSpec, program: NodeProgram<object>, onStep: () => void): PaxosModel {
  return spec.kind === 'noded' ? memoizeModel(new NodeModel(spec, program), onStep) : createAbstractModel(spec, onStep);
}

/** Builds a model that needs no node code. */
export function createAbstractModel(
  spec: VariantSpec | TransitionListSpec,
  onStep: () => void = () => undefined,
): PaxosModel {
  return spec.kind === 'listed'
    ? memoizeModel(createTransitionListModel(spec), onStep)
    : memoizeModel(new VariantModel(spec), onStep);
}
