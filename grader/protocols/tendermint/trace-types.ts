import type { ProtocolTypes } from '../../harness/trace/typed-events.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { ValidatorState } from './state.ts';

export interface Decision {
  readonly height: number;
  readonly value: Plain;
  readonly id: string;
}

/** Messages stay untyped, because Byzantine validators send malformed ones. Narrow them with `isTendermintMessage`. */
export interface TendermintTypes extends ProtocolTypes {
  readonly state: Readonly<ValidatorState>;
  readonly decision: Decision;
}
