import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { onFileFinished } from './cleanup.ts';

/** Sends a command and returns its result. Wait for it before you send the next. */
export type SendCommand = (name: string, parameters: object) => Promise<unknown>;

type Reply = readonly [type: 1, id: number, error: { readonly message: string } | null, result: unknown];

/** Connects to Firefox's remote control, whose protocol needs only a TCP socket. */
export async function connectMarionette(port: number): Promise<SendCommand> {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  await once(socket, 'connect');
  onFileFinished(() => socket.destroy());
  const packets = readPackets(socket);
  // Firefox sends a greeting first.
  await packets.next();
  let id = 0;
  return async (name, parameters) => {
    const command = JSON.stringify([0, ++id, name, parameters]);
    socket.write(`${Buffer.byteLength(command)}:${command}`);
    const [, , error, result] = (await packets.next()).value as Reply;
    if (error) throw new Error(`${name} failed: ${error.message}`);
    return result;
  };
}

/** A packet is a length in bytes, a colon and JSON of that length. */
async function* readPackets(socket: Socket): AsyncGenerator<unknown, never> {
  let received = Buffer.alloc(0);
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    received = Buffer.concat([received, chunk]);
    while (received.includes(':')) {
      const start = received.indexOf(':') + 1;
      const end = start + Number(received.toString('utf8', 0, start - 1));
      if (received.length < end) break;
      yield JSON.parse(received.toString('utf8', start, end));
      received = received.subarray(end);
    }
  }
  throw new Error('Firefox closed the connection.');
}
