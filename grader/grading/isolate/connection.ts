import type { TerminationKind } from '../../harness/suite/termination.ts';
import type { Json } from '../../harness/kernel/json.ts';
import type { HostCommand } from './sandbox.ts';
import { startHostProcess, type HostLimits, type HostProcess } from './host-process.ts';
import type { HostRequest, NumberedRequest } from './protocol.ts';
import { requireArray, MalformedResponse, readJson, requireRecord, text } from './read-json.ts';

const ERROR_LENGTH_MAX = 500;
/** Halves of a smaller batch would cost more in system calls than they save in waiting. */
const SPLIT_LENGTH_MIN = 4;

/** Why the connection closed. */
export interface DisconnectReason {
  readonly kind: TerminationKind | 'done';
  readonly hasResponded: boolean;
  readonly protocolError?: string;
}

interface PendingRequest {
  readonly number: number;
  readonly onResponse: (response: Json) => void;
  readonly reject: (error: Error) => void;
}

/**
 * A request-response channel to the child process that runs a submission. Requests are batched until the microtask
 * queue is empty. Anything but the next expected response kills the child, which must be assumed compromised.
 */
export class Connection {
  readonly #process: HostProcess;
  readonly #errorFor: (reason: DisconnectReason) => Error;
  #outbox: NumberedRequest[] = [];
  readonly #pending: PendingRequest[] = [];
  #lastNumber = 0;
  #hasResponded = false;
  #protocolError: string | undefined;
  #closeError: Error | undefined;

  constructor(
    host: HostCommand,
    limits: HostLimits,
    { errorFor, onWait }: { readonly errorFor: (reason: DisconnectReason) => Error; readonly onWait: () => void },
  ) {
    this.#errorFor = errorFor;
    this.#process = startHostProcess(host, limits, {
      onLine: (line) => this.#handleLine(line),
      onEnd: (kind) => this.#fail(kind),
      onWait,
    });
  }

  get isOpen(): boolean {
    return this.#closeError === undefined;
  }

  /** Sends a request and resolves with the response, parsed by `read`. If `read` throws, the child is killed. */
  request<T>(request: HostRequest, read: (response: Json) => T): Promise<T> {
    if (this.#closeError) return Promise.reject(this.#closeError);
    if (this.#outbox.length === 0) process.nextTick(() => this.#send());
    const number = ++this.#lastNumber;
    this.#outbox.push([number, request]);
    return new Promise((resolve, reject) => {
      this.#pending.push({ number, onResponse: (response) => resolve(read(response)), reject });
    });
  }

  /** Sends the queued requests now, so that their responses don't wait for later requests. */
  flush(): void {
    this.#send();
  }

  beginTest(): void {
    this.#process.beginTest();
    this.request({ op: 'begin' }, () => undefined).catch(() => undefined);
  }

  end(): void {
    this.#process.end('done');
  }

  #send(): void {
    const batch = this.#outbox;
    this.#outbox = [];
    if (this.#closeError || batch.length === 0) return;
    // If the child is idle, send two halves, so that it runs the second while the grader handles the first's responses.
    const isSplit = batch.length === this.#pending.length && batch.length >= SPLIT_LENGTH_MIN;
    if (isSplit) this.#process.send(JSON.stringify(batch.splice(0, batch.length >> 1)));
    this.#process.send(JSON.stringify(batch));
    this.#process.setResponseDue(true);
  }

  #handleLine(line: string): void {
    this.#hasResponded = true;
    try {
      for (const response of requireArray(readJson(line), 'list of answers'))
        this.#handleResponse(requireArray(response, 'answer'));
      if (this.#pending.length === 0) this.#process.setResponseDue(false);
    } catch (error) {
      this.#protocolError =
        error instanceof MalformedResponse
          ? error.message
          : `The process that runs the code sent unreadable data (${(error as Error).message})`;
      this.#process.end('crashed');
    }
  }

  #handleResponse([number, response]: readonly unknown[]): void {
    const pending = this.#pending[0];
    if (pending === undefined) throw new MalformedResponse('an unsolicited answer');
    if (number !== pending.number) throw new MalformedResponse('an answer with the wrong sequence number');
    // `is` holds the result of a successful request.
    const { is, error } = requireRecord(response, 'answer');
    if (error !== undefined)
      throw new MalformedResponse(`an internal error: ${text(error, 'error', ERROR_LENGTH_MAX)}`);
    pending.onResponse(is as Json);
    this.#pending.shift();
  }

  #fail(kind: TerminationKind | 'done'): void {
    this.#closeError = this.#errorFor({
      kind,
      hasResponded: this.#hasResponded,
      ...(this.#protocolError !== undefined && { protocolError: this.#protocolError }),
    });
    for (const { reject } of this.#pending.splice(0)) reject(this.#closeError);
  }
}
