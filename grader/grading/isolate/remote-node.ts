import type { Fault } from '../../harness/cluster/code-error.ts';
import {
  reachableFrom,
  type NodeInit,
  type Effect,
  type HostedNode,
  type StepInput,
  type StepOutput,
} from '../../harness/cluster/hosted-node.ts';
import { decode, encode, type Json } from '../../harness/kernel/json.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { Connection } from './connection.ts';
import { applyDelta } from './delta.ts';
import { pickStateFields, type HostRequest } from './protocol.ts';
import { readEffect, readFault, readStepDetails, readState, type LocationMapper } from './read-responses.ts';
import { requireArray, requireRecord } from './read-json.ts';

type OpenRequest = Extract<HostRequest, { op: 'open' }>;

/** Opens a node in the child process and returns a local stub that forwards steps to it. */
export function openRemoteNode(
  connection: Connection,
  open: OpenRequest,
  init: NodeInit,
  mapLocation: LocationMapper,
): Promise<HostedNode> {
  const reachable = reachableFrom(init);
  return connection.request(open, (json) => {
    const response = requireRecord(json, 'node');
    const initialState = readState(decode(response['born'] as Json));
    const durable = readState(decode(response['durable'] as Json), initialState);
    const fault =
      response['fault'] === undefined ? undefined : readFault(decode(response['fault'] as Json), mapLocation);
    return new RemoteNode(
      { connection, handle: open.handle, reachable, mapLocation },
      { born: initialState, durable, ...(fault && { fault }) },
    );
  });
}

interface Channel {
  readonly connection: Connection;
  readonly handle: number;
  /** The nodes that this one may send to. */
  readonly reachable: readonly string[];
  readonly mapLocation: LocationMapper;
}

class RemoteNode implements HostedNode {
  readonly isRemote = true;
  /** The initial state. */
  readonly born: StateCopy;
  /** The persistent fields of the initial state. */
  readonly durable: StateCopy;
  readonly fault?: Fault;
  readonly #channel: Channel;
  #state: StateCopy;
  #disk: StateCopy;
  /** Pending writes, oldest first. */
  readonly #writes: StateCopy[] = [];

  constructor(channel: Channel, { born, durable, fault }: Pick<HostedNode, 'born' | 'durable' | 'fault'>) {
    this.#channel = channel;
    this.born = this.#state = born;
    this.durable = this.#disk = durable;
    if (fault) this.fault = fault;
  }

  step({ disk, ...input }: StepInput): Promise<StepOutput> {
    // The child tracks completed writes in the same way, so the disk is sent only if it differs.
    if (input.settle?.kind === 'written') this.#disk = this.#writes.shift() ?? this.#disk;
    const childHasDisk = disk === this.#disk;
    this.#disk = disk;
    const { connection, handle, mapLocation } = this.#channel;
    const request: HostRequest = {
      op: 'step',
      handle,
      input: encode(input),
      ...(!childHasDisk && { disk: encode(disk) }),
    };
    return connection.request(request, (json) => {
      const { after, effects, rest } = requireRecord(json, 'answer to a step');
      this.#state = applyDelta(this.#state, after);
      return {
        after: this.#state,
        effects: requireArray(effects, 'effects').map((effect) => this.#effectOf(requireRecord(effect, 'effect'))),
        ...readStepDetails(rest as Json, mapLocation),
      };
    });
  }

  close(): void {
    this.#channel.connection
      .request({ op: 'close', handle: this.#channel.handle }, () => undefined)
      .catch(() => undefined);
  }

  #effectOf(json: Readonly<Record<string, unknown>>): Effect {
    if ('effect' in json) return readEffect(json['effect'] as Json, this.#channel.reachable);
    const contents = applyDelta(frozenCopy(pickStateFields(this.#state, this.durable)), json['persist']);
    this.#writes.push(contents);
    return { kind: 'persist', contents };
  }
}
