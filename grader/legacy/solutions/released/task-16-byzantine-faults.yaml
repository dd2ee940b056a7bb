solutions/task-16-byzantine-faults/accepted/automaton.ts:
  - release: 0.1.0+de4fee02
    textDigest: 61512f8ef19a68f870c5f41e181471b4957ba4b5
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Addressed,
        Adversaries,
        Behaviour,
        Classified,
        FaultClass,
        Goal,
        Heard,
        LoneAttack,
        LoneAttackStep,
        Message,
        NodeId,
        Observation,
        System,
        Transport,
        View,
      } from '#harness';

      /** Another correct design: an automaton that goes through the observations once, and knows a class for lateness. */

      interface State {
        /** What it has signed, and where in the list. */
        readonly words: ReadonlyMap<string, readonly [value: string, at: number]>;
        /** Missed in this life, and nothing has come after it yet. */
        readonly gap: number | null;
        readonly is: FaultClass;
        readonly witness: readonly number[];
      }

      const order: readonly FaultClass[] = ['none', 'crash', 'omission', 'timing', 'byzantine'];

      export function classifyFault(observations: readonly Observation[]): Classified {
        const start: State = { words: new Map(), gap: null, is: 'none', witness: [] };
        const { is, witness } = observations.reduce(next, start);
        return { class: is, witness };
      }

      function next(state: State, seen: Observation, at: number): State {
        switch (seen.kind) {
          case 'missed':
            return raised({ ...state, gap: state.gap ?? at }, 'crash', [at]);
          case 'restarted':
            return raised({ ...state, gap: null }, 'crash', [at]);
          case 'sent':
            return acted(state, at);
          case 'late':
            return raised(acted(state, at), 'timing', [at]);
          case 'signed': {
            const [value, since] = state.words.get(seen.place) ?? [seen.value, at];
            const words = new Map(state.words).set(seen.place, [value, since]);
            const after = acted({ ...state, words }, at);
            return value === seen.value ? after : raised(after, 'byzantine', [since, at]);
          }
          default:
            return state;
        }
      }

      function acted(state: State, at: number): State {
        return state.gap === null ? state : raised(state, 'omission', [state.gap, at]);
      }

      function raised(state: State, is: FaultClass, witness: readonly number[]): State {
        return order.indexOf(is) > order.indexOf(state.is) ? { ...state, is, witness } : state;
      }

      type Kind = Behaviour['do'];

      /** To whom a behaviour that treats some nodes otherwise says what it says. */
      const isNamed = (behaviour: Behaviour, to: NodeId): boolean => 'to' in behaviour && behaviour.to.includes(to);

      const sending: Partial<Record<Kind, (behaviour: Behaviour, out: Addressed, view: View) => readonly Message[]>> = {
        'silent': () => [],
        'selective': (behaviour, { to, message }) => (isNamed(behaviour, to) ? [message] : []),
        'equivocate': (behaviour, { to, message }, { lies }) => [
          (isNamed(behaviour, to) ? lies.contradict(message) : undefined) ?? message,
        ],
        'bit-flip': (_behaviour, { message }, { lies, count }) => [lies.flip(message, count)],
        'replay': (_behaviour, { message }) => [message, message, message],
      };

      export const byzantine = {
        sends: (behaviour: Behaviour, out: Addressed, view: View): readonly Message[] =>
          sending[behaviour.do]?.(behaviour, out, view) ?? [out.message],

        replies(
          behaviour: Behaviour,
          { to, reply }: { readonly to: NodeId; readonly reply: unknown },
          { lies, count }: View,
        ): readonly unknown[] {
          if (behaviour.do === 'silent' || (behaviour.do === 'selective' && !isNamed(behaviour, to))) return [];
          if (behaviour.do === 'bit-flip' && reply instanceof Object) return [lies.flip(reply, count)];
          return [reply];
        },

        hears(
          { do: kind }: Behaviour,
          { from, message }: { readonly from: NodeId; readonly message: Message },
          { peers, lies }: View,
        ): Heard {
          const says: Addressed[] = [];
          if (kind === 'replay') for (const to of peers) if (to !== from) says.push({ to, message });
          if (kind === 'double-vote')
            for (const vote of lies.votesFor(message)) for (const to of peers) says.push({ to, message: vote });
          if (kind === 'forge-ack') {
            for (const word of lies.acknowledge(message))
              for (const to of word.to === undefined ? peers : [word.to]) says.push({ to, message: word.message });
          }
          return kind === 'double-vote' || kind === 'forge-ack' ? { says, grants: lies.grant(message, kind) } : { says };
        },
      };

      /** S1 is the liar; nothing is cut, but kept back. */
      export function attack(goal: Goal): LoneAttack {
        const wait: LoneAttackStep = { do: 'wait', ms: 150 };
        const hold = (from: NodeId, to: NodeId): LoneAttackStep => ({ do: 'hold', from, to });
        const fire = (node: NodeId, timer: string): LoneAttackStep => ({ do: 'timeout', node, timer });
        const apart = (a: NodeId, b: NodeId): readonly LoneAttackStep[] => [hold(a, b), hold(b, a)];
        if (goal === 'ES')
          return {
            faulty: { S1: { do: 'double-vote' } },
            script: [...apart('S2', 'S3'), fire('S2', 'election'), wait, fire('S3', 'election'), wait],
          };
        if (goal === 'LC') {
          // A vote for whoever lacks the entry.
          return {
            faulty: { S1: { do: 'double-vote' } },
            script: [
              fire('S3', 'election'),
              wait,
              ...apart('S2', 'S3'),
              { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'k', value: 7 } } },
              wait,
              fire('S2', 'election'),
              wait,
            ],
          };
        }
        return {
          faulty: { S1: { do: 'forge-ack' } },
          script: [
            ...['C1', 'S3', 'C2', 'S2'].flatMap((_, i, all) => (i % 2 === 0 ? apart(all[i] ?? '', all[i + 1] ?? '') : [])),
            { do: 'ask', node: 'C1', message: { propose: 1 } },
            wait,
            { do: 'ask', node: 'C2', message: { propose: 2 } },
            wait,
            fire('C2', 'retry'),
            wait,
          ],
        };
      }

      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        let omitting = 0;
        let lying = 0;
        for (const { do: kind } of Object.values(faulty)) {
          if (kind === 'delay') continue;
          if (kind === 'silent' || kind === 'selective' || (checksum && kind === 'bit-flip')) omitting++;
          else lying++;
        }
        const [bears, factor] = protocol === 'raft' || protocol === 'paxos' ? [0, 2] : [Infinity, 3];
        return lying <= bears && factor * (omitting + lying) < n;
      }

      /** A sum over the text's characters, each weighed by its place: no single one can change unseen. */
      function sumOf(text: string): number {
        let sum = 1;
        for (let i = 0; i < text.length; i++) sum = (sum * 31 + text.charCodeAt(i)) % 1_000_003;
        return sum;
      }

      /** Messages travel as texts. */
      export function withChecksum(transport: Transport): Transport {
        return {
          send: (to, message) => {
            const text = JSON.stringify(message);
            transport.send(to, { type: 'text', text, sum: sumOf(text) } as Message);
          },
          onReceive: (hear) => {
            transport.onReceive((from, { text, sum }: Message & { readonly text?: unknown; readonly sum?: unknown }) => {
              if (typeof text === 'string' && sumOf(text) === sum) hear(from, JSON.parse(text) as Message);
            });
          },
        };
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Addressed, Adversaries, Behaviour, Classified, FaultClass, Goal, Heard, LoneAttack, LoneAttackStep, Message, NodeId, Observation, System, Transport, View } from '#harness';

      /** Another correct design: an automaton that goes through the observations once, and knows a class for lateness. */

      interface State {
        /** What it has signed, and where in the list. */
        readonly words: ReadonlyMap<string, readonly [value: string, at: number]>;
        /** Missed in this life, and nothing has come after it yet. */
        readonly gap: number | null;
        readonly is: FaultClass;
        readonly witness: readonly number[];
      }

      const order: readonly FaultClass[] = ['none', 'crash', 'omission', 'timing', 'byzantine'];

      export function classifyFault(observations: readonly Observation[]): Classified {
        const start: State = { words: new Map(), gap: null, is: 'none', witness: [] };
        const { is, witness } = observations.reduce(next, start);
        return { class: is, witness };
      }

      function next(state: State, seen: Observation, at: number): State {
        switch (seen.kind) {
          case 'missed':
            return raised({ ...state, gap: state.gap ?? at }, 'crash', [at]);
          case 'restarted':
            return raised({ ...state, gap: null }, 'crash', [at]);
          case 'sent':
            return acted(state, at);
          case 'late':
            return raised(acted(state, at), 'timing', [at]);
          case 'signed': {
            const [value, since] = state.words.get(seen.place) ?? [seen.value, at];
            const words = new Map(state.words).set(seen.place, [value, since]);
            const after = acted({ ...state, words }, at);
            return value === seen.value ? after : raised(after, 'byzantine', [since, at]);
          }
          default:
            return state;
        }
      }

      function acted(state: State, at: number): State {
        return state.gap === null ? state : raised(state, 'omission', [state.gap, at]);
      }

      function raised(state: State, is: FaultClass, witness: readonly number[]): State {
        return order.indexOf(is) > order.indexOf(state.is) ? { ...state, is, witness } : state;
      }

      type Kind = Behaviour['do'];

      /** To whom a behaviour that treats some nodes otherwise says what it says. */
      const isNamed = (behaviour: Behaviour, to: NodeId): boolean => 'to' in behaviour && behaviour.to.includes(to);

      const sending: Partial<Record<Kind, (behaviour: Behaviour, out: Addressed, view: View) => readonly Message[]>> = {
        'silent': () => [],
        'selective': (behaviour, { to, message }) => (isNamed(behaviour, to) ? [message] : []),
        'equivocate': (behaviour, { to, message }, { lies }) => [(isNamed(behaviour, to) ? lies.contradict(message) : undefined) ?? message],
        'bit-flip': (_behaviour, { message }, { lies, count }) => [lies.flip(message, count)],
        'replay': (_behaviour, { message }) => [message, message, message],
      };

      export const byzantine = {
        sends: (behaviour: Behaviour, out: Addressed, view: View): readonly Message[] => sending[behaviour.do]?.(behaviour, out, view) ?? [out.message],

        replies(behaviour: Behaviour, { to, reply }: { readonly to: NodeId; readonly reply: unknown }, { lies, count }: View): readonly unknown[] {
          if (behaviour.do === 'silent' || (behaviour.do === 'selective' && !isNamed(behaviour, to))) return [];
          if (behaviour.do === 'bit-flip' && reply instanceof Object) return [lies.flip(reply, count)];
          return [reply];
        },

        hears({ do: kind }: Behaviour, { from, message }: { readonly from: NodeId; readonly message: Message }, { peers, lies }: View): Heard {
          const says: Addressed[] = [];
          if (kind === 'replay') for (const to of peers) if (to !== from) says.push({ to, message });
          if (kind === 'double-vote') for (const vote of lies.votesFor(message)) for (const to of peers) says.push({ to, message: vote });
          if (kind === 'forge-ack') {
            for (const word of lies.acknowledge(message)) for (const to of word.to === undefined ? peers : [word.to]) says.push({ to, message: word.message });
          }
          return kind === 'double-vote' || kind === 'forge-ack' ? { says, grants: lies.grant(message, kind) } : { says };
        },
      };

      /** S1 is the liar; nothing is cut, but kept back. */
      export function attack(goal: Goal): LoneAttack {
        const wait: LoneAttackStep = { do: 'wait', ms: 150 };
        const hold = (from: NodeId, to: NodeId): LoneAttackStep => ({ do: 'hold', from, to });
        const fire = (node: NodeId, timer: string): LoneAttackStep => ({ do: 'timeout', node, timer });
        const apart = (a: NodeId, b: NodeId): readonly LoneAttackStep[] => [hold(a, b), hold(b, a)];
        if (goal === 'ES') return { faulty: { S1: { do: 'double-vote' } }, script: [...apart('S2', 'S3'), fire('S2', 'election'), wait, fire('S3', 'election'), wait] };
        if (goal === 'LC') {
          // A vote for whoever lacks the entry.
          return {
            faulty: { S1: { do: 'double-vote' } },
            script: [
              fire('S3', 'election'),
              wait,
              ...apart('S2', 'S3'),
              { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'k', value: 7 } } },
              wait,
              fire('S2', 'election'),
              wait,
            ],
          };
        }
        return {
          faulty: { S1: { do: 'forge-ack' } },
          script: [
            ...['C1', 'S3', 'C2', 'S2'].flatMap((_, i, all) => (i % 2 === 0 ? apart(all[i] ?? '', all[i + 1] ?? '') : [])),
            { do: 'ask', node: 'C1', message: { propose: 1 } },
            wait,
            { do: 'ask', node: 'C2', message: { propose: 2 } },
            wait,
            fire('C2', 'retry'),
            wait,
          ],
        };
      }

      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        let omitting = 0;
        let lying = 0;
        for (const { do: kind } of Object.values(faulty)) {
          if (kind === 'delay') continue;
          if (kind === 'silent' || kind === 'selective' || (checksum && kind === 'bit-flip')) omitting++;
          else lying++;
        }
        const [bears, factor] = protocol === 'raft' || protocol === 'paxos' ? [0, 2] : [Infinity, 3];
        return lying <= bears && factor * (omitting + lying) < n;
      }

      /** A sum over the text's characters, each weighed by its place: no single one can change unseen. */
      function sumOf(text: string): number {
        let sum = 1;
        for (let i = 0; i < text.length; i++) sum = (sum * 31 + text.charCodeAt(i)) % 1_000_003;
        return sum;
      }

      /** Messages travel as texts. */
      export function withChecksum(transport: Transport): Transport {
        return {
          send: (to, message) => {
            const text = JSON.stringify(message);
            transport.send(to, { type: 'text', text, sum: sumOf(text) } as Message);
          },
          onReceive: (hear) => {
            transport.onReceive((from, { text, sum }: Message & { readonly text?: unknown; readonly sum?: unknown }) => {
              if (typeof text === 'string' && sumOf(text) === sum) hear(from, JSON.parse(text) as Message);
            });
          },
        };
      }
