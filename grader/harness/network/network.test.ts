import { describe, expect, test } from 'vitest';
import { randomFor, type Random } from '../kernel/random.ts';
import { calmNetwork, Network, type Envelope, type DeliveryDecision, type NetworkOptions } from './network.ts';

const createEnvelope = (from: string, to: string): Envelope => ({ from, to });

function networkOf(options: Partial<NetworkOptions> = {}, seed = 1): Network<Envelope> {
  return new Network({ ...calmNetwork, ...options }, randomFor(seed, 'network'));
}

function fates(network: Network<Envelope>, count: number, envelope = createEnvelope('S1', 'S2')): DeliveryDecision[] {
  return Array.from({ length: count }, () => network.decideDelivery(envelope));
}

const delays = (fate: DeliveryDecision): readonly number[] => (fate.kind === 'delays' ? fate.delaysMs : []);

describe('decideDelivery', () => {
  test('delivers each message once, within the delay bounds, on a fault-free network', () => {
    const all = fates(networkOf({ delayMsMin: 3, delayMsMax: 5 }), 300).map(delays);
    expect(all.every((list) => list.length === 1)).toBe(true);
    expect([...new Set(all.flat())].sort()).toEqual([3, 4, 5]);
  });

  test('drops and duplicates at about the configured rates', () => {
    const copies = fates(networkOf({ loss: 0.2, duplication: 0.1 }), 4000).map((fate) => delays(fate).length);
    const share = (n: number): number => copies.filter((count) => count === n).length / copies.length;
    expect(share(0)).toBeCloseTo(0.2, 1);
    expect(share(2)).toBeCloseTo(0.08, 1);
    expect(share(1) + share(0) + share(2)).toBe(1);
  });

  test('delays late messages by at most lateMsMax extra', () => {
    const all = fates(networkOf({ late: 0.5, lateMsMax: 100, delayMsMin: 1, delayMsMax: 10 }), 1000).flatMap(delays);
    expect(Math.max(...all)).toBeGreaterThan(60);
    expect(Math.max(...all)).toBeLessThanOrEqual(110);
    expect(Math.min(...all)).toBeGreaterThanOrEqual(1);
  });

  test('consumes the same amount of randomness for every message', () => {
    // The next random number must not depend on what happened to the message.
    const nextRandomAfter = (options: Partial<NetworkOptions>, act: (network: Network<Envelope>) => void): number => {
      const random: Random = randomFor(1, 'network');
      const network = new Network({ ...calmNetwork, ...options }, random);
      act(network);
      network.decideDelivery(createEnvelope('S1', 'S2'));
      return random.next();
    };
    const baseline = nextRandomAfter({}, () => undefined);
    expect(nextRandomAfter({ loss: 1 }, () => undefined)).toBe(baseline);
    expect(nextRandomAfter({ duplication: 1 }, () => undefined)).toBe(baseline);
    expect(nextRandomAfter({ late: 1 }, () => undefined)).toBe(baseline);
    expect(
      nextRandomAfter({}, (network) => {
        network.cutOnly([['S1', 'S2']]);
      }),
    ).toBe(baseline);
    expect(
      nextRandomAfter({}, (network) => {
        network.hold('S1', 'S2');
      }),
    ).toBe(baseline);
    expect(nextRandomAfter({ delayMsMin: 7, delayMsMax: 7 }, () => undefined)).toBe(baseline);
  });
});

describe('cuts', () => {
  test('are one-way', () => {
    const network = networkOf();
    network.cutOnly([['S1', 'S2']]);
    expect(network.decideDelivery(createEnvelope('S1', 'S2')).kind).toBe('cut');
    expect(network.decideDelivery(createEnvelope('S2', 'S1')).kind).toBe('delays');
    expect([network.isCut('S1', 'S2'), network.isCut('S2', 'S1')]).toEqual([true, false]);
  });

  test('replace the previous cuts', () => {
    const network = networkOf();
    network.cutOnly([['S1', 'S2']]);
    network.cutOnly([['S2', 'S1']]);
    expect([network.isCut('S1', 'S2'), network.isCut('S2', 'S1')]).toEqual([false, true]);
    network.cutOnly([]);
    expect(network.isCut('S2', 'S1')).toBe(false);
  });

  test('drop messages even on a held link', () => {
    const network = networkOf();
    network.hold('S1', 'S2');
    network.cutOnly([['S1', 'S2']]);
    expect(network.decideDelivery(createEnvelope('S1', 'S2')).kind).toBe('cut');
    expect(network.release()).toEqual([]);
  });
});

describe('holding', () => {
  test('affects only the held link', () => {
    const network = networkOf();
    network.hold('S1', 'S2');
    expect(network.decideDelivery(createEnvelope('S1', 'S2')).kind).toBe('held');
    expect(network.decideDelivery(createEnvelope('S2', 'S1')).kind).toBe('delays');
    expect(network.decideDelivery(createEnvelope('S1', 'S3')).kind).toBe('delays');
  });

  test('release returns the held messages once, in send order, and stops holding', () => {
    const network = networkOf();
    network.hold('S1', 'S2');
    network.hold('S1', 'S3');
    const envelopes = [createEnvelope('S1', 'S2'), createEnvelope('S1', 'S3'), createEnvelope('S1', 'S2')];
    for (const each of envelopes) network.decideDelivery(each);
    expect(network.release()).toEqual(envelopes);
    expect(network.release()).toEqual([]);
    expect(network.decideDelivery(createEnvelope('S1', 'S2')).kind).toBe('delays');
  });

  test.each([0, 1])('of duplicates leaves the original to the network, with loss %i', (loss) => {
    const network = networkOf({ loss });
    const envelope = createEnvelope('S1', 'S2');
    network.hold('S1', 'S2', true);
    expect(network.decideDelivery(envelope)).toEqual(networkOf({ loss }).decideDelivery(envelope));
    expect(network.release()).toEqual([envelope]);
  });

  test('of duplicates keeps a message that a cut link drops', () => {
    const network = networkOf({});
    const envelope = createEnvelope('S1', 'S2');
    network.hold('S1', 'S2', true);
    network.cutOnly([['S1', 'S2']]);
    expect([network.decideDelivery(envelope), network.release()]).toEqual([{ kind: 'cut' }, [envelope]]);
  });

  test('ends only for the sender that a release names', () => {
    const network = networkOf({});
    const [first, second] = [createEnvelope('S1', 'S2'), createEnvelope('S11', 'S2')];
    for (const envelope of [first, second]) {
      network.hold(envelope.from, envelope.to);
      network.decideDelivery(envelope);
    }
    expect(network.release('S1')).toEqual([first]);
    expect([first, second].map((envelope) => network.decideDelivery(envelope).kind)).toEqual(['delays', 'held']);
    expect(network.release()).toEqual([second, second]);
  });

  test('held messages are not subject to loss', () => {
    const network = networkOf({ loss: 1 });
    network.hold('S1', 'S2');
    network.decideDelivery(createEnvelope('S1', 'S2'));
    expect(network.release()).toHaveLength(1);
  });
});
