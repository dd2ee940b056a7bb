import { connectRecorder } from '../../explain/recorder/path-recorder.ts';
import { takeOutput } from '../../harness/cluster/console/output.ts';
import { installCompartmentGuard, outsideMicrotasks, takeGuardViolation } from '../../harness/cluster/guard.ts';
import type { NodeInit, Effect, HostedNode, StepInput, StepOutput } from '../../harness/cluster/hosted-node.ts';
import { createGuardedGlobals } from '../../harness/cluster/guarded-globals.ts';
import * as harness from '../../api/harness.ts';
import { decode, encode } from '../../harness/kernel/json.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { PureCall } from '../../harness/cluster/code-host.ts';
import { RealmCodeHost } from '../../harness/suite/realm-code-host.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { BlockingChannel } from './blocking-channel.ts';
import { deltaOf } from './delta.ts';
import { evaluateInCompartment, evaluateTrusted } from './evaluate.ts';
import {
  pickStateFields,
  type HostResponse,
  type HostResult,
  type HostRequest,
  type Configuration,
  type EffectJson,
  type NamedScript,
  type NumberedResponse,
  type NumberedRequest,
  type OpenResponse,
  type StepResponse,
} from './protocol.ts';
import { objectsSharedWithSubmission } from './shared-with-code.ts';

/**
 * Entry point of the child process that hosts a submission and serves the grader's requests. The bundle runs
 * `lock-down.ts` first, so all of this is hardened JavaScript.
 */

/** The descriptor for requests and responses: the first after the three standard ones. */
const CONNECTION_FD = 3;

const RESPONSES_PER_LINE = 16;

interface NodeEntry {
  readonly node: HostedNode;
  /** The base of the next delta. */
  lastSentState: StateCopy;
  disk: StateCopy;
  /** Pending writes, oldest first. */
  readonly writes: StateCopy[];
}

const nodes = new Map<number, NodeEntry>();
/** A step's fault is sent at once, because several endless loops without a response could trigger the watchdog. */
let hasUnsentFault = false;
let codeHost: RealmCodeHost | undefined;

/**
 * Creates the object that executes the submission in this process. `part` names the node module that the task
 * implements, and `own` holds the learner's solutions to earlier tasks. `isOnTrial` lets the reference solution handle
 * selected calls, to locate a faulty function.
 */
function configure({
  task,
  part,
  exports,
  submission,
  references,
  own,
  isOnTrial = false,
  isInstrumented = false,
}: Configuration): RealmCodeHost {
  installCompartmentGuard();
  harden(objectsSharedWithSubmission);
  const globals = harden(createGuardedGlobals());
  const load = (script: NamedScript): Promise<LoadedModule> =>
    Promise.resolve(evaluateInCompartment(script, globals, harness));
  const evaluated = new Map<string, LoadedModule>();
  const reference = (folder: string, code: string): LoadedModule =>
    evaluated.getOrInsertComputed(folder, () => evaluateTrusted(code, folder, harness));
  return new RealmCodeHost({
    task,
    isOnTrial,
    connectRecorder: isInstrumented ? connectRecorder : undefined,
    part,
    exports,
    submissionFile: submission.name,
    // `async` turns a synchronous throw into a rejection.
    submission: async () => load(submission),
    references: Object.fromEntries(
      Object.entries(references).map(([folder, code]) => [folder, () => Promise.resolve(reference(folder, code))]),
    ),
    own: Object.fromEntries(
      Object.entries(own).map(([folder, script]) => [folder, { file: script.name, load: async () => load(script) }]),
    ),
  });
}

/** Returns the request's result as `is`, or its error message. */
function respond(request: HostRequest): HostResponse | Promise<HostResponse> {
  try {
    const result = handleRequest(request);
    return result instanceof Promise ? result.then((is) => ({ is }), errorResponseOf) : { is: result };
  } catch (error) {
    return errorResponseOf(error);
  }
}

function errorResponseOf(error: unknown): HostResponse {
  return { error: error instanceof Error ? `${error.name}: ${error.message}` : String(error) };
}

