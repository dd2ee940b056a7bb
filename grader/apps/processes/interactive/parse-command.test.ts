import { expect, test } from 'vitest';
import { describeRequest } from './store-messages.ts';
import { parseCommand } from './parse-command.ts';

const servers = ['n1', 'n2', 'n3'];

test.each([
  ['put x 1', { name: 'request', operation: { type: 'write', key: '"x"', value: 1 } }],
  [`SET 7 "it's here"`, { name: 'request', operation: { type: 'write', key: '7', value: "it's here" } }],
  ['put at n2', { name: 'request', operation: { type: 'write', key: '"at"', value: 'n2' } }],
  ['cas x 007 ""', { name: 'request', operation: { type: 'cas', key: '"x"', from: '007', to: '' } }],
  ['\uFEFF get x at S2\r', { name: 'request', operation: { type: 'read', key: '"x"' }, server: 'n2' }],
  ['kill leader 3', { name: 'kill', targets: ['leader', 'n3'] }],
  ['restart', { name: 'restart', targets: servers }],
  ["# it's a comment", null],
  ['put "1" "1"', { name: 'request', operation: { type: 'write', key: '1', value: '1' } }],
  ['keys "a b"', { name: 'keys', prefix: 'a b' }],
  ['log', { name: 'log', targets: servers }],
  ['  ', null],
])('parses %j', (line, command) => {
  expect(parseCommand(line, servers)).toEqual(command);
});

test.each([
  ['kil n1', 'Did you mean `kill`?'],
  ['constructor', '`help` lists the commands'],
  ['kill', 'kill <server|leader|all>'],
  ['kill n1 n4', 'no server `n4`'],
  ['put x', 'put <key> <value>'],
  ['put x = 1', 'put <key> <value>'],
  ['cas x at n2', 'cas <key> <old> <new>'],
  ['put x two words', 'Put quotes around'],
  ['put x "two', "isn't closed"],
  ['put x {"a":1}', 'around the whole value'],
  ['restart leader', '`restart` alone'],
  ['start n1', '`restart`'],
  ['partition n1', '`isolate n1`'],
  ['kill follower', '`status` shows'],
  ['delete x', 'put x ""'],
  ['put a “hi there”', 'straight quotes'],
  ['heal n1', 'Type it as `heal`'],
])('explains %j', (line, message) => {
  expect(() => parseCommand(line, servers)).toThrow(message);
});

test.each(['{"a":1}', 'C:\\new', "it's", '1', 1, ''])('the value %j can be typed as it is printed', (value) => {
  const operation = { type: 'write', key: '"x"', value } as const;
  const text = describeRequest(operation, { outcome: { type: 'ok', result: { type: 'write_ok' } }, attempts: [] });
  expect(parseCommand(text.replace(/^Stored x = (.*) \(.*/, 'put x $1'), servers)).toMatchObject({ operation });
});
