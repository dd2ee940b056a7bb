import { ask } from '#harness/suite';
import type { NodeId } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver.ts';
import { cas, largeValue } from './scenario.ts';

/**
 * Requests whose results depend on the state machine. A write would repair a server that has restored a wrong value,
 * so most of them compare z with its last acknowledged value, and leave it unchanged.
 */
export class CheckedLoad {
  readonly #driver: Driver;
  readonly #valueOf: (n: number) => number | string;
  #count = 0;

  constructor(driver: Driver, values: 'small' | 'large') {
    this.#driver = driver;
    this.#valueOf = values === 'large' ? largeValue : (n) => n;
  }

  /** Requires that the group acknowledges a new value of z. Returns its leader. */
  requireCommit(group: readonly NodeId[]): Steps<NodeId> {
    return this.#driver.requireCommit(group, this.#valueOf(++this.#count));
  }

  *submit(server: NodeId, count = 1): Steps {
    const value = this.#valueOf(this.#count);
    for (let i = 0; i < count; i++) yield ask(server, this.#driver.newRequest(cas(value, value, 'z')));
  }
}