function handleRequest(request: HostRequest): HostResult | Promise<HostResult> {
  if (request.op === 'configure') {
    codeHost = configure(request);
    return null;
  }
  if (!codeHost) throw new Error('The first request must configure this process.');
  switch (request.op) {
    case 'begin':
      takeGuardViolation();
      takeOutput();
      return null;
    case 'load':
      return codeHost.load(request.instance).then(encode);
    case 'open':
      return open(request, codeHost);
    case 'step':
      return step(request);
    case 'close':
      nodes.get(request.handle)?.node.close();
      nodes.delete(request.handle);
      return null;
    case 'pure':
      // Any promises that the call has started run before the next request.
      return Promise.resolve(encode(codeHost.callPure(request.instance, decode(request.call) as PureCall)));
  }
}

/**
 * Creates a node, or for kind `bench` a fixture that calls the submission's exports directly. In the response,
 * `born` is the initial state, and `durable` is its persistent fields.
 */
async function open(
  { handle, kind, instance, init, swapped }: Extract<HostRequest, { op: 'open' }>,
  realm: RealmCodeHost,
): Promise<OpenResponse> {
  const decoded = decode(init) as NodeInit;
  const node = kind === 'node' ? await realm.openNode(instance, decoded, swapped) : realm.openBench(instance, decoded);
  const { born, durable, fault } = node;
  nodes.set(handle, { node, lastSentState: born, disk: durable, writes: [] });
  return { born: encode(born), durable: encode(durable), ...(fault && { fault: encode(fault) }) };
}

function step({ handle, input, disk }: Extract<HostRequest, { op: 'step' }>): StepResponse | Promise<StepResponse> {
  const entry = nodes.get(handle);
  if (!entry) throw new Error(`No node has the handle ${handle}.`);
  const decoded = frozenCopy(decode(input)) as Omit<StepInput, 'disk'>;
  // If this step completes the oldest pending write, that write becomes the disk's contents.
  if (decoded.settle?.kind === 'written') entry.disk = entry.writes.shift() ?? entry.disk;
  if (disk !== undefined) entry.disk = frozenCopy(decode(disk)) as StateCopy;
  const output = entry.node.step({ disk: entry.disk, ...decoded });
  return output instanceof Promise
    ? output.then((one) => encodeStepOutput(entry, one))
    : encodeStepOutput(entry, output);
}

function encodeStepOutput(entry: NodeEntry, { effects, after, ...rest }: StepOutput): StepResponse {
  hasUnsentFault ||= rest.fault !== undefined;
  const delta = deltaOf(entry.lastSentState, after);
  entry.lastSentState = after;
  return { after: delta, effects: effects.map((effect) => encodeEffect(entry, effect)), rest: encode(rest) };
}

function encodeEffect(entry: NodeEntry, effect: Effect): EffectJson {
  if (effect.kind !== 'persist') return { effect: encode(effect) };
  entry.writes.push(effect.contents);
  return { persist: deltaOf(pickStateFields(entry.lastSentState, effect.contents), effect.contents) };
}

const connection = new BlockingChannel(CONNECTION_FD);
let requests: NumberedRequest[] = [];
const responses: NumberedResponse[] = [];

function nextRequest(): NumberedRequest {
  for (;;) {
    const request = requests.shift();
    if (request) return request;
    // Exit when the grader disconnects, or this process would be orphaned.
    requests = JSON.parse(connection.readLine() ?? process.exit(0)) as NumberedRequest[];
  }
}

/** Responds in chunks, so that the grader can process the first responses while the rest are computed. */
function addResponse(number: number, response: HostResponse): void {
  responses.push([number, response]);
  if (requests.length > 0 && responses.length < RESPONSES_PER_LINE && !hasUnsentFault) return;
  hasUnsentFault = false;
  connection.write(`${JSON.stringify(responses.splice(0))}\n`);
}

/** Serves requests up to and including the first one that needs the event loop. */
function serveRequests(): Promise<void> {
  for (;;) {
    const [number, request] = nextRequest();
    const response = respond(request);
    if (response instanceof Promise) return response.then((one) => addResponse(number, one));
    addResponse(number, response);
  }
}

async function serveForever(): Promise<never> {
  for (;;) await outsideMicrotasks(() => serveRequests());
}

void serveForever();
