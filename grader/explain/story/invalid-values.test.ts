import { expect, test } from 'vitest';
import type { Message } from '../../harness/node/node.ts';
import { simulatedSigner } from '../../harness/signing/simulated-crypto.ts';
import { TraceBuilder } from '../../testing/harness/trace-builder.ts';
import { forgeryIn } from './invalid-values.ts';

const genuine = simulatedSigner('S2').sign({ type: 'ballot', round: 1 });
const forged = { ...genuine, round: 7 };

const notesOn = (message: Message) =>
  new TraceBuilder({ S1: {} })
    .step('S1', {}, { event: { kind: 'message', from: 'S3', message } })
    .events.flatMap(forgeryIn)
    .map(({ note }) => note);

test('points out an invalid signature on a message or inside it', () => {
  const bundleOf = (...ballots: object[]) => ({ type: 'bundle', ballots });
  expect(notesOn(forged)).toEqual([expect.stringMatching(/^this message is forged/)]);
  expect(notesOn(bundleOf(genuine, forged))).toEqual([expect.stringMatching(/round:? 7.* is forged/)]);
  expect(notesOn(bundleOf(genuine))).toEqual([]);
});
