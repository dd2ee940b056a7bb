import type { CodeHost, Instance } from '../../cluster/code-host.ts';
import type { Effect, StepInput } from '../../cluster/hosted-node.ts';
import { frozenCopy } from '../../kernel/plain.ts';
import type { Message } from '../../node/node.ts';
import type { StateCopy } from '../../trace/events.ts';
import type { FailedCase } from '../failed-case.ts';
import type { CheckFacts } from '../failure-facts.ts';
import type { Call } from '../fixture.ts';
import type { SuiteRun } from '../suite-run.ts';
import { TestFailure, failureOfFault } from '../test-failure.ts';

const emptyState: StateCopy = frozenCopy({});

/** The function to call, its input, and the handler for its requests (`answer`). */
export interface InstrumentCall {
  readonly call: string;
  readonly with: unknown;
  /** The node id to which the instrument sends its requests. */
  readonly of: string;
  readonly answer: (message: Message) => Promise<unknown>;
  /** Where in its test the call is made, in case it fails. */
  readonly situation: Omit<CheckFacts, 'summary'>;
  readonly failedCase: FailedCase | undefined;
}

/**
 * Calls an instrument: a submitted function that is not part of a node, such as a measurement. It runs once, may send
 * requests to the harness, and returns a result. It is hosted like a node, so that it also works in isolation.
 */
export async function callInstrument(
  suiteRun: SuiteRun,
  host: CodeHost,
  instance: Instance,
  { call, with: input, of, answer, situation, failedCase }: InstrumentCall,
): Promise<unknown> {
  // A single-node fixture, which calls the function named in a client event.
  const node = await host.openBench(instance, { node: 'C1', servers: [of], life: 0, seed: 1, contents: emptyState });
  const baseInput = { now: 0, disk: emptyState };
  const request = 1;
  let last = await node.step({
    ...baseInput,
    request,
    event: { kind: 'client', message: frozenCopy({ call, with: input } satisfies Call) },
  });
  const output = [...last.output];
  // If the host supports concurrency (`width`), start answering requests as soon as they are sent.
  const startRequests = (effects: readonly Effect[]): readonly QueuedEffect[] =>
    effects.map((effect) => ({
      effect,
      ...(effect.kind === 'send' && host.width > 1 && { answer: markHandled(answer(effect.message)) }),
    }));
  const queue = [...startRequests(last.effects)];
  let result: { readonly is: unknown } | undefined;
  for (let next = queue.shift(); next !== undefined && !last.fault && !result; next = queue.shift()) {
    const { effect } = next;
    if (effect.kind === 'reply' && effect.request === request) result = { is: effect.reply };
    if (effect.kind !== 'send') continue;
    const { id, message } = effect;
    last = await node.step({ ...baseInput, ...replyTo(of, id, message, await (next.answer ?? answer(message))) });
    output.push(...last.output);
    queue.push(...startRequests(last.effects));
  }
  node.close();
  if (last.fault) throw failureOfFault(last.fault, situation, output, failedCase);
  if (result) return result.is;
  const summary = last.pending
    ? `${call} never finished: its promise is still pending, and no event is left that could resolve it.`
    : `${call} returned nothing.`;
  const facts = { ...situation, summary, ...(output.length > 0 && { output }) };
  throw new TestFailure(last.pending ? 'learner-error' : 'fail', facts, failedCase);
}

/** A queued effect. On a concurrent host, `answer` is the reply that is already being computed. */
interface QueuedEffect {
  readonly effect: Effect;
  readonly answer?: Promise<unknown>;
}

/** Prevents an unhandled rejection if the promise rejects before it is awaited. */
function markHandled(answer: Promise<unknown>): Promise<unknown> {
  answer.catch(() => undefined);
  return answer;
}

function replyTo(from: string, id: number, request: Message, reply: unknown): Pick<StepInput, 'event' | 'settle'> {
  return { event: { kind: 'reply', from, request, reply }, settle: { kind: 'reply', id, reply } };
}
