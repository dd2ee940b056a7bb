import { printable } from '../../harness/cluster/guard.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import { escapeText } from '../../base/text/escape.ts';
import { describeLog, statusOfState } from './server-state.ts';
import { linKv } from './lin-kv.ts';
import { formatNodeError } from './format-fault.ts';
import { LiveServer } from './live-server.ts';
import { DiskProblem, type NodeDisk } from './node-disk.ts';
import type { RealTime } from './real-time.ts';
import {
  extractMessage,
  replyBody,
  extractReply,
  requestBody,
  errorBody,
  parseLine,
  type Body,
  type Envelope,
} from './wire.ts';

/** Limit on queued work. Further input lines are dropped, as a network might drop them. */
const MAX_QUEUE_LENGTH = 50_000;
/** Limits warnings to keep the log readable. */
const MAX_WARNINGS = 50;
const EXCERPT_LENGTH = 120;

export interface SessionOptions {
  /** Creates the node that runs the task's code. */
  readonly open: OpenNode;
  readonly openDisk: (node: string) => Promise<NodeDisk>;
  readonly seed: number;
  readonly time: RealTime;
  /** Writes a message, as one line of JSON. */
  readonly send: (line: string) => void;
  /** Writes a line to the log. */
  readonly log: (line: string) => void;
}

/** The reason a session ended. */
export type SessionEnd =
  /** The input or output stream was closed. */
  | { readonly kind: 'closed' }
  /** Node code failed. */
  | { readonly kind: 'fault'; readonly message: string }
  | { readonly kind: 'disk'; readonly message: string };

/** Implements Maelstrom's protocol for one node. Input lines and server events are processed one at a time. */
export class NodeSession {
  readonly ended: Promise<SessionEnd>;
  readonly #options: SessionOptions;
  readonly #end: (end: SessionEnd) => void;
  readonly #fail: (error: unknown) => void;
  /** Queued tasks. Null means "handle the server's next event". */
  readonly #queue: ((() => void | Promise<void>) | null)[] = [];
  #isDraining = false;
  #hasEnded = false;
  #id: string | undefined;
  #server: LiveServer | undefined;
  #peers: readonly string[] = [];
  #warningCount = 0;