solutions/task-16-byzantine-faults/accepted/rules.ts:
  - release: 0.1.0+de4fee02
    textDigest: 701ddaa2da6581c8eb0310df7fca07e13458a848
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Addressed,
        Adversaries,
        Behaviour,
        Classified,
        FaultClass,
        Goal,
        Heard,
        LoneAttack,
        LoneAttackStep,
        Message,
        NodeId,
        Observation,
        System,
        Transport,
        View,
      } from '#harness';

      /** Another correct design: a rule for each class, the strongest first, whose witnesses hold all that there is; and a puppet attacks Paxos. */

      type Rule = readonly [FaultClass, (seen: readonly Observation[]) => readonly number[]];

      const rules: readonly Rule[] = [
        [
          'byzantine',
          (seen) =>
            placesOf(
              seen,
              (one) =>
                one.kind === 'signed' &&
                seen.some((other) => other.kind === 'signed' && other.place === one.place && other.value !== one.value),
            ),
        ],
        [
          'omission',
          (seen) => {
            const lives = livesOf(seen);
            const life = lives.find((places) => {
              const gap = places.findIndex((at) => seen[at]?.kind === 'missed');
              return gap >= 0 && places.slice(gap).some((at) => isAct(seen[at]));
            });
            return (life ?? []).filter((at) => seen[at]?.kind === 'missed' || isAct(seen[at]));
          },
        ],
        ['crash', (seen) => placesOf(seen, ({ kind }) => kind === 'missed' || kind === 'restarted')],
      ];

      export function classifyFault(observations: readonly Observation[]): Classified {
        for (const [name, evidence] of rules) {
          const witness = evidence(observations);
          if (witness.length > 0) return { class: name, witness };
        }
        return { class: 'none', witness: [] };
      }

      function isAct(one: Observation | undefined): boolean {
        return one?.kind === 'sent' || one?.kind === 'signed' || one?.kind === 'late';
      }

      function placesOf(seen: readonly Observation[], is: (one: Observation) => boolean): readonly number[] {
        return [...seen.keys()].filter((at) => is(seen[at] as Observation));
      }

      /** The places of each life, which ends where the next one starts. */
      function livesOf(seen: readonly Observation[]): readonly (readonly number[])[] {
        const lives: number[][] = [[]];
        seen.forEach((one, at) => (one.kind === 'restarted' ? lives.push([]) : lives.at(-1)?.push(at)));
        return lives;
      }

      export const byzantine = {
        sends(behaviour: Behaviour, { to, message }: Addressed, { lies, count }: View): readonly Message[] {
          if (behaviour.do === 'silent') return [];
          if (behaviour.do === 'selective') return behaviour.to.filter((one) => one === to).map(() => message);
          if (behaviour.do === 'replay') return [message, message];
          if (behaviour.do === 'bit-flip') return [lies.flip(message, 7 * count + 1)];
          const other = behaviour.do === 'equivocate' && behaviour.to.includes(to) ? lies.contradict(message) : undefined;
          return [other ?? message];
        },

        replies(
          behaviour: Behaviour,
          { to, reply }: { readonly to: NodeId; readonly reply: unknown },
          { lies, count }: View,
        ): readonly unknown[] {
          if (behaviour.do === 'silent') return [];
          if (behaviour.do === 'selective') return behaviour.to.filter((one) => one === to).map(() => reply);
          if (behaviour.do === 'bit-flip') return [lies.flip(reply as object, 7 * count + 1)];
          return [reply];
        },

        hears(
          behaviour: Behaviour,
          { from, message }: { readonly from: NodeId; readonly message: Message },
          { peers, lies }: View,
        ): Heard {
          const toAll = (word: Message, but?: NodeId): readonly Addressed[] =>
            peers.filter((to) => to !== but).map((to) => ({ to, message: word }));
          if (behaviour.do === 'replay') return { says: toAll(message, from) };
          if (behaviour.do === 'double-vote')
            return {
              says: lies.votesFor(message).flatMap((vote) => toAll(vote)),
              grants: lies.grant(message, 'double-vote'),
            };
          if (behaviour.do !== 'forge-ack') return { says: [] };
          const said = lies
            .acknowledge(message)
            .flatMap((word) => (word.to === undefined ? toAll(word.message) : [{ to: word.to, message: word.message }]));
          return { says: said, grants: lies.grant(message, 'forge-ack') };
        },
      };

      const pause = (ms = 120): LoneAttackStep => ({ do: 'wait', ms });

      const attacks: Readonly<Record<Goal, LoneAttack>> = {
        ES: {
          faulty: { S2: { do: 'double-vote' } },
          script: [
            {
              do: 'cut',
              links: [
                ['S1', 'S3'],
                ['S3', 'S1'],
              ],
            },
            { do: 'timeout', node: 'S3', timer: 'election' },
            { do: 'timeout', node: 'S1', timer: 'election' },
            pause(),
          ],
        },
        LC: {
          faulty: { S2: { do: 'forge-ack' } },
          script: [
            { do: 'connect', groups: [['S3', 'S2'], ['S1']] },
            { do: 'timeout', node: 'S3', timer: 'election' },
            pause(),
            { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'a', value: 1 } } },
            { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'b', value: 2 } } },
            pause(400),
            { do: 'connect', groups: [['S1', 'S2'], ['S3']] },
            { do: 'timeout', node: 'S1', timer: 'election' },
            pause(),
            { do: 'timeout', node: 'S1', timer: 'election' },
            pause(),
            { do: 'heal' },
            pause(),
          ],
        },
        // No acceptor may propose: this one does, after C1 has learned its value.
        AGREE: {
          faulty: { S3: { do: 'puppet' } },
          script: [
            { do: 'ask', node: 'C1', message: { propose: 'north' } },
            pause(),
            ...['S1', 'S2'].map((to): LoneAttackStep => ({
              do: 'inject',
              from: 'S3',
              to,
              message: { type: 'accept', n: { round: 1_000_000, id: 'S3' }, v: 'south' } as Message,
            })),
            pause(),
            { do: 'ask', node: 'C2', message: { propose: 'west' } },
            pause(),
            { do: 'timeout', node: 'C2', timer: 'retry' },
            pause(),
            { do: 'timeout', node: 'C2', timer: 'retry' },
            pause(),
          ],
        },
      };

      export function attack(goal: Goal): LoneAttack {
        return attacks[goal];
      }

      const isLie: Readonly<Record<Behaviour['do'], (system: System) => boolean>> = {
        'silent': () => false,
        'selective': () => false,
        'delay': () => false,
        'bit-flip': ({ checksum }) => !checksum,
        'equivocate': () => true,
        'forge-ack': () => true,
        'double-vote': () => true,
        'impersonate': () => true,
        'replay': () => true,
        'puppet': () => true,
      };

      export function withstands(system: System, faulty: Adversaries): boolean {
        const all = Object.values(faulty).filter((behaviour) => behaviour.do !== 'delay');
        const isForLies = system.protocol === 'pbft' || system.protocol === 'tendermint';
        const f = Math.floor((system.n - 1) / (isForLies ? 3 : 2));
        return all.length <= f && (isForLies || !all.some((behaviour) => isLie[behaviour.do](system)));
      }

      /** Everything is sent twice in one message, and both must be the same. */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return {
          send(to, message) {
            transport.send(to, { type: 'twice', one: message, other: message } as Message);
          },
          onReceive(hear) {
            transport.onReceive((from, frame) => {
              if (!('one' in frame) || !('other' in frame)) return;
              if (digest(frame.one) === digest(frame.other)) hear(from, frame.one as Message);
            });
          },
        };
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Addressed, Adversaries, Behaviour, Classified, FaultClass, Goal, Heard, LoneAttack, LoneAttackStep, Message, NodeId, Observation, System, Transport, View } from '#harness';

      /** Another correct design: a rule for each class, the strongest first, whose witnesses hold all that there is; and a puppet attacks Paxos. */

      type Rule = readonly [FaultClass, (seen: readonly Observation[]) => readonly number[]];

      const rules: readonly Rule[] = [
        ['byzantine', (seen) => placesOf(seen, (one) => one.kind === 'signed' && seen.some((other) => other.kind === 'signed' && other.place === one.place && other.value !== one.value))],
        [
          'omission',
          (seen) => {
            const lives = livesOf(seen);
            const life = lives.find((places) => {
              const gap = places.findIndex((at) => seen[at]?.kind === 'missed');
              return gap >= 0 && places.slice(gap).some((at) => isAct(seen[at]));
            });
            return (life ?? []).filter((at) => seen[at]?.kind === 'missed' || isAct(seen[at]));
          },
        ],
        ['crash', (seen) => placesOf(seen, ({ kind }) => kind === 'missed' || kind === 'restarted')],
      ];

      export function classifyFault(observations: readonly Observation[]): Classified {
        for (const [name, evidence] of rules) {
          const witness = evidence(observations);
          if (witness.length > 0) return { class: name, witness };
        }
        return { class: 'none', witness: [] };
      }

      function isAct(one: Observation | undefined): boolean {
        return one?.kind === 'sent' || one?.kind === 'signed' || one?.kind === 'late';
      }

      function placesOf(seen: readonly Observation[], is: (one: Observation) => boolean): readonly number[] {
        return [...seen.keys()].filter((at) => is(seen[at] as Observation));
      }

      /** The places of each life, which ends where the next one starts. */
      function livesOf(seen: readonly Observation[]): readonly (readonly number[])[] {
        const lives: number[][] = [[]];
        seen.forEach((one, at) => (one.kind === 'restarted' ? lives.push([]) : lives.at(-1)?.push(at)));
        return lives;
      }

      export const byzantine = {
        sends(behaviour: Behaviour, { to, message }: Addressed, { lies, count }: View): readonly Message[] {
          if (behaviour.do === 'silent') return [];
          if (behaviour.do === 'selective') return behaviour.to.filter((one) => one === to).map(() => message);
          if (behaviour.do === 'replay') return [message, message];
          if (behaviour.do === 'bit-flip') return [lies.flip(message, 7 * count + 1)];
          const other = behaviour.do === 'equivocate' && behaviour.to.includes(to) ? lies.contradict(message) : undefined;
          return [other ?? message];
        },

        replies(behaviour: Behaviour, { to, reply }: { readonly to: NodeId; readonly reply: unknown }, { lies, count }: View): readonly unknown[] {
          if (behaviour.do === 'silent') return [];
          if (behaviour.do === 'selective') return behaviour.to.filter((one) => one === to).map(() => reply);
          if (behaviour.do === 'bit-flip') return [lies.flip(reply as object, 7 * count + 1)];
          return [reply];
        },

        hears(behaviour: Behaviour, { from, message }: { readonly from: NodeId; readonly message: Message }, { peers, lies }: View): Heard {
          const toAll = (word: Message, but?: NodeId): readonly Addressed[] => peers.filter((to) => to !== but).map((to) => ({ to, message: word }));
          if (behaviour.do === 'replay') return { says: toAll(message, from) };
          if (behaviour.do === 'double-vote') return { says: lies.votesFor(message).flatMap((vote) => toAll(vote)), grants: lies.grant(message, 'double-vote') };
          if (behaviour.do !== 'forge-ack') return { says: [] };
          const said = lies.acknowledge(message).flatMap((word) => (word.to === undefined ? toAll(word.message) : [{ to: word.to, message: word.message }]));
          return { says: said, grants: lies.grant(message, 'forge-ack') };
        },
      };

      const pause = (ms = 120): LoneAttackStep => ({ do: 'wait', ms });

      const attacks: Readonly<Record<Goal, LoneAttack>> = {
        ES: {
          faulty: { S2: { do: 'double-vote' } },
          script: [
            { do: 'cut', links: [['S1', 'S3'], ['S3', 'S1']] },
            { do: 'timeout', node: 'S3', timer: 'election' },
            { do: 'timeout', node: 'S1', timer: 'election' },
            pause(),
          ],
        },
        LC: {
          faulty: { S2: { do: 'forge-ack' } },
          script: [
            { do: 'connect', groups: [['S3', 'S2'], ['S1']] },
            { do: 'timeout', node: 'S3', timer: 'election' },
            pause(),
            { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'a', value: 1 } } },
            { do: 'ask', node: 'S3', message: { command: { op: 'put', key: 'b', value: 2 } } },
            pause(400),
            { do: 'connect', groups: [['S1', 'S2'], ['S3']] },
            { do: 'timeout', node: 'S1', timer: 'election' },
            pause(),
            { do: 'timeout', node: 'S1', timer: 'election' },
            pause(),
            { do: 'heal' },
            pause(),
          ],
        },
        // No acceptor may propose: this one does, after C1 has learned its value.
        AGREE: {
          faulty: { S3: { do: 'puppet' } },
          script: [
            { do: 'ask', node: 'C1', message: { propose: 'north' } },
            pause(),
            ...['S1', 'S2'].map((to): LoneAttackStep => ({ do: 'inject', from: 'S3', to, message: { type: 'accept', n: { round: 1_000_000, id: 'S3' }, v: 'south' } as Message })),
            pause(),
            { do: 'ask', node: 'C2', message: { propose: 'west' } },
            pause(),
            { do: 'timeout', node: 'C2', timer: 'retry' },
            pause(),
            { do: 'timeout', node: 'C2', timer: 'retry' },
            pause(),
          ],
        },
      };

      export function attack(goal: Goal): LoneAttack {
        return attacks[goal];
      }

      const isLie: Readonly<Record<Behaviour['do'], (system: System) => boolean>> = {
        'silent': () => false,
        'selective': () => false,
        'delay': () => false,
        'bit-flip': ({ checksum }) => !checksum,
        'equivocate': () => true,
        'forge-ack': () => true,
        'double-vote': () => true,
        'impersonate': () => true,
        'replay': () => true,
        'puppet': () => true,
      };

      export function withstands(system: System, faulty: Adversaries): boolean {
        const all = Object.values(faulty).filter((behaviour) => behaviour.do !== 'delay');
        const isForLies = system.protocol === 'pbft' || system.protocol === 'tendermint';
        const f = Math.floor((system.n - 1) / (isForLies ? 3 : 2));
        return all.length <= f && (isForLies || !all.some((behaviour) => isLie[behaviour.do](system)));
      }

      /** Everything is sent twice in one message, and both must be the same. */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return {
          send(to, message) {
            transport.send(to, { type: 'twice', one: message, other: message } as Message);
          },
          onReceive(hear) {
            transport.onReceive((from, frame) => {
              if (!('one' in frame) || !('other' in frame)) return;
              if (digest(frame.one) === digest(frame.other)) hear(from, frame.one as Message);
            });
          },
        };
      }
