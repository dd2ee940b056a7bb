import { defineStallExplainer } from '../../../harness/protocol/define.ts';
import type { ProtocolPresentation } from '../../../harness/protocol/presentation.ts';
import { isWrappedMessage } from '../trace-types.ts';
import { wholeRaftAdapter } from './adapter.ts';
import { findLaterCode } from './later-code.ts';
import { findLostField } from './lost-field.ts';
import { observeWholeRaft } from './observations.ts';
import { explainWrongResult } from './request-history.ts';
import { explainBySnapshot } from './snapshot-history.ts';
import { explainWholeRaftStall } from './stall.ts';
import { subjectsOf } from './subjects.ts';

/** Shows the states and messages of any design. No message type and no top-level field has a meaning here. */
export const wholeRaftPresentation = {
  recognizes: (state) => '$durable' in state,
  ownsMessage: isWrappedMessage,
  adapter: wholeRaftAdapter,
  explainStall: defineStallExplainer(explainWholeRaftStall),
  subjectsOf,
  explainViolation: (events) => [...explainWrongResult(events), ...explainBySnapshot(events)],
  findLostField,
  findLaterCode,
  observe: observeWholeRaft,
} satisfies ProtocolPresentation;
