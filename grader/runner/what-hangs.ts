import { Session } from 'node:inspector';
import { whereItHangs, type Stuck } from '../harness/suite/stuck.ts';

/** What of the inspector's protocol is read here. */
interface FromWorker {
  readonly method?: string;
  readonly params?: { readonly callFrames?: readonly { readonly callFrameId: string }[] };
  readonly result?: { readonly result?: { readonly value?: unknown } };
}

/**
 * The suites' thread is busy and hears nothing; this one, the process's main thread, stops it by a debugger and has it say where
 * it is. It doesn't go on after that: whoever asks has given it up.
 */
export function findWhatHangs(tell: (stuck: Stuck) => void): void {
  const session = new Session();
  session.connect();
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId } }) => {
    const send = (id: number, method: string, params: object = {}): void =>
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify({ id, method, params }) });
    session.on('NodeWorker.receivedMessageFromWorker', ({ params }) => {
      if (params.sessionId !== sessionId) return;
      const { method, params: paused, result } = JSON.parse(params.message) as FromWorker;
      const frame = method === 'Debugger.paused' ? paused?.callFrames?.[0] : undefined;
      if (frame)
        send(3, 'Debugger.evaluateOnCallFrame', {
          callFrameId: frame.callFrameId,
          expression: whereItHangs,
          returnByValue: true,
        });
      const said = result?.result?.value;
      if (typeof said === 'string') tell(JSON.parse(said) as Stuck);
    });
    send(1, 'Debugger.enable');
    send(2, 'Debugger.pause');
  });
  session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
}
