import { expect, test } from 'vitest';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { pbftView } from './view.ts';

const op = { type: 'put', key: 'x', value: 1 };
const servers = ['S1', 'S2', 'S3', 'S4'].map((id) => ({ id }));
const sendEvent = (node: string, message: object): TraceEvent => ({
  kind: 'leave',
  at: 0,
  node,
  departure: { kind: 'send', to: 'S1', message: { signer: node, ...message } as never, id: 1 },
});
const request = { type: 'request', op, timestamp: 7, client: 'C1', signer: 'C1' };
const ballot = (type: string, digest = 'd'): object => ({ type, view: 0, seq: 3, digest, replica: '' });

test("describes a request's progress from the messages that replicas sent", () => {
  const events = [sendEvent('C1', request)];
  expect(pbftView.whereIs({ op }, servers, events)).toBe('no primary has sent a pre-prepare for the request');
  events.push(
    sendEvent('S1', { ...ballot('pre-prepare'), request }),
    ...['S2', 'S3'].map((id) => sendEvent(id, ballot('prepare'))),
    sendEvent('S4', ballot('prepare', 'another')),
    sendEvent('S2', ballot('commit')),
  );
  expect(pbftView.whereIs({ op }, servers, events)).toBe(
    'the request has sequence number 3 of view 0; prepare sent by S2, S3; commit sent by S2; reply sent by no server',
  );
  events.push(sendEvent('S2', { type: 'reply', view: 0, timestamp: 7, client: 'C1', replica: 'S2', result: null }));
  expect(pbftView.whereIs({ op }, servers, events)).toMatch(/reply sent by S2$/);
  expect(pbftView.whereIs({ op: 'never asked' }, servers, events)).toBeUndefined();
});