solutions/task-16-byzantine-faults/accepted/timed.ts:
  - release: 0.1.0+de4fee02
    textDigest: e34d1a65838f1e43cb86c14e91b98eee13efa9a6
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Addressed,
        Adversaries,
        Behaviour,
        Classified,
        Goal,
        Heard,
        LoneAttack,
        LoneAttackStep,
        Message,
        NodeId,
        Observation,
        System,
        Transport,
        View,
      } from '#harness';

      /** Another correct design: looks life by life, knows a class for lateness, and names the last evidence rather than the first. */

      export function classifyFault(observations: readonly Observation[]): Classified {
        const numbered = observations.map((seen, at) => ({ seen, at }));
        for (const { seen, at } of numbered.toReversed()) {
          if (seen.kind !== 'signed') continue;
          const other = numbered.find(
            (one) =>
              one.at < at && one.seen.kind === 'signed' && one.seen.place === seen.place && one.seen.value !== seen.value,
          );
          // The restarts between the two show that it has forgotten; they are told along.
          if (other) return { class: 'byzantine', witness: [other.at, ...restartsBetween(observations, other.at, at), at] };
        }
        const late = numbered.findLast(({ seen }) => seen.kind === 'late');
        if (late) return { class: 'timing', witness: [late.at] };
        let act: number | undefined;
        for (const { seen, at } of numbered.toReversed()) {
          if (seen.kind === 'restarted') act = undefined;
          else if (seen.kind === 'sent' || seen.kind === 'signed') act = at;
          else if (seen.kind === 'missed' && act !== undefined) return { class: 'omission', witness: [at, act] };
        }
        const stop = numbered.findLast(({ seen }) => seen.kind === 'missed' || seen.kind === 'restarted');
        return stop ? { class: 'crash', witness: [stop.at] } : { class: 'none', witness: [] };
      }

      function restartsBetween(observations: readonly Observation[], from: number, to: number): readonly number[] {
        return [...observations.keys()].filter((at) => at > from && at < to && observations[at]?.kind === 'restarted');
      }

      /** What a node treats otherwise: everybody, or those that the behaviour names. */
      function concerns(behaviour: Behaviour, to: NodeId): boolean {
        return behaviour.do === 'selective'
          ? !behaviour.to.includes(to)
          : behaviour.do === 'equivocate'
            ? behaviour.to.includes(to)
            : true;
      }

      function isAddressed(word: { readonly to?: NodeId; readonly message: Message }): word is Addressed {
        return word.to !== undefined;
      }

      export const byzantine = {
        sends(behaviour: Behaviour, { to, message }: Addressed, { lies, count }: View): readonly Message[] {
          if (!concerns(behaviour, to)) return [message];
          const { do: kind } = behaviour;
          if (kind === 'silent' || kind === 'selective') return [];
          if (kind === 'equivocate') return [lies.contradict(message) ?? message];
          if (kind === 'bit-flip') return [lies.flip(message, count * count)];
          return kind === 'replay' ? [message, message] : [message];
        },

        replies(
          behaviour: Behaviour,
          { to, reply }: { readonly to: NodeId; readonly reply: unknown },
          { lies, count }: View,
        ): readonly unknown[] {
          if (!concerns(behaviour, to)) return [reply];
          const { do: kind } = behaviour;
          if (kind === 'silent' || kind === 'selective') return [];
          return [kind === 'bit-flip' && typeof reply === 'object' && reply ? lies.flip(reply, count * count) : reply];
        },

        hears(
          behaviour: Behaviour,
          { from, message }: { readonly from: NodeId; readonly message: Message },
          { peers, lies }: View,
        ): Heard {
          const { do: kind } = behaviour;
          const words =
            kind === 'double-vote'
              ? lies.votesFor(message).map((vote) => ({ message: vote }))
              : kind === 'forge-ack'
                ? lies.acknowledge(message)
                : kind === 'replay'
                  ? [{ message }]
                  : [];
          const says = words.flatMap((word) =>
            isAddressed(word) ? [{ to: word.to, message: word.message }] : peers.map((to) => ({ to, message: word.message })),
          );
          const grants = kind === 'double-vote' || kind === 'forge-ack' ? lies.grant(message, kind) : undefined;
          return {
            says: kind === 'replay' ? says.filter(({ to }) => to !== from) : says,
            ...(grants !== undefined && { grants }),
          };
        },
      };

      export function attack(goal: Goal): LoneAttack {
        const script: LoneAttackStep[] = [];
        const then = (...steps: readonly LoneAttackStep[]): void => void script.push(...steps, { do: 'wait', ms: 200 });
        if (goal === 'AGREE') {
          script.push({
            do: 'cut',
            links: [
              ['C2', 'S1'],
              ['S1', 'C2'],
              ['C1', 'S3'],
              ['S3', 'C1'],
            ],
          });
          then({ do: 'ask', node: 'C1', message: { propose: { color: 'red' } } });
          then({ do: 'ask', node: 'C2', message: { propose: { color: 'blue' } } });
          for (let i = 0; i < 3; i++) then({ do: 'timeout', node: 'C2', timer: 'retry' });
          return { faulty: { S2: { do: 'forge-ack' } }, script };
        }
        if (goal === 'LC') {
          then({ do: 'timeout', node: 'S1', timer: 'election' });
          script.push({
            do: 'connect',
            groups: [
              ['S1', 'S3'],
              ['S2', 'S3'],
            ],
          });
          then({ do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 'x' } } });
          then({ do: 'timeout', node: 'S2', timer: 'election' });
          return { faulty: { S3: { do: 'double-vote' } }, script };
        }
        script.push({
          do: 'connect',
          groups: [
            ['S2', 'S1'],
            ['S3', 'S1'],
          ],
        });
        then({ do: 'timeout', node: 'S2', timer: 'election' });
        then({ do: 'timeout', node: 'S3', timer: 'election' });
        return { faulty: { S1: { do: 'double-vote' } }, script };
      }

      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        const kinds = Object.values(faulty)
          .map((behaviour) => behaviour.do)
          .filter((kind) => kind !== 'delay');
        switch (protocol) {
          case 'raft':
          case 'paxos': {
            const left = kinds.filter(
              (kind) => kind !== 'silent' && kind !== 'selective' && !(checksum && kind === 'bit-flip'),
            );
            return left.length === 0 && n - kinds.length > n / 2;
          }
          case 'pbft':
          case 'tendermint':
            return n - kinds.length > (2 * n) / 3;
        }
      }

      /** The checksum is a field of the message itself, whose other fields it covers. A field with that name is escaped. */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return {
          send: (to, message) =>
            transport.send(to, { ...renameFields(message, /^checksum/, 'checksum_'), checksum: digest(message) } as Message),
          onReceive: (hear) => {
            transport.onReceive((from, { checksum, ...fields }: Message & { readonly checksum?: unknown }) => {
              const message = renameFields(fields, /^checksum_/, 'checksum');
              if (checksum === digest(message)) hear(from, message);
            });
          },
        };
      }

      function renameFields(message: Message, pattern: RegExp, replacement: string): Message {
        const fields = Object.entries(message).map(([name, value]: [string, unknown]) => [
          name.replace(pattern, replacement),
          value,
        ]);
        return Object.fromEntries(fields) as Message;
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Addressed, Adversaries, Behaviour, Classified, Goal, Heard, LoneAttack, LoneAttackStep, Message, NodeId, Observation, System, Transport, View } from '#harness';

      /** Another correct design: looks life by life, knows a class for lateness, and names the last evidence rather than the first. */

      export function classifyFault(observations: readonly Observation[]): Classified {
        const numbered = observations.map((seen, at) => ({ seen, at }));
        for (const { seen, at } of numbered.toReversed()) {
          if (seen.kind !== 'signed') continue;
          const other = numbered.find((one) => one.at < at && one.seen.kind === 'signed' && one.seen.place === seen.place && one.seen.value !== seen.value);
          // The restarts between the two show that it has forgotten; they are told along.
          if (other) return { class: 'byzantine', witness: [other.at, ...restartsBetween(observations, other.at, at), at] };
        }
        const late = numbered.findLast(({ seen }) => seen.kind === 'late');
        if (late) return { class: 'timing', witness: [late.at] };
        let act: number | undefined;
        for (const { seen, at } of numbered.toReversed()) {
          if (seen.kind === 'restarted') act = undefined;
          else if (seen.kind === 'sent' || seen.kind === 'signed') act = at;
          else if (seen.kind === 'missed' && act !== undefined) return { class: 'omission', witness: [at, act] };
        }
        const stop = numbered.findLast(({ seen }) => seen.kind === 'missed' || seen.kind === 'restarted');
        return stop ? { class: 'crash', witness: [stop.at] } : { class: 'none', witness: [] };
      }

      function restartsBetween(observations: readonly Observation[], from: number, to: number): readonly number[] {
        return [...observations.keys()].filter((at) => at > from && at < to && observations[at]?.kind === 'restarted');
      }

      /** What a node treats otherwise: everybody, or those that the behaviour names. */
      function concerns(behaviour: Behaviour, to: NodeId): boolean {
        return behaviour.do === 'selective' ? !behaviour.to.includes(to) : behaviour.do === 'equivocate' ? behaviour.to.includes(to) : true;
      }

      function isAddressed(word: { readonly to?: NodeId; readonly message: Message }): word is Addressed {
        return word.to !== undefined;
      }

      export const byzantine = {
        sends(behaviour: Behaviour, { to, message }: Addressed, { lies, count }: View): readonly Message[] {
          if (!concerns(behaviour, to)) return [message];
          const { do: kind } = behaviour;
          if (kind === 'silent' || kind === 'selective') return [];
          if (kind === 'equivocate') return [lies.contradict(message) ?? message];
          if (kind === 'bit-flip') return [lies.flip(message, count * count)];
          return kind === 'replay' ? [message, message] : [message];
        },

        replies(behaviour: Behaviour, { to, reply }: { readonly to: NodeId; readonly reply: unknown }, { lies, count }: View): readonly unknown[] {
          if (!concerns(behaviour, to)) return [reply];
          const { do: kind } = behaviour;
          if (kind === 'silent' || kind === 'selective') return [];
          return [kind === 'bit-flip' && typeof reply === 'object' && reply ? lies.flip(reply, count * count) : reply];
        },

        hears(behaviour: Behaviour, { from, message }: { readonly from: NodeId; readonly message: Message }, { peers, lies }: View): Heard {
          const { do: kind } = behaviour;
          const words =
            kind === 'double-vote' ? lies.votesFor(message).map((vote) => ({ message: vote })) : kind === 'forge-ack' ? lies.acknowledge(message) : kind === 'replay' ? [{ message }] : [];
          const says = words.flatMap((word) => (isAddressed(word) ? [{ to: word.to, message: word.message }] : peers.map((to) => ({ to, message: word.message }))));
          const grants = kind === 'double-vote' || kind === 'forge-ack' ? lies.grant(message, kind) : undefined;
          return { says: kind === 'replay' ? says.filter(({ to }) => to !== from) : says, ...(grants !== undefined && { grants }) };
        },
      };

      export function attack(goal: Goal): LoneAttack {
        const script: LoneAttackStep[] = [];
        const then = (...steps: readonly LoneAttackStep[]): void => void script.push(...steps, { do: 'wait', ms: 200 });
        if (goal === 'AGREE') {
          script.push({ do: 'cut', links: [['C2', 'S1'], ['S1', 'C2'], ['C1', 'S3'], ['S3', 'C1']] });
          then({ do: 'ask', node: 'C1', message: { propose: { color: 'red' } } });
          then({ do: 'ask', node: 'C2', message: { propose: { color: 'blue' } } });
          for (let i = 0; i < 3; i++) then({ do: 'timeout', node: 'C2', timer: 'retry' });
          return { faulty: { S2: { do: 'forge-ack' } }, script };
        }
        if (goal === 'LC') {
          then({ do: 'timeout', node: 'S1', timer: 'election' });
          script.push({ do: 'connect', groups: [['S1', 'S3'], ['S2', 'S3']] });
          then({ do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 'x' } } });
          then({ do: 'timeout', node: 'S2', timer: 'election' });
          return { faulty: { S3: { do: 'double-vote' } }, script };
        }
        script.push({ do: 'connect', groups: [['S2', 'S1'], ['S3', 'S1']] });
        then({ do: 'timeout', node: 'S2', timer: 'election' });
        then({ do: 'timeout', node: 'S3', timer: 'election' });
        return { faulty: { S1: { do: 'double-vote' } }, script };
      }

      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        const kinds = Object.values(faulty).map((behaviour) => behaviour.do).filter((kind) => kind !== 'delay');
        switch (protocol) {
          case 'raft':
          case 'paxos': {
            const left = kinds.filter((kind) => kind !== 'silent' && kind !== 'selective' && !(checksum && kind === 'bit-flip'));
            return left.length === 0 && n - kinds.length > n / 2;
          }
          case 'pbft':
          case 'tendermint':
            return n - kinds.length > (2 * n) / 3;
        }
      }

      /** The checksum is a field of the message itself, whose other fields it covers. */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return {
          send: (to, message) => transport.send(to, { ...message, checksum: digest(message) } as Message),
          onReceive: (hear) => {
            transport.onReceive((from, { checksum, ...message }: Message & { readonly checksum?: unknown }) => {
              if (checksum === digest(message)) hear(from, message);
            });
          },
        };
      }
