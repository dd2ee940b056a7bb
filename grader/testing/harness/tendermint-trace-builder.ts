import type { Adversaries } from '../../harness/node/behaviour.ts';
import { freshValidator, type ValidatorState } from '../../protocols/tendermint/state.ts';
import { TraceBuilder, type StateShape } from './trace-builder.ts';

const validators = ['S1', 'S2', 'S3', 'S4'];

const tendermintShape: StateShape<ValidatorState> = {
  stateOf: (_node, fields) => ({ ...freshValidator(validators), ...fields }),
  diskOf: () => ({}),
};

/** Starts a trace with four validators of equal voting power. */
export function tendermintTraceBuilder(adversaries?: Adversaries): TraceBuilder<ValidatorState> {
  return new TraceBuilder<ValidatorState>(
    Object.fromEntries(validators.map((id) => [id, {}])),
    tendermintShape,
    adversaries,
  );
}
