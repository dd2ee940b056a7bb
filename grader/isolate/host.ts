import { Socket } from 'node:net';
import { takeOutput } from '../harness/cluster/console/output.ts';
import { installCompartmentGuard, takeGuardViolation } from '../harness/cluster/guard.ts';
import type { NodeInit, Effect, HostedNode, StepInput, StepOutput } from '../harness/cluster/hosted-node.ts';
import { createGuardedGlobals } from '../harness/cluster/guarded-globals.ts';
import * as harness from '../api/harness.ts';
import { decode, encode, type Json } from '../harness/kernel/codec.ts';
import { frozenCopy } from '../harness/kernel/plain.ts';
import type { LoadedModule } from '../harness/protocol/node-factory.ts';
import type { PureCall } from '../harness/cluster/code-host.ts';
import { RealmCodeHost } from '../harness/suite/realm-code-host.ts';
import type { StateCopy } from '../harness/trace/events.ts';
import { deltaOf } from './delta.ts';
import { evaluateInCompartment, evaluateTrusted } from './evaluate.ts';
import { readLines } from './read-lines.ts';
import {
  pickStateFields,
  type HostResponse,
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
  hasProbes = false,
}: Configuration): RealmCodeHost {
  installCompartmentGuard();
  harden(objectsSharedWithSubmission);
  const globals = harden(createGuardedGlobals());
  const load = (script: NamedScript): Promise<LoadedModule> =>
    Promise.resolve(evaluateInCompartment(script, globals, harness));
  const evaluated = new Map<string, LoadedModule>();
  const reference = (folder: string, code: string): LoadedModule => {
    const module = evaluated.get(folder) ?? evaluateTrusted(code, folder, harness);
    evaluated.set(folder, module);
    return module;
  };
  return new RealmCodeHost({
    task,
    isOnTrial,
    hasProbes,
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
async function respond(request: HostRequest): Promise<HostResponse> {
  try {
    return { is: await handleRequest(request) };
  } catch (error) {
    return { error: error instanceof Error ? `${error.name}: ${error.message}` : String(error) };
  }
}

async function handleRequest(request: HostRequest): Promise<Json> {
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
      return encode(await codeHost.load(request.instance));
    case 'open':
      return (await open(request, codeHost)) as unknown as Json;
    case 'step':
      return (await step(request)) as unknown as Json;
    case 'close':
      nodes.get(request.handle)?.node.close();
      nodes.delete(request.handle);
      return null;
    case 'pure':
      return encode(codeHost.callPure(request.instance, decode(request.call) as PureCall));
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

async function step({ handle, input, disk }: Extract<HostRequest, { op: 'step' }>): Promise<StepResponse> {
  const entry = nodes.get(handle);
  if (!entry) throw new Error(`No node has the handle ${handle}.`);
  const decoded = frozenCopy(decode(input)) as Omit<StepInput, 'disk'>;
  // If this step completes the oldest pending write, that write becomes the disk's contents.
  if (decoded.settle?.kind === 'written') entry.disk = entry.writes.shift() ?? entry.disk;
  if (disk !== undefined) entry.disk = frozenCopy(decode(disk)) as StateCopy;
  const output = await entry.node.step({ ...decoded, disk: entry.disk });
  return encodeStepOutput(entry, output);
}

function encodeStepOutput(entry: NodeEntry, { effects, after, ...rest }: StepOutput): StepResponse {
  const delta = deltaOf(entry.lastSentState, after);
  entry.lastSentState = after;
  return { after: delta, effects: effects.map((effect) => encodeEffect(entry, effect)), rest: encode(rest) };
}

function encodeEffect(entry: NodeEntry, effect: Effect): EffectJson {
  if (effect.kind !== 'persist') return { effect: encode(effect) };
  entry.writes.push(effect.contents);
  return { persist: deltaOf(pickStateFields(entry.lastSentState, effect.contents), effect.contents) };
}

const connection = new Socket({ fd: CONNECTION_FD, readable: true, writable: true });
let batchQueue = Promise.resolve();
const handleLine = (line: string): void => {
  // Handle batches sequentially, so that one request's asynchronous work can't overlap with the next.
  batchQueue = batchQueue.then(async () => {
    const requests = JSON.parse(line) as NumberedRequest[];
    // Respond in chunks, so that the grader can process the first responses while the rest are computed.
    for (let from = 0; from < requests.length; from += RESPONSES_PER_LINE) {
      const responses: NumberedResponse[] = [];
      for (const [number, request] of requests.slice(from, from + RESPONSES_PER_LINE))
        responses.push([number, await respond(request)]);
      connection.write(`${JSON.stringify(responses)}\n`);
    }
  });
};
readLines(connection, { onLine: handleLine });
// Exit when the grader disconnects, or this process would be orphaned.
connection.on('close', () => process.exit(0));