  constructor(options: SessionOptions) {
    this.#options = options;
    const { promise, resolve, reject } = Promise.withResolvers<SessionEnd>();
    this.ended = promise;
    this.#end = (end) => {
      this.#hasEnded = true;
      this.#server?.close();
      resolve(end);
    };
    this.#fail = reject;
  }

  receive(line: string): void {
    if (this.#queue.length >= MAX_QUEUE_LENGTH)
      return this.#warn('Input arrived too fast, and some lines were dropped.');
    this.#enqueue(() => this.#read(line));
  }

  /** Ends the session after the work that is already queued. */
  close(): void {
    this.#enqueue(() => this.#end({ kind: 'closed' }));
  }

  #enqueue(task: (() => void | Promise<void>) | null): void {
    if (this.#hasEnded) return;
    this.#queue.push(task);
    if (!this.#isDraining) void this.#drainQueue();
  }

  async #drainQueue(): Promise<void> {
    this.#isDraining = true;
    try {
      while (!this.#hasEnded && this.#queue.length > 0) {
        const task = this.#queue.shift();
        if (task === null) await this.#server?.handleNext();
        else await task?.();
        const error = this.#server?.error;
        if (error) this.#end({ kind: 'fault', message: formatNodeError(error) });
      }
    } catch (error) {
      if (error instanceof DiskProblem) this.#end({ kind: 'disk', message: error.message });
      else this.#fail(error);
    }
    this.#isDraining = false;
  }

  // Incoming messages.

  async #read(line: string): Promise<void> {
    const parsed = parseLine(line);
    if ('problem' in parsed) {
      const { problem, replyTo } = parsed;
      this.#warn(`Ignored an invalid line, because ${problem}: ${excerpt(line)}`);
      if (replyTo) this.#respond(replyTo.src, replyTo.msgId, errorBody('malformed-request', problem));
      return;
    }
    const { src, dest, body } = parsed.envelope;
    if (body.type === 'init') return this.#init(src, body);
    const id = this.#id;
    if (id === undefined)
      return this.#sendError(src, body, 'temporarily-unavailable', 'the node has not received init yet');
    if (dest !== id) return this.#warn(`${id} ignored a message addressed to ${excerpt(dest)}.`);
    if (this.#peers.includes(src)) this.#fromPeer(src, body);
    else this.#fromClient(src, body);
  }

  async #init(src: string, body: Body): Promise<void> {
    const { node_id: id, node_ids: ids, msg_id: msgId } = body;
    if (typeof id !== 'string' || !isStringArray(ids) || !ids.includes(id) || msgId === undefined) {
      return this.#sendError(
        src,
        body,
        'malformed-request',
        'an init needs `msg_id`, `node_id`, and `node_ids` with that node among them',
      );
    }
    if (this.#id !== undefined && this.#id !== id)
      return this.#sendError(src, body, 'malformed-request', `this node is already initialised as ${this.#id}`);
    if (this.#id === undefined) await this.#open(id, ids);
    if (!this.#server?.error) this.#respond(src, msgId, { type: 'init_ok' });
  }

  async #open(id: string, ids: readonly string[]): Promise<void> {
    const { open, seed, time, openDisk } = this.#options;
    this.#id = id;
    this.#peers = ids.filter((other) => other !== id);
    this.#server = new LiveServer({
      id,
      servers: ids,
      open,
      disk: await openDisk(id),
      seed,
      time,
      onRequest: (to, message, msgId) => this.#send(to, requestBody(message, msgId)),
      onReply: (to, request, reply, inReplyTo) => this.#sendReply(to, request, reply, inReplyTo),
      onOutput: (lines) => {
        for (const line of lines) this.#options.log(escapeText(line));
      },
      onEventQueued: () => this.#enqueue(null),
      onDiskProblem: (error) =>
        this.#enqueue(() => {
          throw error;
        }),
    });
    await this.#server.open();
  }

  #fromPeer(src: string, body: Body): void {
    const { msg_id: msgId, in_reply_to: inReplyTo } = body;
    if (inReplyTo !== undefined) {
      const reply = extractReply(body);
      if (body.type === 'error') return this.#warn(`${src} refused a message: ${excerpt(JSON.stringify(body))}`);
      if (!reply) return this.#warn(`${src} sent a malformed reply: ${excerpt(JSON.stringify(body))}`);
      this.#server?.reply(src, reply.value, inReplyTo);
      return;
    }
    const message = extractMessage(body);
    if (!message || msgId === undefined)
      return this.#sendError(src, body, 'malformed-request', 'a message between nodes needs `msg_id` and `message`');
    this.#server?.request(src, message, msgId);
  }

  #fromClient(src: string, body: Body): void {
    const { msg_id: msgId, type } = body;
    // Nodes send no requests to clients, so this reply is unexpected.
    if (body.in_reply_to !== undefined) return this.#warn(`${excerpt(src)} sent a reply that matches no request.`);
    if (msgId === undefined)
      return this.#warn(`${excerpt(src)} sent a request without \`msg_id\`: it can't be answered.`);
    if (type === 'status')
      return this.#respond(src, msgId, { type: 'status_ok', status: statusOfState(this.#server?.state ?? {}) });
    if (type === 'log')
      return this.#respond(src, msgId, { type: 'log_ok', log: describeLog(this.#server?.state ?? {}) });
    if (!linKv.types.includes(type))
      return this.#sendError(
        src,
        body,
        'not-supported',
        `unsupported request \`${type}\`; supported types: ${linKv.types.join(', ')}`,
      );
    const message = linKv.toMessage(src, { ...body, msg_id: msgId });
    if ('problem' in message) return this.#sendError(src, body, 'malformed-request', message.problem);
    this.#server?.request(src, frozenCopy(message), msgId);
  }

  #sendError(to: string, body: Body, error: Parameters<typeof errorBody>[0], text: string): void {
    if (body.msg_id === undefined)
      return this.#warn(`${excerpt(to)} sent a ${excerpt(body.type)} that can't be answered: ${text}.`);
    this.#respond(to, body.msg_id, errorBody(error, text));
  }

  // Outgoing messages.

  #sendReply(to: string, request: Message, reply: unknown, inReplyTo: number): void {
    if (this.#peers.includes(to)) return this.#respond(to, inReplyTo, replyBody(request, reply));
    const body = linKv.toBody(request, reply);
    if (!('problem' in body)) return this.#respond(to, inReplyTo, body);
    const text = `the answer to a ${request.type} can't be sent: ${String(body.problem)}`;
    this.#warn(`${text}. Got: ${excerpt(printable(reply))}`);
    this.#respond(to, inReplyTo, errorBody('crash', text));
  }

  #respond(to: string, inReplyTo: number, body: Body): void {
    this.#send(to, { ...body, in_reply_to: inReplyTo });
  }

  /** Returns the length of the line. */
  #send(to: string, body: Body): number {
    const line = JSON.stringify({ src: this.#id ?? '', dest: to, body } satisfies Envelope);
    if (!this.#hasEnded) this.#options.send(line);
    return line.length;
  }

  #warn(line: string): void {
    if (++this.#warningCount <= MAX_WARNINGS) this.#options.log(line);
    if (this.#warningCount === MAX_WARNINGS) this.#options.log('Further warnings of this kind are omitted.');
  }
}

function isStringArray(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((name) => typeof name === 'string');
}

function excerpt(text: string): string {
  return escapeText(text.length > EXCERPT_LENGTH ? `${text.slice(0, EXCERPT_LENGTH)}…` : text);
}
