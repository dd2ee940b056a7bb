import type { Effect, StepInput } from '../cluster/hosted-node.ts';
import { frozenCopy } from '../kernel/plain.ts';
import type { Message } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';
import type { Call } from './fixture.ts';
import type { CodeHost, Instance } from '../cluster/code-host.ts';
import type { Failure } from './outcome.ts';
import type { Session } from './session.ts';
import { failWithFault, TestFailure } from './test-failure.ts';

const emptyState: StateCopy = frozenCopy({});

/**
 * The function to call, its input, the handler for its requests (`answer`), and details to attach to a failure
 * (`about`).
 */
export interface InstrumentCall {
  readonly call: string;
  readonly with: unknown;
  /** The node id to which the instrument sends its requests. */
  readonly of: string;
  readonly answer: (message: Message) => Promise<unknown>;
  readonly about: Partial<Failure>;
}

/**
 * Calls an instrument: a submitted function that is not part of a node, such as a measurement. It runs once, may send
 * requests to the harness, and returns a result. It is hosted like a node, so that it also works in isolation.
 */
export async function callInstrument(
  session: Session,
  host: CodeHost,
  instance: Instance,
  { call, with: input, of, answer, about }: InstrumentCall,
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
  if (last.fault) failWithFault(last.fault, about, output);
  if (result) return result.is;
  const summary = last.pending
    ? `${call} never finished: its promise is still pending, and no event is left that could resolve it.`
    : `${call} returned nothing.`;
  throw new TestFailure(last.pending ? 'learner-error' : 'fail', {
    ...about,
    summary,
    ...(output.length > 0 && { output }),
  });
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
