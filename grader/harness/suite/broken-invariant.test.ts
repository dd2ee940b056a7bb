import { afterEach, describe, expect, test, vi } from 'vitest';
import { bindTo } from '../../testing/harness/fake-binding.ts';
import { referenceParts } from '../../testing/harness/reference-parts.ts';
import { Cluster } from '../cluster/cluster.ts';
import { defined } from '../kernel/invariant.ts';
import { knownCheckers } from '../protocol/registry.ts';

afterEach(() => vi.restoreAllMocks());

function grade(method: 'simulate' | 'explore') {
  const { runTest, simulate, explore } = bindTo(() => ({ ...referenceParts.commitment }), import.meta.filename);
  const cluster = { name: 'three servers', servers: 3 };
  const checkers = ['MAJORITY'];
  return runTest(() =>
    method === 'simulate'
      ? simulate({ scenario: { ...cluster, script: [{ do: 'wait', ms: 1000 }] }, checkers, seeds: 1 })
      : explore({ ...cluster, checkers, network: 'immediate', may: [], statesMax: 100 }),
  );
}

describe.each(['simulate', 'explore'] as const)('%s', (method) => {
  test('reports an invariant that breaks inside a checker as a fault of the grader', async () => {
    // It breaks only once, so that a rerun with the reference can't excuse the submission.
    vi.spyOn(defined(knownCheckers()['MAJORITY'], 'a checker'), 'step').mockImplementationOnce(() =>
      defined<unknown>(undefined, 'a log'),
    );
    const { verdict, failure } = await grade(method);
    expect(verdict).toBe('grader-error');
    expect(failure?.summary).toMatch(/^The grader itself failed.*Expected a log/);
  });
});

test('a simulator that completes a write twice is reported as a fault of the grader', async () => {
  vi.spyOn(Cluster.prototype, 'plan').mockImplementation(function (this: Cluster, afterMs, pending) {
    for (let copy = 0; copy < 2; copy++) this.at(this.time + afterMs, () => this.fleet.handle(pending));
  });
  const { verdict, failure } = await grade('simulate');
  expect(verdict).toBe('grader-error');
  expect(failure?.summary).toContain('the write in progress');
});
