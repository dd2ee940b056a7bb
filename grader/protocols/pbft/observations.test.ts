import { describe, expect, test } from 'vitest';
import {
  messagesForA,
  arrives,
  messagesForB,
  pbftTraceBuilder,
  reply,
  requestA,
} from '../../testing/harness/pbft-trace-builder.ts';
import { paxosTraceBuilder } from '../../testing/harness/paxos-trace-builder.ts';
import { signedBy } from './script.ts';
import { observePbft, type PbftObservations } from './observations.ts';

const faulty = { S4: { do: 'puppet' } } as const;
const observe = ({ events }: ReturnType<typeof pbftTraceBuilder>): PbftObservations => observePbft([['t', events]]);

describe('observePbft', () => {
  test('counts the prepares behind each certificate', () => {
    const trace = pbftTraceBuilder(faulty)
      .send('S2', 'S3', messagesForA.prepare('S2'))
      .step('S2', {}, arrives('S1', messagesForA.prepare('S1')))
      .step('S2', {}, arrives('S4', messagesForB.prepare('S4')))
      .step('S2', {}, arrives('S4', signedBy('S4', { ...messagesForA.prepare('S3') })))
      .send('S2', 'S3', messagesForA.commit('S2'))
      .send('S2', 'S4', messagesForA.commit('S2'))
      .send('S4', 'S2', messagesForA.commit('S4'));
    expect(observe(trace).certificates).toEqual([
      { test: 't', node: 'S2', needed: 2, backups: 2, ofAnyDigest: 2, byName: 2, withPrimary: true, accepted: 1 },
    ]);
    const named = pbftTraceBuilder(faulty)
      .send('S2', 'S3', messagesForA.prepare('S2'))
      .send('S2', 'S3', messagesForB.prepare('S2'))
      .step('S2', {}, arrives('S3', messagesForB.prepare('S3')))
      .send('S2', 'S3', messagesForA.commit('S2'));
    expect(observe(named).certificates).toMatchObject([{ backups: 1, ofAnyDigest: 2, accepted: 2 }]);
  });

  test('records a correct backup that prepares a second digest for one slot', () => {
    const trace = pbftTraceBuilder(faulty)
      .send('S2', 'S3', messagesForA.prepare('S2'))
      .send('S2', 'S4', messagesForA.prepare('S2'))
      .send('S4', 'S2', messagesForA.prepare('S4'))
      .send('S4', 'S2', messagesForB.prepare('S4'))
      .send('S3', 'S2', messagesForB.prepare('S3'))
      .send('S3', 'S2', messagesForA.prepare('S3'));
    expect(observe(trace).secondPrepares).toEqual([{ test: 't', node: 'S3' }]);
  });

  test('counts the commits behind each execution and flags early or repeated ones', () => {
    const trace = pbftTraceBuilder(faulty)
      .send('S2', 'S3', messagesForA.commit('S2'))
      .step('S2', {}, arrives('S3', messagesForA.commit('S3')))
      .step('S2', {}, arrives('S4', messagesForB.commit('S4')))
      .apply('S2', 1, requestA, null)
      .apply('S2', 3, requestA, null);
    expect(observe(trace).executions).toMatchObject([
      { isPrepared: true, needed: 3, commits: 2, ofAnyDigest: 3, byName: 2, isEarly: false, isRepeated: false },
      { isPrepared: false, commits: 0, isEarly: true, isRepeated: true },
    ]);
  });

  test('counts the replies behind each accepted result', () => {
    const trace = pbftTraceBuilder(faulty)
      .send('C1', 'S1', requestA)
      .step('C1', {}, arrives('S1', reply('S1', 'ok')))
      .step('C1', {}, arrives('S2', reply('S2', 'ok', 0)))
      .step('C1', {}, arrives('S4', reply('S4', 'a lie')))
      .answer('C1', { op: null }, { result: 'ok' });
    expect(observe(trace).results).toEqual([
      { test: 't', node: 'C1', needed: 2, equal: 1, ofAnyResult: 2, ofAnyRequest: 2, byName: 1 },
    ]);
  });

  test('records each accusation once, with the flaw in its evidence', () => {
    const accuse = (...pairs: readonly (readonly [object, object])[]) =>
      ({ reported: pairs.map(([first, second]) => ({ first, second })) }) as object;
    const twice = [messagesForA.prepare('S3'), signedBy('S3', { ...messagesForB.prepare('S3'), seq: 2 })] as const;
    const trace = pbftTraceBuilder(faulty)
      .step('S2', accuse(twice))
      .step(
        'S2',
        accuse(
          twice,
          [messagesForA.prepare('S3'), messagesForB.commit('S3')],
          [messagesForA.prepare('S3'), messagesForA.prepare('S3')],
        ),
      )
      .step('S4', accuse([messagesForA.prepare('S3'), messagesForA.prepare('S3')]))
      .step(
        'S1',
        accuse(
          [messagesForA.prepare('S3'), messagesForB.prepare('S4')],
          [messagesForA.prepare('S4'), messagesForB.prepare('S4')],
        ),
      );
    expect(observe(trace).accusations.map(({ node, culprit, flaw }) => `${node} ${culprit} ${flaw}`)).toEqual([
      'S2 S3 place',
      'S2 S3 kind',
      'S2 S3 digest',
      'S1 S3 signer',
      'S1 S4 none in its fields',
    ]);
  });

  test('ignores traces of other protocols', () => {
    const paxos = paxosTraceBuilder().events;
    expect(observePbft([['t', paxos]])).toEqual({
      certificates: [],
      secondPrepares: [],
      executions: [],
      results: [],
      accusations: [],
    });
  });
});
