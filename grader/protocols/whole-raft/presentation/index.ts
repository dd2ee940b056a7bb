import { defineStallExplainer } from '../../../harness/protocol/define.ts';
import type { Presentation } from '../../../harness/protocol/protocol.ts';
import { isWrappedMessage } from '../trace-types.ts';
import { wholeRaftDiagram } from './diagram.ts';
import { wholeRaftFormatter } from './formatter.ts';
import { explainViolation } from './key-events.ts';
import { observeWholeRaft } from './observations.ts';
import { explainWholeRaftStall } from './stall.ts';

/** Shows the states and messages of any design. No message type and no top-level field has a meaning here. */
export const wholeRaftPresentation = {
  recognizes: (state) => '$durable' in state,
  ownsMessage: isWrappedMessage,
  formatter: wholeRaftFormatter,
  diagram: wholeRaftDiagram,
  explainStall: defineStallExplainer(explainWholeRaftStall),
  stallEventsMax: 3000,
  explainViolation,
  observe: observeWholeRaft,
} satisfies Presentation;