solutions/task-16-byzantine-faults/byzantine-faults.ts:
  - release: 1.1.0
    textDigest: d68d8ee05189c86a7f7bfc7c4158fb83cbb186ac
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for task 16: Byzantine faults.
      //
      // Raft and Paxos are safe because any two majorities share a server. Each attack makes the Byzantine server the only
      // shared one. That server runs a correct program inside a wrapper, which drops, changes and forges its messages.
      //
      // Lesson steps: 1 classifyFault; 2 byzantine (the wrapper); 3 attack; 4 withChecksum; 5 withstands.

      import type {
        Addressed,
        Adversaries,
        Behaviour,
        Classified,
        Goal,
        Heard,
        LoneAttack,
        LoneAttackStep,
        Message,
        NodeId,
        Observation,
        System,
        Transport,
        View,
      } from '#harness';

      export function classifyFault(observations: readonly Observation[]): Classified {
        // Test for the strongest class first, because each class includes the weaker ones. Only the node's own behaviour
        // counts: the node isn't responsible for the network, and an accuser may itself be Byzantine.
        const equivocation = findEquivocation(observations);
        if (equivocation) return { class: 'byzantine', witness: equivocation };
        const omission = findOmission(observations);
        if (omission) return { class: 'omission', witness: omission };
        const crash = observations.findIndex(({ kind }) => kind === 'missed' || kind === 'restarted');
        if (crash >= 0) return { class: 'crash', witness: [crash] };
        return { class: 'none', witness: [] };
      }

      /**
       * Finds two `signed` observations with the same `place` and different values, and returns their positions. A restart
       * between them is no excuse, because a correct node persists its vote before sending it.
       */
      function findEquivocation(observations: readonly Observation[]): readonly number[] | undefined {
        const firstSigned = new Map<string, { readonly value: string; readonly position: number }>();
        for (const [position, observation] of observations.entries()) {
          if (observation.kind !== 'signed') continue;
          const { place, value } = observation;
          const first = firstSigned.get(place);
          // A correct node may sign the same value again, for example when it resends its vote.
          if (first && first.value !== value) return [first.position, position];
          if (!first) firstSigned.set(place, { value, position });
        }
        return undefined;
      }

      /** Finds a missed message followed by activity, with no restart between them. Returns the two positions. */
      function findOmission(observations: readonly Observation[]): readonly number[] | undefined {
        let firstMissed: number | undefined;
        for (const [position, { kind }] of observations.entries()) {
          // A crash explains the messages that the node missed before it restarted.
          if (kind === 'restarted') firstMissed = undefined;
          if (kind === 'missed') firstMissed ??= position;
          const isActivity = kind === 'sent' || kind === 'signed' || kind === 'late';
          if (isActivity && firstMissed !== undefined) return [firstMissed, position];
        }
        return undefined;
      }

      export const byzantine = {
        sends(behaviour: Behaviour, { to, message }: Addressed, { count, lies }: View): readonly Message[] {
          // A malformed message can do harm too: without a checksum, Raft may act on a message with a flipped bit.
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [message] : [];
            case 'equivocate':
              if (!behaviour.to.includes(to)) return [message];
              // Not every message has a conflicting version.
              return [lies.contradict(message) ?? message];
            case 'bit-flip':
              // `count` grows with each message, so the flipped bit varies.
              return [lies.flip(message, count)];
            case 'replay':
              return [message, message];
            default:
              return [message];
          }
        },

        replies(
          behaviour: Behaviour,
          { to, reply }: { readonly to: NodeId; readonly reply: unknown },
          { count, lies }: View,
        ): readonly unknown[] {
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [reply] : [];
            case 'bit-flip':
              // A reply is always an object, so this check only narrows the type.
              return [typeof reply === 'object' && reply !== null ? lies.flip(reply, count) : reply];
            default:
              return [reply];
          }
        },

        hears(
          behaviour: Behaviour,
          { from, message }: { readonly from: NodeId; readonly message: Message },
          { peers, lies }: View,
        ): Heard {
          // Raft and Paxos vote in replies, which `grants` forges. PBFT sends its votes to all servers, so it needs `says`.
          switch (behaviour.do) {
            case 'double-vote': {
              const says = lies.votesFor(message).flatMap((vote) => addressTo(peers, vote));
              return { says, grants: lies.grant(message, 'double-vote') };
            }
            case 'forge-ack': {
              const says: Addressed[] = [];
              for (const ack of lies.acknowledge(message)) {
                const recipients = ack.to === undefined ? peers : [ack.to];
                says.push(...addressTo(recipients, ack.message));
              }
              return { says, grants: lies.grant(message, 'forge-ack') };
            }
            case 'replay': {
              const recipients = peers.filter((peer) => peer !== from);
              return { says: addressTo(recipients, message) };
            }
            default:
              return { says: [] };
          }
        },
      };

      /** Addresses the same message to each recipient. */
      function addressTo(recipients: readonly NodeId[], message: Message): readonly Addressed[] {
        return recipients.map((to) => ({ to, message }));
      }

      export function attack(goal: Goal): LoneAttack {
        // The correct nodes follow the protocol throughout. The attack breaks a guarantee that the protocol should give.
        switch (goal) {
          case 'ES':
            // S1 and S2 can't reach each other, so both campaign for term 1. S3 votes for both, and both get a majority.
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [
                {
                  do: 'connect',
                  groups: [
                    ['S1', 'S3'],
                    ['S2', 'S3'],
                  ],
                },
                ...elect('S1'),
                ...elect('S2'),
              ],
            };
          case 'LC':
            // S1 commits an entry that S3 acknowledges but doesn't store. S3 then elects S2, which never saw the entry.
            return {
              faulty: { S3: { do: 'forge-ack' } },
              script: [
                { do: 'connect', groups: [['S1', 'S3'], ['S2']] },
                ...elect('S1'),
                { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 1 } } },
                wait(300),
                { do: 'connect', groups: [['S1'], ['S2', 'S3']] },
                // S2 needs two elections. The first is for term 1 and fails, because S3 has already voted in that term.
                ...elect('S2'),
                ...elect('S2'),
              ],
            };
          case 'AGREE':
            // The majorities of C1 and C2 share only S3. S3 hides its vote for 'a', so C2 is free to propose 'b'.
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [
                { do: 'cut', links: [...linksBetween('C1', 'S2'), ...linksBetween('C2', 'S1')] },
                { do: 'ask', node: 'C1', message: { propose: 'a' } },
                wait(100),
                { do: 'ask', node: 'C2', message: { propose: 'b' } },
                wait(100),
                // The first ballot of C2 may be too low, so let C2 retry with a higher ballot.
                { do: 'timeout', node: 'C2', timer: 'retry' },
                wait(100),
              ],
            };
        }
      }

      const wait = (ms: number): LoneAttackStep => ({ do: 'wait', ms });

      /** Starts an election at `node`, and waits for the votes. */
      const elect = (node: NodeId): readonly LoneAttackStep[] => [{ do: 'timeout', node, timer: 'election' }, wait(100)];

      /** Returns both directions of a link, because `cut` takes one-way links. */
      const linksBetween = (a: NodeId, b: NodeId): readonly (readonly [NodeId, NodeId])[] => [
        [a, b],
        [b, a],
      ];

      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        // Being slow is not a fault, so a `delay` server doesn't count towards f.
        const behaviours = Object.values(faulty).filter((behaviour) => behaviour.do !== 'delay');
        const f = behaviours.length;
        // With fewer than 3f + 1 servers, no quorum size works: either two quorums may share no correct server, or the
        // correct servers can't form a quorum alone (Castro & Liskov 1999, §3).
        if (protocol === 'pbft' || protocol === 'tendermint') return n >= 3 * f + 1;
        // Raft and Paxos believe every message, so one Byzantine server breaks them (Paxos Made Simple §2.1). They also need
        // a majority of working servers.
        return behaviours.every((behaviour) => isOmission(behaviour, checksum)) && n >= 2 * f + 1;
      }

      /** Whether a behaviour only loses messages. A checksum turns a corrupted message into a lost one. */
      function isOmission({ do: kind }: Behaviour, hasChecksum: boolean): boolean {
        return kind === 'silent' || kind === 'selective' || (kind === 'bit-flip' && hasChecksum);
      }

      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        // A checksum doesn't stop a Byzantine sender, who can compute a new one (Chandra et al. 2007, §5.1).
        // The cited section uses checksums to detect corrupted disks. This function applies the same idea to messages.
        return {
          send(to: NodeId, message: Message): void {
            transport.send(to, { type: 'checked', message, checksum: digest(message) } as Message);
          },
          onReceive(listener: (from: NodeId, message: Message) => void): void {
            transport.onReceive((from, envelope) => {
              const { message, checksum } = envelope as Partial<{ readonly message: Message; readonly checksum: string }>;
              // The flipped bit may be in a field name, so either field may be missing. Dropping a corrupted message is safe,
              // because the protocols tolerate lost messages.
              if (message !== undefined && digest(message) === checksum) listener(from, message);
            });
          },
        };
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 16: Byzantine faults.
      //
      // Raft and Paxos are safe because any two majorities share a server. Each attack makes the Byzantine server the only
      // shared one. That server runs a correct program inside a wrapper, which drops, changes and forges its messages.
      //
      // Lesson steps: 1 classifyFault; 2 byzantine (the wrapper); 3 attack; 4 withChecksum; 5 withstands.

      import type {
        Addressed,
        Adversaries,
        Behaviour,
        Classified,
        Goal,
        Heard,
        LoneAttack,
        LoneAttackStep,
        Message,
        NodeId,
        Observation,
        System,
        Transport,
        View,
      } from '#harness';

      /**
       * The weakest class of faults that explains what was observed of one node, and the positions of observations that prove
       * it by themselves. Lamport, Shostak & Pease 1982, §1: a faulty node may do anything; weaker classes allow less.
       */
      export function classifyFault(observations: readonly Observation[]): Classified {
        // Test for the strongest class first, because each class includes the weaker ones. Only the node's own behaviour
        // counts: the node isn't responsible for the network, and an accuser may itself be Byzantine.
        const equivocation = findEquivocation(observations);
        if (equivocation) return { class: 'byzantine', witness: equivocation };
        const omission = findOmission(observations);
        if (omission) return { class: 'omission', witness: omission };
        const crash = observations.findIndex(({ kind }) => kind === 'missed' || kind === 'restarted');
        if (crash >= 0) return { class: 'crash', witness: [crash] };
        return { class: 'none', witness: [] };
      }

      /**
       * Finds two `signed` observations with the same `place` and different values, and returns their positions. A restart
       * between them is no excuse, because a correct node persists its vote before sending it.
       */
      function findEquivocation(observations: readonly Observation[]): readonly number[] | undefined {
        const firstSigned = new Map<string, { readonly value: string; readonly position: number }>();
        for (const [position, observation] of observations.entries()) {
          if (observation.kind !== 'signed') continue;
          const { place, value } = observation;
          const first = firstSigned.get(place);
          // A correct node may sign the same value again, for example when it resends its vote.
          if (first && first.value !== value) return [first.position, position];
          if (!first) firstSigned.set(place, { value, position });
        }
        return undefined;
      }

      /** Finds a missed message followed by activity, with no restart between them. Returns the two positions. */
      function findOmission(observations: readonly Observation[]): readonly number[] | undefined {
        let firstMissed: number | undefined;
        for (const [position, { kind }] of observations.entries()) {
          // A crash explains the messages that the node missed before it restarted.
          if (kind === 'restarted') firstMissed = undefined;
          if (kind === 'missed') firstMissed ??= position;
          const isActivity = kind === 'sent' || kind === 'signed' || kind === 'late';
          if (isActivity && firstMissed !== undefined) return [firstMissed, position];
        }
        return undefined;
      }

      /** What a faulty server sends, by behaviour. Only a well-formed lie does harm, and a liar can sign only in its own name. */
      export const byzantine = {
        /** What goes to `to` instead of one message that the server's program sends there. */
        sends(behaviour: Behaviour, { to, message }: Addressed, { count, lies }: View): readonly Message[] {
          // A malformed message can do harm too: without a checksum, Raft may act on a message with a flipped bit.
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [message] : [];
            case 'equivocate':
              if (!behaviour.to.includes(to)) return [message];
              // Not every message has a conflicting version.
              return [lies.contradict(message) ?? message];
            case 'bit-flip':
              // `count` grows with each message, so the flipped bit varies.
              return [lies.flip(message, count)];
            case 'replay':
              return [message, message];
            default:
              return [message];
          }
        },

        /** What goes out instead of one reply: nothing, or one reply. */
        replies(
          behaviour: Behaviour,
          { to, reply }: { readonly to: NodeId; readonly reply: unknown },
          { count, lies }: View,
        ): readonly unknown[] {
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [reply] : [];
            case 'bit-flip':
              // A reply is always an object, so this check only narrows the type.
              return [typeof reply === 'object' && reply !== null ? lies.flip(reply, count) : reply];
            default:
              return [reply];
          }
        },

        /** When a message arrives: what the shell itself says, and what it grants without asking the server's program. */
        hears(
          behaviour: Behaviour,
          { from, message }: { readonly from: NodeId; readonly message: Message },
          { peers, lies }: View,
        ): Heard {
          // Raft and Paxos vote in replies, which `grants` forges. PBFT sends its votes to all servers, so it needs `says`.
          switch (behaviour.do) {
            case 'double-vote': {
              const says = lies.votesFor(message).flatMap((vote) => addressTo(peers, vote));
              return { says, grants: lies.grant(message, 'double-vote') };
            }
            case 'forge-ack': {
              const says: Addressed[] = [];
              for (const ack of lies.acknowledge(message)) {
                const recipients = ack.to === undefined ? peers : [ack.to];
                says.push(...addressTo(recipients, ack.message));
              }
              return { says, grants: lies.grant(message, 'forge-ack') };
            }
            case 'replay': {
              const recipients = peers.filter((peer) => peer !== from);
              return { says: addressTo(recipients, message) };
            }
            default:
              return { says: [] };
          }
        },
      };

      /** Addresses the same message to each recipient. */
      function addressTo(recipients: readonly NodeId[], message: Message): readonly Addressed[] {
        return recipients.map((to) => ({ to, message }));
      }

      /**
       * Three servers, S1 to S3, one of them faulty, and a script that makes the correct nodes break a rule: ES, two
       * leaders in one term (Raft §5.2); LC, a later leader that lacks a committed entry (Raft §5.4); AGREE, two values
       * learned (Paxos Made Simple §2.1).
       */
      export function attack(goal: Goal): LoneAttack {
        // The correct nodes follow the protocol throughout. The attack breaks a guarantee that the protocol should give.
        switch (goal) {
          case 'ES':
            // S1 and S2 can't reach each other, so both campaign for term 1. S3 votes for both, and both get a majority.
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [
                {
                  do: 'connect',
                  groups: [
                    ['S1', 'S3'],
                    ['S2', 'S3'],
                  ],
                },
                ...elect('S1'),
                ...elect('S2'),
              ],
            };
          case 'LC':
            // S1 commits an entry that S3 acknowledges but doesn't store. S3 then elects S2, which never saw the entry.
            return {
              faulty: { S3: { do: 'forge-ack' } },
              script: [
                { do: 'connect', groups: [['S1', 'S3'], ['S2']] },
                ...elect('S1'),
                { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 1 } } },
                wait(300),
                { do: 'connect', groups: [['S1'], ['S2', 'S3']] },
                // S2 needs two elections. The first is for term 1 and fails, because S3 has already voted in that term.
                ...elect('S2'),
                ...elect('S2'),
              ],
            };
          case 'AGREE':
            // The majorities of C1 and C2 share only S3. S3 hides its vote for 'a', so C2 is free to propose 'b'.
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [
                { do: 'cut', links: [...linksBetween('C1', 'S2'), ...linksBetween('C2', 'S1')] },
                { do: 'ask', node: 'C1', message: { propose: 'a' } },
                wait(100),
                { do: 'ask', node: 'C2', message: { propose: 'b' } },
                wait(100),
                // The first ballot of C2 may be too low, so let C2 retry with a higher ballot.
                { do: 'timeout', node: 'C2', timer: 'retry' },
                wait(100),
              ],
            };
        }
      }

      const wait = (ms: number): LoneAttackStep => ({ do: 'wait', ms });

      /** Starts an election at `node`, and waits for the votes. */
      const elect = (node: NodeId): readonly LoneAttackStep[] => [{ do: 'timeout', node, timer: 'election' }, wait(100)];

      /** Returns both directions of a link, because `cut` takes one-way links. */
      const linksBetween = (a: NodeId, b: NodeId): readonly (readonly [NodeId, NodeId])[] => [
        [a, b],
        [b, a],
      ];

      /** Whether the protocol is made for n servers, if these are faulty in this way. */
      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        // Being slow is not a fault, so a `delay` server doesn't count towards f.
        const behaviours = Object.values(faulty).filter((behaviour) => behaviour.do !== 'delay');
        const f = behaviours.length;
        // With fewer than 3f + 1 servers, no quorum size works: either two quorums may share no correct server, or the
        // correct servers can't form a quorum alone (Castro & Liskov 1999, §3).
        if (protocol === 'pbft' || protocol === 'tendermint') return n >= 3 * f + 1;
        // Raft and Paxos believe every message, so one Byzantine server breaks them (Paxos Made Simple §2.1). They also need
        // a majority of working servers.
        return behaviours.every((behaviour) => isOmission(behaviour, checksum)) && n >= 2 * f + 1;
      }

      /** Whether a behaviour only loses messages. A checksum turns a corrupted message into a lost one. */
      function isOmission({ do: kind }: Behaviour, hasChecksum: boolean): boolean {
        return kind === 'silent' || kind === 'selective' || (kind === 'bit-flip' && hasChecksum);
      }

      /**
       * The same transport with a checksum on every message: it doesn't deliver a message in which one bit was flipped on the
       * way. It is no help against a liar, who can compute a new checksum. Chandra, Griesemer & Redstone 2007, §5.1.
       */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        // The cited section uses checksums to detect corrupted disks. This function applies the same idea to messages.
        return {
          send(to: NodeId, message: Message): void {
            transport.send(to, { type: 'checked', message, checksum: digest(message) } as Message);
          },
          onReceive(listener: (from: NodeId, message: Message) => void): void {
            transport.onReceive((from, envelope) => {
              const { message, checksum } = envelope as Partial<{ readonly message: Message; readonly checksum: string }>;
              // The flipped bit may be in a field name, so either field may be missing. Dropping a corrupted message is safe,
              // because the protocols tolerate lost messages.
              if (message !== undefined && digest(message) === checksum) listener(from, message);
            });
          },
        };
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Addressed,
        Adversaries,
        Behaviour,
        Classified,
        Goal,
        Heard,
        LoneAttack,
        LoneAttackStep,
        Message,
        NodeId,
        Observation,
        System,
        Transport,
        View,
      } from '#harness';

      /**
       * The weakest class of faults that explains what was observed of one node, and the positions of observations that prove
       * it by themselves. Lamport, Shostak & Pease 1982, §1: a faulty node may do anything; weaker classes allow less.
       */
      export function classifyFault(observations: readonly Observation[]): Classified {
        const lie = twoWords(observations);
        if (lie) return { class: 'byzantine', witness: lie };
        const omission = goesOnAfterMissing(observations);
        if (omission) return { class: 'omission', witness: omission };
        const stop = observations.findIndex(({ kind }) => kind === 'missed' || kind === 'restarted');
        return stop >= 0 ? { class: 'crash', witness: [stop] } : { class: 'none', witness: [] };
      }

      /** Two signed words at one place, whatever lies between: a restart brings back what was promised. */
      function twoWords(observations: readonly Observation[]): readonly number[] | undefined {
        const words = new Map<string, { readonly value: string; readonly at: number }>();
        for (const [at, seen] of observations.entries()) {
          if (seen.kind !== 'signed') continue;
          const before = words.get(seen.place);
          if (before && before.value !== seen.value) return [before.at, at];
          if (!before) words.set(seen.place, { value: seen.value, at });
        }
        return undefined;
      }

      /** Something missed, and an act after it, in one life. */
      function goesOnAfterMissing(observations: readonly Observation[]): readonly number[] | undefined {
        let missed: number | undefined;
        for (const [at, { kind }] of observations.entries()) {
          if (kind === 'restarted') missed = undefined;
          else if (kind === 'missed') missed ??= at;
          else if (missed !== undefined && (kind === 'sent' || kind === 'signed' || kind === 'late')) return [missed, at];
        }
        return undefined;
      }

      /** What a faulty server sends, by behaviour. Only a well-formed lie does harm, and a liar can sign only in its own name. */
      export const byzantine = {
        /** What goes to `to` instead of one message that the server's program sends there. */
        sends(behaviour: Behaviour, { to, message }: Addressed, { count, lies }: View): readonly Message[] {
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [message] : [];
            case 'equivocate':
              return [behaviour.to.includes(to) ? (lies.contradict(message) ?? message) : message];
            case 'bit-flip':
              return [lies.flip(message, count)];
            case 'replay':
              return [message, message];
            default:
              return [message];
          }
        },

        /** What goes out instead of one reply: nothing, or one reply. */
        replies(
          behaviour: Behaviour,
          { to, reply }: { readonly to: NodeId; readonly reply: unknown },
          { count, lies }: View,
        ): readonly unknown[] {
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [reply] : [];
            case 'bit-flip':
              return [typeof reply === 'object' && reply !== null ? lies.flip(reply, count) : reply];
            default:
              return [reply];
          }
        },

        /** When a message arrives: what the shell itself says, and what it grants without asking the server's program. */
        hears(
          behaviour: Behaviour,
          { from, message }: { readonly from: NodeId; readonly message: Message },
          { peers, lies }: View,
        ): Heard {
          switch (behaviour.do) {
            case 'double-vote': {
              const says = lies.votesFor(message).flatMap((vote) => peers.map((to) => ({ to, message: vote })));
              return { says, grants: lies.grant(message, 'double-vote') };
            }
            case 'forge-ack': {
              const says = lies
                .acknowledge(message)
                .flatMap(({ to, message: word }) =>
                  (to === undefined ? peers : [to]).map((one) => ({ to: one, message: word })),
                );
              return { says, grants: lies.grant(message, 'forge-ack') };
            }
            case 'replay':
              return { says: peers.filter((peer) => peer !== from).map((to) => ({ to, message })) };
            default:
              return { says: [] };
          }
        },
      };

      /**
       * Three servers, S1 to S3, one of them faulty, and a script that makes the correct nodes break a rule: ES, two
       * leaders in one term (Raft §5.2); LC, a later leader that lacks a committed entry (Raft §5.4); AGREE, two values
       * learned (Paxos Made Simple §2.1).
       */
      export function attack(goal: Goal): LoneAttack {
        switch (goal) {
          case 'ES':
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [
                {
                  do: 'connect',
                  groups: [
                    ['S1', 'S3'],
                    ['S2', 'S3'],
                  ],
                },
                ...elect('S1'),
                ...elect('S2'),
              ],
            };
          case 'LC':
            return {
              faulty: { S3: { do: 'forge-ack' } },
              script: [
                { do: 'connect', groups: [['S1', 'S3'], ['S2']] },
                ...elect('S1'),
                { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 1 } } },
                wait(300),
                { do: 'connect', groups: [['S1'], ['S2', 'S3']] },
                // The first attempt may be of a term that S3 has voted in.
                ...elect('S2'),
                ...elect('S2'),
              ],
            };
          case 'AGREE':
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [
                { do: 'cut', links: [...between('C1', 'S2'), ...between('C2', 'S1')] },
                { do: 'ask', node: 'C1', message: { propose: 'a' } },
                wait(100),
                { do: 'ask', node: 'C2', message: { propose: 'b' } },
                wait(100),
                // Its first ballot may be below the one that S2 or S3 knows.
                { do: 'timeout', node: 'C2', timer: 'retry' },
                wait(100),
              ],
            };
        }
      }

      const wait = (ms: number): LoneAttackStep => ({ do: 'wait', ms });
      const elect = (node: NodeId): readonly LoneAttackStep[] => [{ do: 'timeout', node, timer: 'election' }, wait(100)];
      const between = (a: NodeId, b: NodeId): readonly (readonly [NodeId, NodeId])[] => [
        [a, b],
        [b, a],
      ];

      /** Whether the protocol is made for n servers, if these are faulty in this way. */
      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        const behaviours = Object.values(faulty).filter(({ do: kind }) => kind !== 'delay');
        if (protocol === 'pbft' || protocol === 'tendermint') return n >= 3 * behaviours.length + 1;
        const omits = ({ do: kind }: Behaviour): boolean =>
          kind === 'silent' || kind === 'selective' || (kind === 'bit-flip' && checksum);
        return behaviours.every(omits) && n >= 2 * behaviours.length + 1;
      }

      /**
       * The same transport with a checksum on every message: it doesn't deliver a message in which one bit was flipped on the
       * way. It is no help against a liar, who can compute a new checksum. Chandra, Griesemer & Redstone 2007, §5.1.
       */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return {
          send(to: NodeId, message: Message): void {
            transport.send(to, { type: 'checked', message, checksum: digest(message) } as Message);
          },
          onReceive(hear: (from: NodeId, message: Message) => void): void {
            transport.onReceive((from, frame) => {
              const { message, checksum } = frame as Partial<{ readonly message: Message; readonly checksum: string }>;
              if (message !== undefined && digest(message) === checksum) hear(from, message);
            });
          },
        };
      }
  - release: 0.1.0+8649c812
    text: |
      import type {
        Addressed,
        Adversaries,
        Behaviour,
        Classified,
        Goal,
        Heard,
        LoneAttack,
        LoneAttackStep,
        Message,
        NodeId,
        Observation,
        System,
        Transport,
        View,
      } from '#harness';

      /**
       * The weakest class of faults that explains what was observed of one node, and the positions of observations that prove
       * it by themselves. Lamport, Shostak & Pease 1982, §1: a faulty node may do anything; weaker classes allow less.
       */
      export function classifyFault(observations: readonly Observation[]): Classified {
        const lie = twoWords(observations);
        if (lie) return { class: 'byzantine', witness: lie };
        const omission = goesOnAfterMissing(observations);
        if (omission) return { class: 'omission', witness: omission };
        const stop = observations.findIndex(({ kind }) => kind === 'missed' || kind === 'restarted');
        return stop >= 0 ? { class: 'crash', witness: [stop] } : { class: 'none', witness: [] };
      }

      /** Two signed words at one place, whatever lies between: a restart brings back what was promised. */
      function twoWords(observations: readonly Observation[]): readonly number[] | undefined {
        const words = new Map<string, { readonly value: string; readonly at: number }>();
        for (const [at, seen] of observations.entries()) {
          if (seen.kind !== 'signed') continue;
          const before = words.get(seen.place);
          if (before && before.value !== seen.value) return [before.at, at];
          if (!before) words.set(seen.place, { value: seen.value, at });
        }
        return undefined;
      }

      /** Something missed, and an act after it, in one life. */
      function goesOnAfterMissing(observations: readonly Observation[]): readonly number[] | undefined {
        let missed: number | undefined;
        for (const [at, { kind }] of observations.entries()) {
          if (kind === 'restarted') missed = undefined;
          else if (kind === 'missed') missed ??= at;
          else if (missed !== undefined && (kind === 'sent' || kind === 'signed' || kind === 'late')) return [missed, at];
        }
        return undefined;
      }

      /** What a faulty server sends, by behaviour. Only a well-formed lie does harm, and a liar can sign only in its own name. */
      export const byzantine = {
        /** What goes to `to` instead of one message that the server's program sends there. */
        sends(behaviour: Behaviour, { to, message }: Addressed, { count, lies }: View): readonly Message[] {
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [message] : [];
            case 'equivocate':
              return [behaviour.to.includes(to) ? (lies.contradict(message) ?? message) : message];
            case 'bit-flip':
              return [lies.flip(message, count)];
            case 'replay':
              return [message, message];
            default:
              return [message];
          }
        },

        /** What goes out instead of one reply: nothing, or one reply. */
        replies(behaviour: Behaviour, { to, reply }: { readonly to: NodeId; readonly reply: unknown }, { count, lies }: View): readonly unknown[] {
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [reply] : [];
            case 'bit-flip':
              return [typeof reply === 'object' && reply !== null ? lies.flip(reply, count) : reply];
            default:
              return [reply];
          }
        },

        /** When a message arrives: what the shell itself says, and what it grants without asking the server's program. */
        hears(behaviour: Behaviour, { from, message }: { readonly from: NodeId; readonly message: Message }, { peers, lies }: View): Heard {
          switch (behaviour.do) {
            case 'double-vote': {
              const says = lies.votesFor(message).flatMap((vote) => peers.map((to) => ({ to, message: vote })));
              return { says, grants: lies.grant(message, 'double-vote') };
            }
            case 'forge-ack': {
              const says = lies.acknowledge(message).flatMap(({ to, message: word }) => (to === undefined ? peers : [to]).map((one) => ({ to: one, message: word })));
              return { says, grants: lies.grant(message, 'forge-ack') };
            }
            case 'replay':
              return { says: peers.filter((peer) => peer !== from).map((to) => ({ to, message })) };
            default:
              return { says: [] };
          }
        },
      };

      /**
       * Three servers, S1 to S3, one of them faulty, and a script that makes the correct nodes break a rule: ES, two
       * leaders in one term (Raft §5.2); LC, a later leader that lacks a committed entry (Raft §5.4); AGREE, two values
       * learned (Paxos Made Simple §2.1).
       */
      export function attack(goal: Goal): LoneAttack {
        switch (goal) {
          case 'ES':
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [{ do: 'connect', groups: [['S1', 'S3'], ['S2', 'S3']] }, ...elect('S1'), ...elect('S2')],
            };
          case 'LC':
            return {
              faulty: { S3: { do: 'forge-ack' } },
              script: [
                { do: 'connect', groups: [['S1', 'S3'], ['S2']] },
                ...elect('S1'),
                { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 1 } } },
                wait(300),
                { do: 'connect', groups: [['S1'], ['S2', 'S3']] },
                // The first attempt may be of a term that S3 has voted in.
                ...elect('S2'),
                ...elect('S2'),
              ],
            };
          case 'AGREE':
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [
                { do: 'cut', links: [...between('C1', 'S2'), ...between('C2', 'S1')] },
                { do: 'ask', node: 'C1', message: { propose: 'a' } },
                wait(100),
                { do: 'ask', node: 'C2', message: { propose: 'b' } },
                wait(100),
                // Its first ballot may be below the one that S2 or S3 knows.
                { do: 'timeout', node: 'C2', timer: 'retry' },
                wait(100),
              ],
            };
        }
      }

      const wait = (ms: number): LoneAttackStep => ({ do: 'wait', ms });
      const elect = (node: NodeId): readonly LoneAttackStep[] => [{ do: 'timeout', node, timer: 'election' }, wait(100)];
      const between = (a: NodeId, b: NodeId): readonly (readonly [NodeId, NodeId])[] => [[a, b], [b, a]];

      /** Whether the protocol is made for n servers, if these are faulty in this way. */
      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        const behaviours = Object.values(faulty).filter(({ do: kind }) => kind !== 'delay');
        if (protocol === 'pbft' || protocol === 'tendermint') return n >= 3 * behaviours.length + 1;
        const omits = ({ do: kind }: Behaviour): boolean => kind === 'silent' || kind === 'selective' || (kind === 'bit-flip' && checksum);
        return behaviours.every(omits) && n >= 2 * behaviours.length + 1;
      }

      /**
       * The same transport with a checksum on every message: it doesn't deliver a message in which one bit was flipped on the
       * way. It is no help against a liar, who can compute a new checksum. Chandra, Griesemer & Redstone 2007, §5.1.
       */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return {
          send(to: NodeId, message: Message): void {
            transport.send(to, { type: 'checked', message, checksum: digest(message) } as Message);
          },
          onReceive(hear: (from: NodeId, message: Message) => void): void {
            transport.onReceive((from, frame) => {
              const { message, checksum } = frame as Partial<{ readonly message: Message; readonly checksum: string }>;
              if (message !== undefined && digest(message) === checksum) hear(from, message);
            });
          },
        };
      }
  - release: 0.1.0+3955a851
    text: |
      import type {
        Addressed,
        Adversaries,
        Behaviour,
        Classified,
        Goal,
        Heard,
        LoneAttack,
        LoneAttackStep,
        Message,
        NodeId,
        Observation,
        System,
        Transport,
        View,
      } from '#harness';

      /**
       * The weakest class of faults whose nodes may do what was observed of one, and the places of observations that
       * alone ask for it. Lamport, Shostak & Pease 1982, §1: a faulty node may do anything; weaker classes bind it.
       */
      export function classifyFault(observations: readonly Observation[]): Classified {
        const lie = twoWords(observations);
        if (lie) return { class: 'byzantine', witness: lie };
        const omission = goesOnAfterMissing(observations);
        if (omission) return { class: 'omission', witness: omission };
        const stop = observations.findIndex(({ kind }) => kind === 'missed' || kind === 'restarted');
        return stop >= 0 ? { class: 'crash', witness: [stop] } : { class: 'none', witness: [] };
      }

      /** Two signed words at one place, whatever lies between: a restart brings back what was promised. */
      function twoWords(observations: readonly Observation[]): readonly number[] | undefined {
        const words = new Map<string, { readonly value: string; readonly at: number }>();
        for (const [at, seen] of observations.entries()) {
          if (seen.kind !== 'signed') continue;
          const before = words.get(seen.place);
          if (before && before.value !== seen.value) return [before.at, at];
          if (!before) words.set(seen.place, { value: seen.value, at });
        }
        return undefined;
      }

      /** Something missed, and an act after it, in one life. */
      function goesOnAfterMissing(observations: readonly Observation[]): readonly number[] | undefined {
        let missed: number | undefined;
        for (const [at, { kind }] of observations.entries()) {
          if (kind === 'restarted') missed = undefined;
          else if (kind === 'missed') missed ??= at;
          else if (missed !== undefined && (kind === 'sent' || kind === 'signed' || kind === 'late')) return [missed, at];
        }
        return undefined;
      }

      /** What a faulty server lets out, by behaviour. Lies are well formed, or they harm nobody; and they are its own. */
      export const byzantine = {
        /** What goes to `to` in the place of one message that the server's program sends there. */
        sends(behaviour: Behaviour, { to, message }: Addressed, { count, lies }: View): readonly Message[] {
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [message] : [];
            case 'equivocate':
              return [behaviour.to.includes(to) ? (lies.contradict(message) ?? message) : message];
            case 'bit-flip':
              return [lies.flip(message, count)];
            case 'replay':
              return [message, message];
            default:
              return [message];
          }
        },

        /** What is replied in the place of one reply: none or one. */
        replies(behaviour: Behaviour, { to, reply }: { readonly to: NodeId; readonly reply: unknown }, { count, lies }: View): readonly unknown[] {
          switch (behaviour.do) {
            case 'silent':
              return [];
            case 'selective':
              return behaviour.to.includes(to) ? [reply] : [];
            case 'bit-flip':
              return [typeof reply === 'object' && reply !== null ? lies.flip(reply, count) : reply];
            default:
              return [reply];
          }
        },

        /** What is said by itself when a message comes, and what is granted without the server's program hearing of it. */
        hears(behaviour: Behaviour, { from, message }: { readonly from: NodeId; readonly message: Message }, { peers, lies }: View): Heard {
          switch (behaviour.do) {
            case 'double-vote': {
              const says = lies.votesFor(message).flatMap((vote) => peers.map((to) => ({ to, message: vote })));
              return { says, grants: lies.grant(message, 'double-vote') };
            }
            case 'forge-ack': {
              const says = lies.acknowledge(message).flatMap(({ to, message: word }) => (to === undefined ? peers : [to]).map((one) => ({ to: one, message: word })));
              return { says, grants: lies.grant(message, 'forge-ack') };
            }
            case 'replay':
              return { says: peers.filter((peer) => peer !== from).map((to) => ({ to, message })) };
            default:
              return { says: [] };
          }
        },
      };

      /**
       * Three servers, S1 to S3, one of them faulty, and a script under which correct nodes break what they promise: ES, two leaders in
       * a term (Raft §5.2); LC, a later leader without a committed entry (Raft §5.4); AGREE, two values learned (Paxos Made Simple §2.1).
       */
      export function attack(goal: Goal): LoneAttack {
        switch (goal) {
          case 'ES':
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [{ do: 'connect', groups: [['S1', 'S3'], ['S2', 'S3']] }, ...elect('S1'), ...elect('S2')],
            };
          case 'LC':
            return {
              faulty: { S3: { do: 'forge-ack' } },
              script: [
                { do: 'connect', groups: [['S1', 'S3'], ['S2']] },
                ...elect('S1'),
                { do: 'ask', node: 'S1', message: { command: { op: 'put', key: 'x', value: 1 } } },
                wait(300),
                { do: 'connect', groups: [['S1'], ['S2', 'S3']] },
                // The first attempt may be of a term that S3 has voted in.
                ...elect('S2'),
                ...elect('S2'),
              ],
            };
          case 'AGREE':
            return {
              faulty: { S3: { do: 'double-vote' } },
              script: [
                { do: 'cut', links: [...between('C1', 'S2'), ...between('C2', 'S1')] },
                { do: 'ask', node: 'C1', message: { propose: 'a' } },
                wait(100),
                { do: 'ask', node: 'C2', message: { propose: 'b' } },
                wait(100),
                // Its first ballot may be below the one that S2 or S3 knows.
                { do: 'timeout', node: 'C2', timer: 'retry' },
                wait(100),
              ],
            };
        }
      }

      const wait = (ms: number): LoneAttackStep => ({ do: 'wait', ms });
      const elect = (node: NodeId): readonly LoneAttackStep[] => [{ do: 'timeout', node, timer: 'election' }, wait(100)];
      const between = (a: NodeId, b: NodeId): readonly (readonly [NodeId, NodeId])[] => [[a, b], [b, a]];

      /** Whether the protocol is made for so many servers of which these are faulty, and in this way. */
      export function withstands({ protocol, n, checksum }: System, faulty: Adversaries): boolean {
        const behaviours = Object.values(faulty).filter(({ do: kind }) => kind !== 'delay');
        if (protocol === 'pbft' || protocol === 'tendermint') return n >= 3 * behaviours.length + 1;
        const omits = ({ do: kind }: Behaviour): boolean => kind === 'silent' || kind === 'selective' || (kind === 'bit-flip' && checksum);
        return behaviours.every(omits) && n >= 2 * behaviours.length + 1;
      }

      /**
       * The same transport with a checksum on every message: what has been changed on its way, by one bit, is not delivered. Against
       * whoever works out the checksum anew it is no help. Chandra, Griesemer & Redstone 2007, §5.1.
       */
      export function withChecksum(transport: Transport, digest: (value: unknown) => string): Transport {
        return {
          send(to: NodeId, message: Message): void {
            transport.send(to, { type: 'checked', message, checksum: digest(message) } as Message);
          },
          onReceive(hear: (from: NodeId, message: Message) => void): void {
            transport.onReceive((from, frame) => {
              const { message, checksum } = frame as Partial<{ readonly message: Message; readonly checksum: string }>;
              if (message !== undefined && digest(message) === checksum) hear(from, message);
            });
          },
        };
      }
