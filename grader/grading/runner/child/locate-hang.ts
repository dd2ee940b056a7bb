import { Session } from 'node:inspector';
import { HANG_REPORT_EXPRESSION, type HangReport } from '../../../harness/suite/hang-report.ts';

/** The fields of an inspector protocol message that are used here. */
interface InspectorMessage {
  readonly method?: string;
  readonly params?: { readonly callFrames?: readonly { readonly callFrameId: string }[] };
  readonly result?: { readonly result?: { readonly value?: unknown } };
}

/**
 * Pauses the blocked suite thread through the inspector and reports where it is. Call from the main thread. The suite
 * thread is never resumed.
 */
export function locateHang(report: (hangReport: HangReport) => void): void {
  const session = new Session();
  session.connect();
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId } }) => {
    const send = (id: number, method: string, params: object = {}): void =>
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify({ id, method, params }) });
    session.on('NodeWorker.receivedMessageFromWorker', ({ params }) => {
      if (params.sessionId !== sessionId) return;
      const { method, params: paused, result } = JSON.parse(params.message) as InspectorMessage;
      const frame = method === 'Debugger.paused' ? paused?.callFrames?.[0] : undefined;
      if (frame)
        send(3, 'Debugger.evaluateOnCallFrame', {
          callFrameId: frame.callFrameId,
          expression: HANG_REPORT_EXPRESSION,
          returnByValue: true,
        });
      const value = result?.result?.value;
      if (typeof value === 'string') report(JSON.parse(value) as HangReport);
    });
    send(1, 'Debugger.enable');
    send(2, 'Debugger.pause');
  });
  session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
}
