import { expect, test } from 'vitest';
import { freshReplica, type ReplicaState } from './state.ts';
import { multiPaxosView } from './view.ts';

const command = { op: 'put', key: 'x', value: 1 } as const;
const vote = { n: { round: 1, server: 'S1' }, v: command } as unknown as ReplicaState['accepted'][number];
const server = (id: string, state: Partial<ReplicaState>, disk: Pick<ReplicaState, 'accepted'> = { accepted: {} }) => ({
  id,
  state: { ...freshReplica({}), ...state },
  disk,
});

test('reports which servers have accepted, persisted, learned and applied a request', () => {
  const servers = [
    server('S1', { accepted: { 4: vote }, chosen: { 4: command }, lastApplied: 3 }, { accepted: { 4: vote } }),
    server('S2', { accepted: { 4: vote } }),
    server('S3', {}),
  ];
  expect(multiPaxosView.whereIs?.({ command }, servers, [])).toBe(
    'the command is in slot 4; accepted by S1, S2; on the disk of S1; learned as chosen by S1; applied by no server',
  );
  expect(multiPaxosView.whereIs?.({ command }, [server('S3', {})], [])).toBe(
    'no acceptor has accepted the command in any slot',
  );
});
