import { parentPort, receiveMessageOnPort } from 'node:worker_threads';
import { GO, type WARM_UP } from './job.ts';

/** A command that the child's main thread forwards to the waiting suite thread. */
type GateCommand = typeof GO | typeof WARM_UP;

interface GateHooks {
  /** Called when everything except the submission is loaded. */
  readonly onReady: () => void;
  /** Warms up the JIT until `shouldStart` returns true. */
  readonly warmUp: (shouldStart: () => boolean) => Promise<void>;
}

let gate: Promise<void> | undefined;

/** Resolves when the `GO` command arrives. A preloaded process waits here before its first test. */
export function waitForStart(hooks: GateHooks): Promise<void> {
  gate ??= handleCommands(hooks);
  return gate;
}

async function handleCommands({ onReady, warmUp }: GateHooks): Promise<void> {
  const port = parentPort;
  if (!port) return;
  const received: GateCommand[] = [];
  let wake = (): void => undefined;
  const onCommand = (command: GateCommand): void => {
    received.push(command);
    wake();
  };
  /** Polls the port, because the warm-up rarely yields to the event loop. */
  const shouldStart = (): boolean => {
    for (let next = receiveMessageOnPort(port); next; next = receiveMessageOnPort(port))
      received.push(next.message as GateCommand);
    return received.includes(GO);
  };
  onReady();
  port.on('message', onCommand);
  while (!received.includes(GO)) {
    await new Promise<void>((resolve) => {
      wake = resolve;
    });
    if (!received.includes(GO)) await warmUp(shouldStart);
  }
  port.off('message', onCommand);
}
