import { readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { writeAll } from '../../base/system/write-all.ts';

/** Exchanges lines over a descriptor without the event loop, whose turns cost about as much as a node's step. */
export class BlockingChannel {
  readonly #fd: number;
  readonly #buffer = Buffer.alloc(64 * 1024);
  readonly #decoder = new StringDecoder();
  #unread = '';

  constructor(fd: number) {
    this.#fd = fd;
  }

  /** Waits for a whole line. Returns undefined when the other side has closed. */
  readLine(): string | undefined {
    let line = '';
    let end: number;
    while ((end = this.#unread.indexOf('\n')) < 0) {
      line += this.#unread;
      const length = readSync(this.#fd, this.#buffer, 0, this.#buffer.length, null);
      if (length === 0) return undefined;
      this.#unread = this.#decoder.write(this.#buffer.subarray(0, length));
    }
    line += this.#unread.slice(0, end);
    this.#unread = this.#unread.slice(end + 1);
    return line;
  }

  write(text: string): void {
    writeAll(this.#fd, text);
  }
}
