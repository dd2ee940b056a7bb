import { parentPort, receiveMessageOnPort } from 'node:worker_threads';
import { GO, type PRACTISE } from './job.ts';

/** What the child's main thread says to the thread of the suites, which waits before the first test. */
type GateWord = typeof GO | typeof PRACTISE;

interface AtGate {
  /** All is done that needs no submission. */
  readonly onReady: () => void;
  /** Passes the time until `isCalled` says otherwise. */
  readonly practise: (isCalled: () => boolean) => Promise<void>;
}

let gate: Promise<void> | undefined;

/** Waits, before the first test, for the word to go. */
export function passGate(atGate: AtGate): Promise<void> {
  gate ??= waitAtGate(atGate);
  return gate;
}

async function waitAtGate({ onReady, practise }: AtGate): Promise<void> {
  const port = parentPort;
  if (!port) return;
  const heard: GateWord[] = [];
  let onWord = (): void => undefined;
  const hear = (word: GateWord): void => {
    heard.push(word);
    onWord();
  };
  /** Whoever practises gives the event loop few turns in which words come by themselves. */
  const isCalled = (): boolean => {
    for (let next = receiveMessageOnPort(port); next; next = receiveMessageOnPort(port))
      heard.push(next.message as GateWord);
    return heard.includes(GO);
  };
  onReady();
  port.on('message', hear);
  while (!heard.includes(GO)) {
    await new Promise<void>((resolve) => {
      onWord = resolve;
    });
    if (!heard.includes(GO)) await practise(isCalled);
  }
  port.off('message', hear);
}
