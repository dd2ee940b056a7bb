import { describe, expect, test } from 'vitest';
import { attack } from '../../../solutions/task-16-byzantine-faults/byzantine-faults.ts';
import { validateAttack } from './lone-attack-shape.ts';

const faulty = { S3: { do: 'double-vote' } };
const raft = (step: unknown): unknown => ({ faulty, script: [{ do: 'wait', ms: 1 }, step] });
const message = { type: 'RequestVote' };

describe('validateAttack', () => {
  test.each(['ES', 'LC', 'AGREE'] as const)('accepts the reference attack on %s', (goal) => {
    expect(validateAttack(attack(goal), goal)).toBeUndefined();
  });

  test.each([
    { do: 'hold', from: 'S1', to: 'S2' },
    { do: 'release', order: 'newest-first' },
    { do: 'heal' },
    { do: 'timeout', node: 'S1', timer: 'heartbeat' },
    { do: 'inject', from: 'S3', to: 'S1', message },
  ])('accepts the step %j', (step) => {
    expect(validateAttack(raft(step), 'ES')).toBeUndefined();
  });

  test.each<readonly [string, unknown, RegExp]>([
    [
      'two liars',
      { faulty: { ...faulty, S1: { do: 'silent' } }, script: [] },
      /^S3 and S1 are listed as faulty, but at most 1 of 3 servers may be faulty$/,
    ],
    [
      'a faulty client',
      { faulty: { C1: { do: 'silent' } }, script: [] },
      /^C1 is listed as faulty, but only one of the servers S1, S2, S3 may be faulty/,
    ],
    [
      "a correct server's voice",
      raft({ do: 'inject', from: 'S1', to: 'S2', message }),
      /^step 2 of its script, .* impersonates the correct node S1$/,
    ],
    ['a crash', raft({ do: 'crash', node: 'S1' }), /makes a correct server fail, but only one/],
  ])('rejects an attack with %s', (_what, input, pattern) => {
    const refused = validateAttack(input, 'ES');
    expect(refused?.kind).toBe('too-strong');
    expect(refused?.message).toMatch(pattern);
  });

  test.each<readonly [unknown, RegExp]>([
    [undefined, /^it returned undefined; expected an object with/],
    [{ faulty, script: 'none' }, /expected an object with `faulty` and `script`$/],
    [{ faulty: { S1: { do: 'dance' } }, script: [] }, /^\{"do":"dance"\} is not a valid behaviour for S1$/],
    [{ faulty: { S1: { do: 'equivocate' } }, script: [] }, /is not a valid behaviour for S1$/],
    [{ faulty, script: Array.from({ length: 61 }, () => ({ do: 'heal' })) }, /has 61 steps; the limit is 60$/],
    [raft(null), /is not an object$/],
    [raft({ do: 'explode' }), /has an unsupported `do`$/],
    [raft({ do: 'wait', ms: 1e9 }), /needs a duration from 0 to 5000 ms$/],
    [raft({ do: 'wait', ms: 0.5 }), /needs a duration/],
    [raft({ do: 'connect', groups: ['S1'] }), /needs `groups`, a list of lists of servers \(/],
    [raft({ do: 'cut', links: [['S1']] }), /needs `links`, a list of pairs of nodes$/],
    [raft({ do: 'hold', from: 'S1' }), /needs nodes in `from` and `to`$/],
    [raft({ do: 'release' }), /needs the `order` “oldest-first” or “newest-first”$/],
    [raft({ do: 'timeout', node: 'C1', timer: 'election' }), /expected election or heartbeat at S1, S2, S3$/],
    [raft({ do: 'ask', node: 'S1', message: { propose: 1 } }), /`\{ command \}` to one of S1, S2, S3$/],
    [
      raft({ do: 'inject', from: 'S3', to: 'S1', message: { no: 'type' } }),
      /needs nodes in `from` and `to`, and a `message` with a type$/,
    ],
  ])('rejects the malformed attack %j', (input, pattern) => {
    const refused = validateAttack(input, 'LC');
    expect(refused?.kind).toBe('no-attack');
    expect(refused?.message).toMatch(pattern);
  });
});
