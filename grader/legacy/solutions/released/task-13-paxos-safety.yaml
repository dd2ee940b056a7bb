solutions/task-13-paxos-safety/accepted/cast-votes.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 053d88929e131d730d6a61b92b333ea5bfae2f12
solutions/task-13-paxos-safety/accepted/depth-first.ts:
  - release: 0.1.0+de4fee02
    textDigest: 68581f8a32d516249932fa5a68b077ba9abf9bb3
  - release: 0.1.0+ea5a8d83
    text: |
      import { keyOf } from '#harness';
      import type {
        Explanation,
        ModelEvent,
        ModelState,
        NodeId,
        PaxosEvent,
        PaxosModel,
        PaxosRule,
        PaxosTrace,
        PromiseGiven,
        Scope,
        SearchResult,
        TraceVerdict,
        ValueProposed,
        VoteCast,
      } from '#harness';

      /**
       * Another correct design: depth first, by recursion; rules one after the other over the whole history, at its end; and the witness is
       * all that bears on the rule.
       */
      export function checkTrace(trace: PaxosTrace): TraceVerdict {
        for (const rule of [promisesKept, oneValue, safeProposals, agreement]) {
          const found = rule(trace);
          if (found) return { ok: false, ...found };
        }
        return { ok: true };
      }

      interface Found {
        readonly violated: PaxosRule;
        readonly step: number;
        readonly witness: readonly number[];
      }

      interface Placed<E extends PaxosEvent> {
        readonly at: number;
        readonly event: E;
      }

      function placed<T extends PaxosEvent['type']>(
        events: readonly PaxosEvent[],
        type: T,
      ): Placed<Extract<PaxosEvent, { type: T }>>[] {
        return events.flatMap((event, at) =>
          event.type === type ? [{ at, event: event as Extract<PaxosEvent, { type: T }> }] : [],
        );
      }

      function promisesKept({ events }: PaxosTrace): Found | undefined {
        const promises: Placed<PromiseGiven>[] = placed(events, 'promise');
        for (const { at: step, event } of placed(events, 'accepted')) {
          const broken = promises.find((one) => one.at < step && one.event.from === event.from && one.event.n > event.n);
          if (broken) return { violated: 'PROMISE-MONO', step, witness: [broken.at] };
        }
        return undefined;
      }

      function oneValue({ events }: PaxosTrace): Found | undefined {
        const proposals: Placed<ValueProposed>[] = placed(events, 'accept');
        for (const { at: step, event } of proposals) {
          const other = proposals.find((one) => one.at < step && one.event.n === event.n && !Object.is(one.event.v, event.v));
          if (other) return { violated: 'ONE-VALUE', step, witness: [other.at] };
        }
        return undefined;
      }

      function safeProposals({ acceptors, events }: PaxosTrace): Found | undefined {
        const majority = Math.floor(acceptors.length / 2) + 1;
        for (const { at: step, event } of placed(events, 'accept')) {
          const heard = placed(events, 'promise').filter((one) => one.at < step && one.event.n === event.n);
          // Whoever tells of a ballot above the limit is left out of the majority; each ballot whose value this is may be the limit.
          const limits = [
            -1,
            ...heard
              .filter((one) => one.event.acceptedN !== null && Object.is(one.event.acceptedV, event.v))
              .map((one) => one.event.acceptedN as number),
          ];
          const isSafe = limits.some(
            (limit) =>
              new Set(heard.filter((one) => (one.event.acceptedN ?? -1) <= limit).map((one) => one.event.from)).size >=
              majority,
          );
          if (!isSafe) return { violated: 'P2C', step, witness: heard.map(({ at }) => at) };
        }
        return undefined;
      }

      /** For each ballot and value who has voted, in the order in which the majorities came about. */
      function agreement({ acceptors, events }: PaxosTrace): Found | undefined {
        const voters: Record<string, Set<NodeId>> = {};
        let first: VoteCast | undefined;
        for (const { at: step, event } of placed(events, 'accepted')) {
          const by = (voters[`${event.n} ${JSON.stringify(event.v)}`] ??= new Set());
          by.add(event.from);
          if (by.size * 2 <= acceptors.length) continue;
          first ??= event;
          const { n, v } = first;
          if (Object.is(v, event.v)) continue;
          const witness = placed(events, 'accepted').filter(
            (one) => one.at < step && ((one.event.n === n && Object.is(one.event.v, v)) || one.event.n === event.n),
          );
          return { violated: 'AGREE', step, witness: witness.map(({ at }) => at) };
        }
        return undefined;
      }

      export function explore(model: PaxosModel, { ballots }: Scope): SearchResult {
        const met = new Map<string, boolean>();
        const path: ModelEvent[] = [];
        let counterexample: SearchResult['counterexample'] = null;

        function visit(state: ModelState, events: readonly PaxosEvent[]): boolean {
          const key = `${keyOf(state)} ${[...new Set(events.map(keyOf))].sort().join(' ')}`;
          const isKnown = met.has(key);
          const trace = { acceptors: model.acceptors, events };
          if (!isKnown) met.set(key, choiceIn(trace));
          // The key ignores order and repetition, so a history with a known key can still break a rule.
          const verdict = checkTrace(trace);
          if (!verdict.ok) {
            counterexample = { violated: verdict.violated, events: [...path] };
            return true;
          }
          if (isKnown) return false;
          for (const event of model.events(state).filter(({ n }) => n <= ballots)) {
            const next = model.step(state, event);
            path.push(event);
            if (visit(next.state, [...events, ...next.happened])) return true;
            path.pop();
          }
          return false;
        }

        visit(model.start, []);
        const states = [...met.values()];
        return { states: states.length, statesWithChoice: states.filter((isChosen) => isChosen).length, counterexample };
      }

      function choiceIn({ acceptors, events }: PaxosTrace): boolean {
        const votes = placed(events, 'accepted');
        return votes.some(
          ({ event: { n, v } }) =>
            new Set(votes.filter(({ event }) => event.n === n && Object.is(event.v, v)).map(({ event }) => event.from)).size *
              2 >
            acceptors.length,
        );
      }

      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const proposals = placed(events, 'accept');
        return proposals
          .filter(({ event }, i) => proposals.findIndex((one) => one.event.n === event.n) === i)
          .map(({ at: step, event: { n, v } }) => {
            const told = placed(events, 'promise').filter(
              (one) => one.at < step && one.event.n === n && one.event.acceptedN !== null,
            );
            const top = told.reduce((best, { event }) => Math.max(best, event.acceptedN as number), -1);
            return {
              step,
              n,
              v,
              forcedBy: told.filter(({ event }) => event.acceptedN === top).map(({ event }) => event.from),
            };
          });
      }
  - release: 0.1.0+3955a851
    text: |
      import { keyOf } from '#harness';
      import type { Explanation, ModelEvent, ModelState, NodeId, PaxosEvent, PaxosModel, PaxosRule, PaxosTrace, PromiseGiven, Scope, SearchResult, TraceVerdict, ValueProposed, VoteCast } from '#harness';

      /**
       * Another correct design: depth first, by recursion; rules one after the other over the whole history, at its end; and the witness is
       * all that bears on the rule.
       */
      export function checkTrace(trace: PaxosTrace): TraceVerdict {
        for (const rule of [promisesKept, oneValue, safeProposals, agreement]) {
          const found = rule(trace);
          if (found) return { ok: false, ...found };
        }
        return { ok: true };
      }

      interface Found {
        readonly violated: PaxosRule;
        readonly step: number;
        readonly witness: readonly number[];
      }

      interface Placed<E extends PaxosEvent> {
        readonly at: number;
        readonly event: E;
      }

      function placed<T extends PaxosEvent['type']>(events: readonly PaxosEvent[], type: T): Placed<Extract<PaxosEvent, { type: T }>>[] {
        return events.flatMap((event, at) => (event.type === type ? [{ at, event: event as Extract<PaxosEvent, { type: T }> }] : []));
      }

      function promisesKept({ events }: PaxosTrace): Found | undefined {
        const promises: Placed<PromiseGiven>[] = placed(events, 'promise');
        for (const { at: step, event } of placed(events, 'accepted')) {
          const broken = promises.find((one) => one.at < step && one.event.from === event.from && one.event.n > event.n);
          if (broken) return { violated: 'PROMISE-MONO', step, witness: [broken.at] };
        }
        return undefined;
      }

      function oneValue({ events }: PaxosTrace): Found | undefined {
        const proposals: Placed<ValueProposed>[] = placed(events, 'accept');
        for (const { at: step, event } of proposals) {
          const other = proposals.find((one) => one.at < step && one.event.n === event.n && !Object.is(one.event.v, event.v));
          if (other) return { violated: 'ONE-VALUE', step, witness: [other.at] };
        }
        return undefined;
      }

      function safeProposals({ acceptors, events }: PaxosTrace): Found | undefined {
        const majority = Math.floor(acceptors.length / 2) + 1;
        for (const { at: step, event } of placed(events, 'accept')) {
          const heard = placed(events, 'promise').filter((one) => one.at < step && one.event.n === event.n);
          // Whoever tells of a ballot above the limit is left out of the majority; each ballot whose value this is may be the limit.
          const limits = [-1, ...heard.filter((one) => one.event.acceptedN !== null && Object.is(one.event.acceptedV, event.v)).map((one) => one.event.acceptedN as number)];
          const isSafe = limits.some((limit) => new Set(heard.filter((one) => (one.event.acceptedN ?? -1) <= limit).map((one) => one.event.from)).size >= majority);
          if (!isSafe) return { violated: 'P2C', step, witness: heard.map(({ at }) => at) };
        }
        return undefined;
      }

      /** For each ballot and value who has voted, in the order in which the majorities came about. */
      function agreement({ acceptors, events }: PaxosTrace): Found | undefined {
        const voters: Record<string, Set<NodeId>> = {};
        let first: VoteCast | undefined;
        for (const { at: step, event } of placed(events, 'accepted')) {
          const by = (voters[`${event.n} ${JSON.stringify(event.v)}`] ??= new Set());
          by.add(event.from);
          if (by.size * 2 <= acceptors.length) continue;
          first ??= event;
          const { n, v } = first;
          if (Object.is(v, event.v)) continue;
          const witness = placed(events, 'accepted').filter((one) => one.at < step && ((one.event.n === n && Object.is(one.event.v, v)) || one.event.n === event.n));
          return { violated: 'AGREE', step, witness: witness.map(({ at }) => at) };
        }
        return undefined;
      }

      export function explore(model: PaxosModel, { ballots }: Scope): SearchResult {
        const met = new Map<string, boolean>();
        const path: ModelEvent[] = [];
        let counterexample: SearchResult['counterexample'] = null;

        function visit(state: ModelState, events: readonly PaxosEvent[]): boolean {
          const key = `${keyOf(state)} ${[...new Set(events.map(keyOf))].sort().join(' ')}`;
          if (met.has(key)) return false;
          const trace = { acceptors: model.acceptors, events };
          met.set(key, choiceIn(trace));
          const verdict = checkTrace(trace);
          if (!verdict.ok) {
            counterexample = { violated: verdict.violated, events: [...path] };
            return true;
          }
          for (const event of model.events(state).filter(({ n }) => n <= ballots)) {
            const next = model.step(state, event);
            path.push(event);
            if (visit(next.state, [...events, ...next.happened])) return true;
            path.pop();
          }
          return false;
        }

        visit(model.start, []);
        const states = [...met.values()];
        return { states: states.length, statesWithChoice: states.filter((isChosen) => isChosen).length, counterexample };
      }

      function choiceIn({ acceptors, events }: PaxosTrace): boolean {
        const votes = placed(events, 'accepted');
        return votes.some(({ event: { n, v } }) => new Set(votes.filter(({ event }) => event.n === n && Object.is(event.v, v)).map(({ event }) => event.from)).size * 2 > acceptors.length);
      }

      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const proposals = placed(events, 'accept');
        return proposals
          .filter(({ event }, i) => proposals.findIndex((one) => one.event.n === event.n) === i)
          .map(({ at: step, event: { n, v } }) => {
            const told = placed(events, 'promise').filter((one) => one.at < step && one.event.n === n && one.event.acceptedN !== null);
            const top = told.reduce((best, { event }) => Math.max(best, event.acceptedN as number), -1);
            return { step, n, v, forcedBy: told.filter(({ event }) => event.acceptedN === top).map(({ event }) => event.from) };
          });
      }
solutions/task-13-paxos-safety/accepted/layers.ts:
  - release: 0.1.0+de4fee02
    textDigest: 39693d1b09db61397ab1eb973089c2b2b7b2c095
  - release: 0.1.0+ea5a8d83
    text: |
      import { keyOf } from '#harness';
      import type {
        Explanation,
        ModelEvent,
        ModelState,
        NodeId,
        PaxosEvent,
        PaxosModel,
        PaxosTrace,
        PromiseGiven,
        Scope,
        SearchResult,
        TraceVerdict,
        Value,
      } from '#harness';

      /**
       * Another correct design: layer after layer, all states that are so many events from the start; ways are kept as a parent for each
       * key. What has happened lies in a set of texts beside the state, with the checks reading it back. It keeps the first
       * counterexample, and goes on to count all states.
       */
      export function explore(model: PaxosModel, { ballots }: Scope): SearchResult {
        interface Place {
          readonly key: string;
          readonly state: ModelState;
          readonly facts: readonly PaxosEvent[];
        }
        const parents = new Map<string, { readonly from: string; readonly by: ModelEvent } | null>();
        let choices = 0;
        let counterexample: SearchResult['counterexample'] = null;
        const placeOf = (state: ModelState, facts: readonly PaxosEvent[]): Place => ({
          state,
          facts,
          key: keyOf({ state, facts }),
        });
        const enter = (place: Place, parent: { readonly from: string; readonly by: ModelEvent } | null): boolean => {
          if (parents.has(place.key)) return false;
          parents.set(place.key, parent);
          if (choicesOf(model.acceptors, place.facts).size > 0) choices++;
          return true;
        };
        const wayTo = (key: string): ModelEvent[] => {
          const parent = parents.get(key);
          return parent ? [...wayTo(parent.from), parent.by] : [];
        };

        const start = placeOf(model.start, []);
        enter(start, null);
        for (let layer: readonly Place[] = [start]; layer.length > 0;) {
          const next: Place[] = [];
          for (const place of layer) {
            for (const by of model.events(place.state).filter((event) => event.n <= ballots)) {
              const { state, happened } = model.step(place.state, by);
              const before = { acceptors: model.acceptors, events: place.facts };
              for (const event of happened) {
                const violated = whatBreaks(before, event);
                if (violated) counterexample ??= { violated, events: [...wayTo(place.key), by] };
                before.events = [...before.events, event];
              }
              // Sorted by text, so that the order in which things happened leaves no mark.
              const facts = [...new Map([...place.facts, ...happened].map((event) => [keyOf(event), event])).entries()]
                .sort(([a], [b]) => (a < b ? -1 : 1))
                .map(([, event]) => event);
              const reached = placeOf(state, facts);
              if (enter(reached, { from: place.key, by })) next.push(reached);
            }
          }
          layer = next;
        }
        return { states: parents.size, statesWithChoice: choices, counterexample };
      }

      type Rule = 'PROMISE-MONO' | 'ONE-VALUE' | 'P2C' | 'AGREE';

      /** The rule that this event breaks, given what was before it, in whatever order. */
      function whatBreaks({ acceptors, events }: PaxosTrace, event: PaxosEvent): Rule | undefined {
        if (event.type === 'accept') {
          if (events.some((one) => one.type === 'accept' && one.n === event.n && one.v !== event.v)) return 'ONE-VALUE';
          return hasSafeMajority(
            acceptors,
            events.filter((one) => one.type === 'promise').filter(({ n }) => n === event.n),
            event.v,
          )
            ? undefined
            : 'P2C';
        }
        if (event.type !== 'accepted') return undefined;
        if (events.some((one) => one.type === 'promise' && one.from === event.from && one.n > event.n)) return 'PROMISE-MONO';
        const choices = choicesOf(acceptors, [...events, event]);
        return choices.size > 1 && choices.has(event.v) ? 'AGREE' : undefined;
      }

      /** Tries every majority of those who promised. */
      function hasSafeMajority(acceptors: readonly NodeId[], promises: readonly PromiseGiven[], v: Value): boolean {
        const promisers = [...new Set(promises.map(({ from }) => from))];
        const subsets = promisers.reduce<NodeId[][]>((sets, id) => [...sets, ...sets.map((set) => [...set, id])], [[]]);
        return subsets
          .filter((set) => set.length > acceptors.length / 2)
          .some((set) => {
            const told = promises.filter(({ from, acceptedN }) => set.includes(from) && acceptedN !== null);
            return (
              told.length === 0 ||
              told
                .filter(({ acceptedN }) => told.every((one) => (one.acceptedN ?? 0) <= (acceptedN ?? 0)))
                .some(({ acceptedV }) => acceptedV === v)
            );
          });
      }

      function choicesOf(acceptors: readonly NodeId[], events: readonly PaxosEvent[]): ReadonlySet<Value> {
        const votes = events.filter((one) => one.type === 'accepted');
        const isChosen = (n: number, v: Value): boolean =>
          acceptors.filter((id) => votes.some((one) => one.from === id && one.n === n && one.v === v)).length >
          acceptors.length / 2;
        return new Set(votes.filter(({ n, v }) => isChosen(n, v)).map(({ v }) => v));
      }

      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        for (const [step, event] of events.entries()) {
          const before = events.slice(0, step);
          const violated = whatBreaks({ acceptors, events: before }, event);
          if (violated)
            return { ok: false, violated, step, witness: smallest(violated, { acceptors, events: before }, event) };
        }
        return { ok: true };
      }

      /** Leaves out what bears on something else, and then one event after the other, as long as the rule stays broken. */
      function smallest(rule: Rule, { acceptors, events }: PaxosTrace, last: PaxosEvent): readonly number[] {
        const type = { 'PROMISE-MONO': 'promise', 'ONE-VALUE': 'accept', P2C: 'promise', AGREE: 'accepted' }[rule];
        let places = [...events.keys()].filter(
          (place) =>
            events[place]?.type === type && (rule === 'AGREE' || rule === 'PROMISE-MONO' || events[place].n === last.n),
        );
        for (const place of places) {
          const fewer = places.filter((one) => one !== place);
          if (whatBreaks({ acceptors, events: fewer.map((one) => events[one] as PaxosEvent) }, last) === rule) places = fewer;
        }
        return places;
      }

      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const ballots = [...new Set(events.flatMap((event) => (event.type === 'accept' ? [event.n] : [])))];
        return ballots.map((n) => {
          const step = events.findIndex((event) => event.type === 'accept' && event.n === n);
          const told = events
            .slice(0, step)
            .flatMap((event) =>
              event.type === 'promise' && event.n === n && event.acceptedN !== null
                ? [{ from: event.from, at: event.acceptedN }]
                : [],
            );
          const forcedBy = told.filter(({ at }) => told.every((one) => one.at <= at)).map(({ from }) => from);
          return { step, n, v: (events[step] as { readonly v: Value }).v, forcedBy };
        });
      }
  - release: 0.1.0+8649c812
    text: |
      import { keyOf } from '#harness';
      import type { Explanation, ModelEvent, ModelState, NodeId, PaxosEvent, PaxosModel, PaxosTrace, PromiseGiven, Scope, SearchResult, TraceVerdict, Value } from '#harness';

      /**
       * Another correct design: layer after layer, all states that are so many events from the start; ways are kept as a parent for each
       * key. What has happened lies in a set of texts beside the state, with the checks reading it back. It keeps the first
       * counterexample, and goes on to count all states.
       */
      export function explore(model: PaxosModel, { ballots }: Scope): SearchResult {
        interface Place {
          readonly key: string;
          readonly state: ModelState;
          readonly facts: readonly PaxosEvent[];
        }
        const parents = new Map<string, { readonly from: string; readonly by: ModelEvent } | null>();
        let choices = 0;
        let counterexample: SearchResult['counterexample'] = null;
        const placeOf = (state: ModelState, facts: readonly PaxosEvent[]): Place => ({ state, facts, key: keyOf({ state, facts }) });
        const enter = (place: Place, parent: { readonly from: string; readonly by: ModelEvent } | null): boolean => {
          if (parents.has(place.key)) return false;
          parents.set(place.key, parent);
          if (choicesOf(model.acceptors, place.facts).size > 0) choices++;
          return true;
        };
        const wayTo = (key: string): ModelEvent[] => {
          const parent = parents.get(key);
          return parent ? [...wayTo(parent.from), parent.by] : [];
        };

        const start = placeOf(model.start, []);
        enter(start, null);
        for (let layer: readonly Place[] = [start]; layer.length > 0; ) {
          const next: Place[] = [];
          for (const place of layer) {
            for (const by of model.events(place.state).filter((event) => event.n <= ballots)) {
              const { state, happened } = model.step(place.state, by);
              const before = { acceptors: model.acceptors, events: place.facts };
              for (const event of happened) {
                const violated = whatBreaks(before, event);
                if (violated) counterexample ??= { violated, events: [...wayTo(place.key), by] };
                before.events = [...before.events, event];
              }
              // Sorted by text, so that the order in which things happened leaves no mark.
              const facts = [...new Map([...place.facts, ...happened].map((event) => [keyOf(event), event])).entries()].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, event]) => event);
              const reached = placeOf(state, facts);
              if (enter(reached, { from: place.key, by })) next.push(reached);
            }
          }
          layer = next;
        }
        return { states: parents.size, statesWithChoice: choices, counterexample };
      }

      type Rule = 'PROMISE-MONO' | 'ONE-VALUE' | 'P2C' | 'AGREE';

      /** The rule that this event breaks, given what was before it, in whatever order. */
      function whatBreaks({ acceptors, events }: PaxosTrace, event: PaxosEvent): Rule | undefined {
        if (event.type === 'accept') {
          if (events.some((one) => one.type === 'accept' && one.n === event.n && one.v !== event.v)) return 'ONE-VALUE';
          return hasSafeMajority(acceptors, events.filter((one) => one.type === 'promise').filter(({ n }) => n === event.n), event.v) ? undefined : 'P2C';
        }
        if (event.type !== 'accepted') return undefined;
        if (events.some((one) => one.type === 'promise' && one.from === event.from && one.n > event.n)) return 'PROMISE-MONO';
        const choices = choicesOf(acceptors, [...events, event]);
        return choices.size > 1 && choices.has(event.v) ? 'AGREE' : undefined;
      }

      /** Tries every majority of those who promised. */
      function hasSafeMajority(acceptors: readonly NodeId[], promises: readonly PromiseGiven[], v: Value): boolean {
        const promisers = [...new Set(promises.map(({ from }) => from))];
        const subsets = promisers.reduce<NodeId[][]>((sets, id) => [...sets, ...sets.map((set) => [...set, id])], [[]]);
        return subsets.filter((set) => set.length > acceptors.length / 2).some((set) => {
          const told = promises.filter(({ from, acceptedN }) => set.includes(from) && acceptedN !== null);
          return told.length === 0 || told.filter(({ acceptedN }) => told.every((one) => (one.acceptedN ?? 0) <= (acceptedN ?? 0))).some(({ acceptedV }) => acceptedV === v);
        });
      }

      function choicesOf(acceptors: readonly NodeId[], events: readonly PaxosEvent[]): ReadonlySet<Value> {
        const votes = events.filter((one) => one.type === 'accepted');
        const isChosen = (n: number, v: Value): boolean => acceptors.filter((id) => votes.some((one) => one.from === id && one.n === n && one.v === v)).length > acceptors.length / 2;
        return new Set(votes.filter(({ n, v }) => isChosen(n, v)).map(({ v }) => v));
      }

      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        for (const [step, event] of events.entries()) {
          const before = events.slice(0, step);
          const violated = whatBreaks({ acceptors, events: before }, event);
          if (violated) return { ok: false, violated, step, witness: smallest(violated, { acceptors, events: before }, event) };
        }
        return { ok: true };
      }

      /** Leaves out what bears on something else, and then one event after the other, as long as the rule stays broken. */
      function smallest(rule: Rule, { acceptors, events }: PaxosTrace, last: PaxosEvent): readonly number[] {
        const type = { 'PROMISE-MONO': 'promise', 'ONE-VALUE': 'accept', P2C: 'promise', AGREE: 'accepted' }[rule];
        let places = [...events.keys()].filter((place) => events[place]?.type === type && (rule === 'AGREE' || rule === 'PROMISE-MONO' || events[place].n === last.n));
        for (const place of places) {
          const fewer = places.filter((one) => one !== place);
          if (whatBreaks({ acceptors, events: fewer.map((one) => events[one] as PaxosEvent) }, last) === rule) places = fewer;
        }
        return places;
      }

      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const ballots = [...new Set(events.flatMap((event) => (event.type === 'accept' ? [event.n] : [])))];
        return ballots.map((n) => {
          const step = events.findIndex((event) => event.type === 'accept' && event.n === n);
          const told = events.slice(0, step).flatMap((event) => (event.type === 'promise' && event.n === n && event.acceptedN !== null ? [{ from: event.from, at: event.acceptedN }] : []));
          const forcedBy = told.filter(({ at }) => told.every((one) => one.at <= at)).map(({ from }) => from);
          return { step, n, v: (events[step] as { readonly v: Value }).v, forcedBy };
        });
      }
  - release: 0.1.0+3955a851
    text: |
      import { keyOf } from '#harness';
      import type { Explanation, ModelEvent, ModelState, NodeId, PaxosEvent, PaxosModel, PaxosTrace, PromiseGiven, Scope, SearchResult, TraceVerdict, Value } from '#harness';

      /**
       * Another correct design: layer after layer, all states that are so many events from the start; ways are kept as a parent for each
       * key. What has happened lies in a set of texts beside the state, with the checks reading it back.
       */
      export function explore(model: PaxosModel, { ballots }: Scope): SearchResult {
        interface Place {
          readonly key: string;
          readonly state: ModelState;
          readonly facts: readonly PaxosEvent[];
        }
        const parents = new Map<string, { readonly from: string; readonly by: ModelEvent } | null>();
        let choices = 0;
        const placeOf = (state: ModelState, facts: readonly PaxosEvent[]): Place => ({ state, facts, key: keyOf({ state, facts }) });
        const enter = (place: Place, parent: { readonly from: string; readonly by: ModelEvent } | null): boolean => {
          if (parents.has(place.key)) return false;
          parents.set(place.key, parent);
          if (choicesOf(model.acceptors, place.facts).size > 0) choices++;
          return true;
        };
        const wayTo = (key: string): ModelEvent[] => {
          const parent = parents.get(key);
          return parent ? [...wayTo(parent.from), parent.by] : [];
        };

        const start = placeOf(model.start, []);
        enter(start, null);
        for (let layer: readonly Place[] = [start]; layer.length > 0; ) {
          const next: Place[] = [];
          for (const place of layer) {
            for (const by of model.events(place.state).filter((event) => event.n <= ballots)) {
              const { state, happened } = model.step(place.state, by);
              const before = { acceptors: model.acceptors, events: place.facts };
              for (const event of happened) {
                const violated = whatBreaks(before, event);
                if (violated) return { states: parents.size, statesWithChoice: choices, counterexample: { violated, events: [...wayTo(place.key), by] } };
              }
              // Sorted by text, so that the order in which things happened leaves no mark.
              const facts = [...new Map([...place.facts, ...happened].map((event) => [keyOf(event), event])).entries()].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, event]) => event);
              const reached = placeOf(state, facts);
              if (enter(reached, { from: place.key, by })) next.push(reached);
            }
          }
          layer = next;
        }
        return { states: parents.size, statesWithChoice: choices, counterexample: null };
      }

      type Rule = 'PROMISE-MONO' | 'ONE-VALUE' | 'P2C' | 'AGREE';

      /** The rule that this event breaks, given what was before it, in whatever order. */
      function whatBreaks({ acceptors, events }: PaxosTrace, event: PaxosEvent): Rule | undefined {
        if (event.type === 'accept') {
          if (events.some((one) => one.type === 'accept' && one.n === event.n && one.v !== event.v)) return 'ONE-VALUE';
          return hasSafeMajority(acceptors, events.filter((one) => one.type === 'promise').filter(({ n }) => n === event.n), event.v) ? undefined : 'P2C';
        }
        if (event.type !== 'accepted') return undefined;
        if (events.some((one) => one.type === 'promise' && one.from === event.from && one.n > event.n)) return 'PROMISE-MONO';
        const choices = choicesOf(acceptors, [...events, event]);
        return choices.size > 1 && choices.has(event.v) ? 'AGREE' : undefined;
      }

      /** Tries every majority of those who promised. */
      function hasSafeMajority(acceptors: readonly NodeId[], promises: readonly PromiseGiven[], v: Value): boolean {
        const promisers = [...new Set(promises.map(({ from }) => from))];
        const subsets = promisers.reduce<NodeId[][]>((sets, id) => [...sets, ...sets.map((set) => [...set, id])], [[]]);
        return subsets.filter((set) => set.length > acceptors.length / 2).some((set) => {
          const told = promises.filter(({ from, acceptedN }) => set.includes(from) && acceptedN !== null);
          return told.length === 0 || told.filter(({ acceptedN }) => told.every((one) => (one.acceptedN ?? 0) <= (acceptedN ?? 0))).some(({ acceptedV }) => acceptedV === v);
        });
      }

      function choicesOf(acceptors: readonly NodeId[], events: readonly PaxosEvent[]): ReadonlySet<Value> {
        const votes = events.filter((one) => one.type === 'accepted');
        const isChosen = (n: number, v: Value): boolean => acceptors.filter((id) => votes.some((one) => one.from === id && one.n === n && one.v === v)).length > acceptors.length / 2;
        return new Set(votes.filter(({ n, v }) => isChosen(n, v)).map(({ v }) => v));
      }

      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        for (const [step, event] of events.entries()) {
          const before = events.slice(0, step);
          const violated = whatBreaks({ acceptors, events: before }, event);
          if (violated) return { ok: false, violated, step, witness: smallest(violated, { acceptors, events: before }, event) };
        }
        return { ok: true };
      }

      /** Leaves out what bears on something else, and then one event after the other, as long as the rule stays broken. */
      function smallest(rule: Rule, { acceptors, events }: PaxosTrace, last: PaxosEvent): readonly number[] {
        const type = { 'PROMISE-MONO': 'promise', 'ONE-VALUE': 'accept', P2C: 'promise', AGREE: 'accepted' }[rule];
        let places = [...events.keys()].filter((place) => events[place]?.type === type && (rule === 'AGREE' || rule === 'PROMISE-MONO' || events[place].n === last.n));
        for (const place of places) {
          const fewer = places.filter((one) => one !== place);
          if (whatBreaks({ acceptors, events: fewer.map((one) => events[one] as PaxosEvent) }, last) === rule) places = fewer;
        }
        return places;
      }

      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const ballots = [...new Set(events.flatMap((event) => (event.type === 'accept' ? [event.n] : [])))];
        return ballots.map((n) => {
          const step = events.findIndex((event) => event.type === 'accept' && event.n === n);
          const told = events.slice(0, step).flatMap((event) => (event.type === 'promise' && event.n === n && event.acceptedN !== null ? [{ from: event.from, at: event.acceptedN }] : []));
          const forcedBy = told.filter(({ at }) => told.every((one) => one.at <= at)).map(({ from }) => from);
          return { step, n, v: (events[step] as { readonly v: Value }).v, forcedBy };
        });
      }
solutions/task-13-paxos-safety/accepted/safe-votes.ts:
  - release: 0.1.0+de4fee02
    textDigest: bd19b32fe99a1322eaafbb8f72f710de7d2bc3d0
  - release: 0.1.0+ea5a8d83
    text: |
      import { keyOf, SearchQueue } from '#harness';
      import type {
        BallotNumber,
        Explanation,
        ModelEvent,
        ModelState,
        NodeId,
        PaxosEvent,
        PaxosModel,
        PaxosTrace,
        Scope,
        SearchResult,
        TraceVerdict,
        Value,
        Violated,
      } from '#harness';

      /**
       * Another correct design, after the TLA+ module Voting: not by what promises tell, but by votes. A value is safe under a
       * ballot if under each lower one a majority has voted for it, or not at all and never will. The history is kept folded.
       */
      interface Ledger {
        /** Ballot, voter and value. */
        readonly votes: ReadonlyMap<BallotNumber, ReadonlyMap<NodeId, Value>>;
        /** For each acceptor, what it has promised, and nothing lower. */
        readonly promised: Readonly<Record<NodeId, BallotNumber>>;
        readonly proposed: ReadonlyMap<BallotNumber, Value>;
      }

      const empty: Ledger = { votes: new Map(), promised: {}, proposed: new Map() };

      type Rule = Violated['violated'];

      function brokenBy(acceptors: readonly NodeId[], ledger: Ledger, event: PaxosEvent): Rule | undefined {
        if (event.type === 'promise') return undefined;
        const { n, v } = event;
        if (event.type === 'accept') {
          if (ledger.proposed.has(n) && ledger.proposed.get(n) !== v) return 'ONE-VALUE';
          return isSafeAt(acceptors, ledger, n, v) ? undefined : 'P2C';
        }
        if ((ledger.promised[event.from] ?? 0) > n) return 'PROMISE-MONO';
        const after = chosen(acceptors, enter(ledger, event));
        return after.length > 1 && after.includes(v) ? 'AGREE' : undefined;
      }

      function isSafeAt(acceptors: readonly NodeId[], { votes, promised }: Ledger, n: BallotNumber, v: Value): boolean {
        for (let lower = 1; lower < n; lower++) {
          const there = votes.get(lower);
          // A vote under a higher ballot is a promise, too.
          const bound = (id: NodeId): BallotNumber =>
            Math.max(promised[id] ?? 0, ...[...votes].flatMap(([ballot, by]) => (by.has(id) ? [ballot] : [])));
          const willing = acceptors.filter((id) => (there?.has(id) ? there.get(id) === v : bound(id) > lower));
          if (willing.length * 2 <= acceptors.length) return false;
        }
        return true;
      }

      function enter({ votes, promised, proposed }: Ledger, event: PaxosEvent): Ledger {
        switch (event.type) {
          case 'promise':
            return { votes, proposed, promised: { ...promised, [event.from]: Math.max(promised[event.from] ?? 0, event.n) } };
          case 'accept':
            return { votes, promised, proposed: new Map(proposed).set(event.n, event.v) };
          case 'accepted':
            return {
              promised,
              proposed,
              votes: new Map(votes).set(event.n, new Map(votes.get(event.n)).set(event.from, event.v)),
            };
        }
      }

      /** The different values that have a majority under one ballot. */
      function chosen(acceptors: readonly NodeId[], { votes }: Ledger): readonly Value[] {
        const values = [...votes.values()].flatMap((by) =>
          [...new Set(by.values())].filter((v) => 2 * [...by.values()].filter((one) => one === v).length > acceptors.length),
        );
        return [...new Set(values)];
      }

      export const checkTrace = ({ acceptors, events }: PaxosTrace): TraceVerdict => {
        let ledger = empty;
        for (const [step, event] of events.entries()) {
          const violated = brokenBy(acceptors, ledger, event);
          if (violated) return { ok: false, violated, step, witness: witnessOf(violated, events, step) };
          ledger = enter(ledger, event);
        }
        return { ok: true };
      };

      function witnessOf(rule: Rule, events: readonly PaxosEvent[], step: number): readonly number[] {
        const last = events[step] as PaxosEvent;
        const bears: Readonly<Record<Rule, (event: PaxosEvent) => boolean>> = {
          'PROMISE-MONO': (event) => event.type === 'promise' && last.type === 'accepted' && event.from === last.from,
          'ONE-VALUE': (event) => event.type === 'accept' && event.n === last.n,
          P2C: (event) => event.type !== 'accept',
          AGREE: (event) => event.type === 'accepted',
        };
        return events.slice(0, step).flatMap((event, place) => (bears[rule](event) ? [place] : []));
      }

      interface Node {
        readonly state: ModelState;
        readonly ledger: Ledger;
        readonly way: readonly ModelEvent[];
      }

      export const explore = (model: PaxosModel, scope: Scope): SearchResult => {
        const { acceptors } = model;
        const open = new SearchQueue<Node>();
        const seen = new Map<string, Node>();
        const discover = (node: Node): void => {
          const key = keyOf([node.state, node.ledger]);
          if (seen.has(key)) return;
          seen.set(key, node);
          open.add(node);
        };
        const result = (counterexample: SearchResult['counterexample']): SearchResult => ({
          states: seen.size,
          statesWithChoice: [...seen.values()].filter(({ ledger }) => chosen(acceptors, ledger).length > 0).length,
          counterexample,
        });
        discover({ state: model.start, ledger: empty, way: [] });
        while (open.size > 0) {
          const node = open.takeLast() as Node;
          for (const event of model.events(node.state)) {
            if (event.n > scope.ballots) continue;
            const { state, happened } = model.step(node.state, event);
            const way = [...node.way, event];
            let { ledger } = node;
            for (const one of happened) {
              const violated = brokenBy(acceptors, ledger, one);
              if (violated) return result({ violated, events: way });
              ledger = enter(ledger, one);
            }
            discover({ state, ledger, way });
          }
        }
        return result(null);
      };

      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const told = new Map<BallotNumber, { readonly highest: BallotNumber; readonly by: readonly NodeId[] }>();
        const explanations: Explanation[] = [];
        for (const [step, event] of events.entries()) {
          if (event.type === 'promise' && event.acceptedN !== null) {
            const { highest, by } = told.get(event.n) ?? { highest: 0, by: [] };
            if (event.acceptedN > highest) told.set(event.n, { highest: event.acceptedN, by: [event.from] });
            else if (event.acceptedN === highest) told.set(event.n, { highest, by: [...by, event.from] });
          }
          if (event.type === 'accept' && !explanations.some(({ n }) => n === event.n)) {
            explanations.push({ step, n: event.n, v: event.v, forcedBy: told.get(event.n)?.by ?? [] });
          }
        }
        return explanations;
      }
  - release: 0.1.0+3955a851
    text: |
      import { keyOf, SearchQueue } from '#harness';
      import type { BallotNumber, Explanation, ModelEvent, ModelState, NodeId, PaxosEvent, PaxosModel, PaxosTrace, Scope, SearchResult, TraceVerdict, Value, Violated } from '#harness';

      /**
       * Another correct design, after the TLA+ module Voting: not by what promises tell, but by votes. A value is safe under a
       * ballot if under each lower one a majority has voted for it, or not at all and never will. The history is kept folded.
       */
      interface Ledger {
        /** Ballot, voter and value. */
        readonly votes: ReadonlyMap<BallotNumber, ReadonlyMap<NodeId, Value>>;
        /** For each acceptor, what it has promised, and nothing lower. */
        readonly promised: Readonly<Record<NodeId, BallotNumber>>;
        readonly proposed: ReadonlyMap<BallotNumber, Value>;
      }

      const empty: Ledger = { votes: new Map(), promised: {}, proposed: new Map() };

      type Rule = Violated['violated'];

      function brokenBy(acceptors: readonly NodeId[], ledger: Ledger, event: PaxosEvent): Rule | undefined {
        if (event.type === 'promise') return undefined;
        const { n, v } = event;
        if (event.type === 'accept') {
          if (ledger.proposed.has(n) && ledger.proposed.get(n) !== v) return 'ONE-VALUE';
          return isSafeAt(acceptors, ledger, n, v) ? undefined : 'P2C';
        }
        if ((ledger.promised[event.from] ?? 0) > n) return 'PROMISE-MONO';
        const after = chosen(acceptors, enter(ledger, event));
        return after.length > 1 && after.includes(v) ? 'AGREE' : undefined;
      }

      function isSafeAt(acceptors: readonly NodeId[], { votes, promised }: Ledger, n: BallotNumber, v: Value): boolean {
        for (let lower = 1; lower < n; lower++) {
          const there = votes.get(lower);
          // A vote under a higher ballot is a promise, too.
          const bound = (id: NodeId): BallotNumber => Math.max(promised[id] ?? 0, ...[...votes].flatMap(([ballot, by]) => (by.has(id) ? [ballot] : [])));
          const willing = acceptors.filter((id) => (there?.has(id) ? there.get(id) === v : bound(id) > lower));
          if (willing.length * 2 <= acceptors.length) return false;
        }
        return true;
      }

      function enter({ votes, promised, proposed }: Ledger, event: PaxosEvent): Ledger {
        switch (event.type) {
          case 'promise':
            return { votes, proposed, promised: { ...promised, [event.from]: Math.max(promised[event.from] ?? 0, event.n) } };
          case 'accept':
            return { votes, promised, proposed: new Map(proposed).set(event.n, event.v) };
          case 'accepted':
            return { promised, proposed, votes: new Map(votes).set(event.n, new Map(votes.get(event.n)).set(event.from, event.v)) };
        }
      }

      /** The different values that have a majority under one ballot. */
      function chosen(acceptors: readonly NodeId[], { votes }: Ledger): readonly Value[] {
        const values = [...votes.values()].flatMap((by) => [...new Set(by.values())].filter((v) => 2 * [...by.values()].filter((one) => one === v).length > acceptors.length));
        return [...new Set(values)];
      }

      export const checkTrace = ({ acceptors, events }: PaxosTrace): TraceVerdict => {
        let ledger = empty;
        for (const [step, event] of events.entries()) {
          const violated = brokenBy(acceptors, ledger, event);
          if (violated) return { ok: false, violated, step, witness: witnessOf(violated, events, step) };
          ledger = enter(ledger, event);
        }
        return { ok: true };
      };

      function witnessOf(rule: Rule, events: readonly PaxosEvent[], step: number): readonly number[] {
        const last = events[step] as PaxosEvent;
        const bears: Readonly<Record<Rule, (event: PaxosEvent) => boolean>> = {
          'PROMISE-MONO': (event) => event.type === 'promise' && last.type === 'accepted' && event.from === last.from,
          'ONE-VALUE': (event) => event.type === 'accept' && event.n === last.n,
          P2C: (event) => event.type !== 'accept',
          AGREE: (event) => event.type === 'accepted',
        };
        return events.slice(0, step).flatMap((event, place) => (bears[rule](event) ? [place] : []));
      }

      interface Node {
        readonly state: ModelState;
        readonly ledger: Ledger;
        readonly way: readonly ModelEvent[];
      }

      export const explore = (model: PaxosModel, scope: Scope): SearchResult => {
        const { acceptors } = model;
        const open = new SearchQueue<Node>();
        const seen = new Map<string, Node>();
        const discover = (node: Node): void => {
          const key = keyOf([node.state, node.ledger]);
          if (seen.has(key)) return;
          seen.set(key, node);
          open.add(node);
        };
        const result = (counterexample: SearchResult['counterexample']): SearchResult => ({
          states: seen.size,
          statesWithChoice: [...seen.values()].filter(({ ledger }) => chosen(acceptors, ledger).length > 0).length,
          counterexample,
        });
        discover({ state: model.start, ledger: empty, way: [] });
        while (open.size > 0) {
          const node = open.takeLast() as Node;
          for (const event of model.events(node.state)) {
            if (event.n > scope.ballots) continue;
            const { state, happened } = model.step(node.state, event);
            const way = [...node.way, event];
            let { ledger } = node;
            for (const one of happened) {
              const violated = brokenBy(acceptors, ledger, one);
              if (violated) return result({ violated, events: way });
              ledger = enter(ledger, one);
            }
            discover({ state, ledger, way });
          }
        }
        return result(null);
      };

      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const told = new Map<BallotNumber, { readonly highest: BallotNumber; readonly by: readonly NodeId[] }>();
        const explanations: Explanation[] = [];
        for (const [step, event] of events.entries()) {
          if (event.type === 'promise' && event.acceptedN !== null) {
            const { highest, by } = told.get(event.n) ?? { highest: 0, by: [] };
            if (event.acceptedN > highest) told.set(event.n, { highest: event.acceptedN, by: [event.from] });
            else if (event.acceptedN === highest) told.set(event.n, { highest, by: [...by, event.from] });
          }
          if (event.type === 'accept' && !explanations.some(({ n }) => n === event.n)) {
            explanations.push({ step, n: event.n, v: event.v, forcedBy: told.get(event.n)?.by ?? [] });
          }
        }
        return explanations;
      }
solutions/task-13-paxos-safety/accepted/short.ts:
  - release: 1.1.0
    textDigest: 397c9dd54e8fab67e631cef2765001c1b913aba1
solutions/task-13-paxos-safety/paxos-safety.ts:
  - release: 0.1.0+8bdb4d0c
    textDigest: 45609904a4d980ceef504209f88a653d69c7c632
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 13: Paxos safety.
      //
      // An acceptor keeps only its last vote, so the rules are checked on the history of a run, not on its final state. Each
      // event is compared with the earlier events. The breadth-first search applies the same check to every event that a step
      // of the model adds.
      //
      // Lesson steps: 1 checkTrace, checkProposal, checkVote; 2 checkVote, findChoices; 3 checkProposal, isSafe; 4 explain;
      // 5 explore.

      import {
        keyOf,
        SearchQueue,
        type BallotNumber,
        type Explanation,
        type ModelEvent,
        type ModelState,
        type NodeId,
        type PaxosEvent,
        type PaxosModel,
        type PaxosTrace,
        type PromiseGiven,
        type Scope,
        type SearchResult,
        type TraceVerdict,
        type Value,
        type ValueProposed,
        type Violated,
        type VoteCast,
      } from '#harness';

      /**
       * Judges the complete history of a run: whether PROMISE-MONO, ONE-VALUE, P2C and AGREE hold, or which of them is
       * broken, and by which event. Paxos Made Simple §2.2 (P1a, P2c).
       */
      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        for (let step = 0; step < events.length; step++) {
          const violation = violationAt(acceptors, events, step);
          if (violation) return violation;
        }
        return { ok: true };
      }

      /** Checks the event at index `step` against the earlier events. Returns undefined if it breaks no rule. */
      function violationAt(acceptors: readonly NodeId[], events: readonly PaxosEvent[], step: number): Violated | undefined {
        const event = events[step];
        const earlier = events.slice(0, step);
        if (event?.type === 'accept') return checkProposal(acceptors, earlier, event);
        if (event?.type === 'accepted') return checkVote(acceptors, earlier, event);
        // No rule restricts promises: an acceptor may promise ballots in any order.
        return undefined;
      }

      /** Checks ONE-VALUE and P2C for a proposal that directly follows the events in `earlier`. */
      function checkProposal(
        acceptors: readonly NodeId[],
        earlier: readonly PaxosEvent[],
        { n, v }: ValueProposed,
      ): Violated | undefined {
        const step = earlier.length;
        // Repeating a proposal is allowed. Only a different value under the same ballot is a conflict.
        const conflicts = indicesWhere(earlier, (event) => event.type === 'accept' && event.n === n && event.v !== v);
        if (conflicts.length > 0) return { ok: false, violated: 'ONE-VALUE', step, witness: conflicts };

        const promiseIndices = indicesWhere(earlier, (event) => event.type === 'promise' && event.n === n);
        const promises = promiseIndices.map((index) => earlier[index] as PromiseGiven);
        if (!isSafe(acceptors, promises, v)) return { ok: false, violated: 'P2C', step, witness: promiseIndices };
        return undefined;
      }

      /** Checks PROMISE-MONO and AGREE for a vote that directly follows the events in `earlier`. */
      function checkVote(acceptors: readonly NodeId[], earlier: readonly PaxosEvent[], vote: VoteCast): Violated | undefined {
        const step = earlier.length;
        const { from, n } = vote;
        // An acceptor must not vote below a ballot that it has promised. Its promise didn't report this vote, so that
        // ballot's proposer could pick a different value (Paxos Made Simple §2.2, P1a).
        const higherPromises = indicesWhere(
          earlier,
          (event) => event.type === 'promise' && event.from === from && event.n > n,
        );
        if (higherPromises.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness: higherPromises };

        const choices = findChoices(acceptors, [...earlier, vote]);
        const thisChoice = choices.find(({ indices }) => indices.includes(step));
        // A vote for a different value is allowed as long as that value has no majority.
        if (!thisChoice) return undefined;
        // Choosing the same value again under another ballot is allowed too (Paxos Made Simple §2.2, P2).
        const otherChoice = choices.find(({ v }) => v !== thisChoice.v);
        if (!otherChoice) return undefined;
        const witness = [...thisChoice.indices, ...otherChoice.indices].filter((index) => index !== step);
        return { ok: false, violated: 'AGREE', step, witness: witness.sort((a, b) => a - b) };
      }

      /** The votes for one value under one ballot. */
      interface VoteGroup {
        readonly v: Value;
        readonly voters: Set<NodeId>;
        /** The indices of the votes in the history. */
        readonly indices: number[];
      }

      /** Returns the groups that have votes from a majority. A vote counts even if its acceptor has voted again since. */
      function findChoices(acceptors: readonly NodeId[], events: readonly PaxosEvent[]): readonly VoteGroup[] {
        const groups = new Map<string, VoteGroup>();
        for (const [index, event] of events.entries()) {
          if (event.type !== 'accepted') continue;
          // Votes for the same value under different ballots don't add up (Paxos Made Simple §2.2, §2.3).
          const key = keyOf([event.n, event.v]);
          const group = groups.get(key) ?? { v: event.v, voters: new Set(), indices: [] };
          groups.set(key, group);
          group.indices.push(index);
          group.voters.add(event.from);
        }
        return [...groups.values()].filter(({ voters }) => isMajority(acceptors, voters));
      }

      /** Ballots start at 1, so this number ranks a promise that reports no vote below all others. */
      const NO_VOTE = 0;

      /**
       * Whether the promises of some majority allow the value `v`. The proposer may have received only that majority's
       * promises, so a higher vote in another promise is no violation. Paxos Made Simple §2.2 (P2c).
       */
      function isSafe(acceptors: readonly NodeId[], promises: readonly PromiseGiven[], v: Value): boolean {
        const hasMajorityAtMost = (ballot: BallotNumber): boolean => {
          const senders = promises.filter(({ acceptedN }) => (acceptedN ?? NO_VOTE) <= ballot).map(({ from }) => from);
          return isMajority(acceptors, senders);
        };
        // If a majority reported no vote, the proposer may pick any value.
        if (hasMajorityAtMost(NO_VOTE)) return true;
        // Otherwise, some promise must report a vote (m, v), and each acceptor of a majority must report no vote or a ballot
        // of at most m.
        return promises.some(
          ({ acceptedN, acceptedV }) => acceptedN !== null && acceptedV === v && hasMajorityAtMost(acceptedN),
        );
      }

      /** Whether `ids` holds more than half of the acceptors. Events may repeat, so each acceptor counts once. */
      function isMajority(acceptors: readonly NodeId[], ids: Iterable<NodeId>): boolean {
        return 2 * new Set(ids).size > acceptors.length;
      }

      /** Returns the indices of the matching events, in ascending order. */
      function indicesWhere(events: readonly PaxosEvent[], matches: (event: PaxosEvent) => boolean): readonly number[] {
        return [...events.keys()].filter((index) => matches(events[index] as PaxosEvent));
      }

      /** A reachable state, with the history and the model events that led to it. */
      interface Visit {
        readonly state: ModelState;
        readonly history: readonly PaxosEvent[];
        readonly path: readonly ModelEvent[];
      }

      /**
       * Tries everything that can happen in a protocol within the scope, and returns events that lead to a broken rule,
       * if there are any. From #harness, `SearchQueue` holds the states that are still to be explored, and `keyOf` makes
       * keys of those that you have seen.
       */
      export function explore(model: PaxosModel, scope: Scope): SearchResult {
        // The queue holds visits: each is a state together with the history that led to it.
        const queue = new SearchQueue<Visit>();
        const seen = new Set<string>();
        let statesWithChoice = 0;
        const addIfNew = (visit: Visit): void => {
          // The state omits overwritten votes, so the key includes the history. It does so as a set, because each order of
          // the same events would otherwise be explored separately.
          const key = keyOf([visit.state, new Set(visit.history.map(keyOf))]);
          if (seen.has(key)) return;
          seen.add(key);
          if (findChoices(model.acceptors, visit.history).length > 0) statesWithChoice++;
          queue.add(visit);
        };

        addIfNew({ state: model.start, history: [], path: [] });
        for (let visit = queue.take(); visit; visit = queue.take()) {
          for (const event of model.events(visit.state)) {
            // A proposer can always start a higher ballot, so the search would never end without this limit.
            if (event.n > scope.ballots) continue;
            const { state, happened } = model.step(visit.state, event);
            const history = [...visit.history, ...happened];
            const path = [...visit.path, event];
            // Check the new events before looking up the key. Repeating an old vote may leave the key unchanged, but it
            // breaks PROMISE-MONO if the acceptor has promised a higher ballot since its first vote.
            for (let step = visit.history.length; step < history.length; step++) {
              const violation = violationAt(model.acceptors, history, step);
              if (violation) {
                const counterexample = { violated: violation.violated, events: path };
                return { states: seen.size, statesWithChoice, counterexample };
              }
            }
            addIfNew({ state, history, path });
          }
        }
        return { states: seen.size, statesWithChoice, counterexample: null };
      }

      /**
       * For each ballot that proposed something: the acceptors that forced its value, because their promises told of the
       * highest ballot. Paxos Made Simple §2.2 (P2c).
       */
      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const explained = new Set<BallotNumber>();
        const explanations: Explanation[] = [];
        for (const [step, event] of events.entries()) {
          if (event.type !== 'accept' || explained.has(event.n)) continue;
          const { n, v } = event;
          explained.add(n);
          // The proposer can't have seen a promise that came after its proposal.
          explanations.push({ step, n, v, forcedBy: highestReporters(events.slice(0, step), n) });
        }
        return explanations;
      }

      /** Returns the acceptors whose promises for ballot `n` report the highest vote, or [] if no promise reports a vote. */
      function highestReporters(events: readonly PaxosEvent[], n: BallotNumber): readonly NodeId[] {
        const promises = events.filter((event): event is PromiseGiven => event.type === 'promise' && event.n === n);
        const highest = Math.max(NO_VOTE, ...promises.map(({ acceptedN }) => acceptedN ?? NO_VOTE));
        const reporters = promises.filter(({ acceptedN }) => acceptedN === highest).map(({ from }) => from);
        return [...new Set(reporters)];
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        keyOf,
        SearchQueue,
        type BallotNumber,
        type Explanation,
        type ModelEvent,
        type ModelState,
        type NodeId,
        type PaxosEvent,
        type PaxosModel,
        type PaxosTrace,
        type PromiseGiven,
        type Scope,
        type SearchResult,
        type TraceVerdict,
        type Value,
        type Violated,
      } from '#harness';

      /**
       * Judges the complete history of a run: whether PROMISE-MONO, ONE-VALUE, P2C and AGREE hold, or which of them is
       * broken, and by which event. Paxos Made Simple §2.2 (P1a, P2c).
       */
      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        for (let step = 0; step < events.length; step++) {
          const found = violationAt(acceptors, events, step);
          if (found) return found;
        }
        return { ok: true };
      }

      /** Whether the event at `step` breaks a rule, given those before it. */
      function violationAt(acceptors: readonly NodeId[], events: readonly PaxosEvent[], step: number): Violated | undefined {
        const event = events[step];
        switch (event?.type) {
          case 'accept': {
            const { n, v } = event;
            const others = placesOf(events, step, (one) => one.type === 'accept' && one.n === n && one.v !== v);
            if (others.length > 0) return { ok: false, violated: 'ONE-VALUE', step, witness: others };
            const places = placesOf(events, step, (one) => one.type === 'promise' && one.n === n);
            const promises = places.map((place) => events[place] as PromiseGiven);
            return isSafe(acceptors, promises, v) ? undefined : { ok: false, violated: 'P2C', step, witness: places };
          }
          case 'accepted': {
            const { from, n } = event;
            const higher = placesOf(events, step, (one) => one.type === 'promise' && one.from === from && one.n > n);
            if (higher.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness: higher };
            return secondChoice(acceptors, events, step);
          }
          default:
            return undefined;
        }
      }

      function placesOf(
        events: readonly PaxosEvent[],
        before: number,
        is: (event: PaxosEvent) => boolean,
      ): readonly number[] {
        return [...events.keys()].filter((place) => place < before && is(events[place] as PaxosEvent));
      }

      function isMajority(acceptors: readonly NodeId[], some: Iterable<NodeId>): boolean {
        return 2 * new Set(some).size > acceptors.length;
      }

      /** Whether some majority of the promises leaves the value free, or has it under the highest ballot that it tells of. */
      function isSafe(acceptors: readonly NodeId[], promises: readonly PromiseGiven[], v: Value): boolean {
        const tops: (PromiseGiven | undefined)[] = [
          undefined,
          ...promises.filter((one) => one.acceptedN !== null && one.acceptedV === v),
        ];
        return tops.some((top) =>
          isMajority(
            acceptors,
            promises.filter((one) => (one.acceptedN ?? 0) <= (top?.acceptedN ?? 0)).map(({ from }) => from),
          ),
        );
      }

      /** Whether the vote at `step` makes a second value chosen, whatever the acceptors hold by now. */
      function secondChoice(acceptors: readonly NodeId[], events: readonly PaxosEvent[], step: number): Violated | undefined {
        const choices = choicesIn(acceptors, events.slice(0, step + 1));
        const mine = choices.find(({ places }) => places.includes(step));
        const other = mine && choices.find(({ v }) => v !== mine.v);
        if (!other) return undefined;
        return {
          ok: false,
          violated: 'AGREE',
          step,
          witness: [...mine.places, ...other.places].filter((place) => place !== step).sort((a, b) => a - b),
        };
      }

      interface Choice {
        readonly v: Value;
        /** Where the votes stand in the history. */
        readonly places: readonly number[];
      }

      /** What majorities have accepted, each under one ballot. */
      function choicesIn(acceptors: readonly NodeId[], events: readonly PaxosEvent[]): readonly Choice[] {
        const votes = new Map<string, { readonly v: Value; readonly places: number[]; readonly by: Set<NodeId> }>();
        for (const [place, event] of events.entries()) {
          if (event.type !== 'accepted') continue;
          const key = keyOf([event.n, event.v]);
          const vote = votes.get(key) ?? { v: event.v, places: [], by: new Set() };
          votes.set(key, vote);
          vote.places.push(place);
          vote.by.add(event.from);
        }
        return [...votes.values()].filter(({ by }) => isMajority(acceptors, by));
      }

      /** A state that can be reached, with what happened on the way to it. */
      interface Visit {
        readonly state: ModelState;
        readonly past: readonly PaxosEvent[];
        /** The event that led here, and from where. */
        readonly by?: { readonly event: ModelEvent; readonly from: Visit };
      }

      /**
       * Tries everything that can happen in a protocol within the scope, and returns events that lead to a broken rule,
       * if there are any. From #harness, `SearchQueue` holds the states that are still to be explored, and `keyOf` makes
       * keys of those that you have seen.
       */
      export function explore(model: PaxosModel, scope: Scope): SearchResult {
        const queue = new SearchQueue<Visit>();
        const seen = new Set<string>();
        let statesWithChoice = 0;
        const meet = (visit: Visit): void => {
          // The state alone won't do: a vote that was overwritten is gone from it, but it was cast.
          const key = keyOf([visit.state, visit.past.map(keyOf).sort()]);
          if (seen.has(key)) return;
          seen.add(key);
          if (choicesIn(model.acceptors, visit.past).length > 0) statesWithChoice++;
          queue.add(visit);
        };
        meet({ state: model.start, past: [] });
        for (let visit = queue.take(); visit; visit = queue.take()) {
          for (const event of model.events(visit.state)) {
            if (event.n > scope.ballots) continue;
            const { state, happened } = model.step(visit.state, event);
            const next: Visit = { state, past: withNew(visit.past, happened), by: { event, from: visit } };
            for (let step = visit.past.length; step < next.past.length; step++) {
              const found = violationAt(model.acceptors, next.past, step);
              if (found)
                return {
                  states: seen.size,
                  statesWithChoice,
                  counterexample: { violated: found.violated, events: wayTo(next) },
                };
            }
            meet(next);
          }
        }
        return { states: seen.size, statesWithChoice, counterexample: null };
      }

      /** Appends the events that need judging. A repeated one doesn't, unless it is a vote that now breaks a promise. */
      function withNew(past: readonly PaxosEvent[], happened: readonly PaxosEvent[]): readonly PaxosEvent[] {
        const known = new Set(past.map(keyOf));
        for (const [i, vote] of happened.entries()) {
          if (vote.type !== 'accepted') continue;
          const earlier = [...past, ...happened.slice(0, i)];
          if (earlier.some((given) => given.type === 'promise' && given.from === vote.from && given.n > vote.n))
            known.delete(keyOf(vote));
        }
        return [...past, ...happened.filter((one) => !known.has(keyOf(one)))];
      }

      function wayTo(visit: Visit): readonly ModelEvent[] {
        const events: ModelEvent[] = [];
        for (let one = visit; one.by; one = one.by.from) events.unshift(one.by.event);
        return events;
      }

      /**
       * For each ballot that proposed something: the acceptors that forced its value, because their promises told of the
       * highest ballot. Paxos Made Simple §2.2 (P2c).
       */
      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const explained = new Set<BallotNumber>();
        return [...events.entries()].flatMap(([step, event]): readonly Explanation[] => {
          if (event.type !== 'accept' || explained.has(event.n)) return [];
          const { n, v } = event;
          explained.add(n);
          const promises = events
            .slice(0, step)
            .filter((one): one is PromiseGiven => one.type === 'promise' && one.n === n && one.acceptedN !== null);
          const highest = Math.max(0, ...promises.map(({ acceptedN }) => acceptedN ?? 0));
          const forcedBy = promises.filter(({ acceptedN }) => acceptedN === highest).map(({ from }) => from);
          return [{ step, n, v, forcedBy: [...new Set(forcedBy)] }];
        });
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        keyOf,
        SearchQueue,
        type BallotNumber,
        type Explanation,
        type ModelEvent,
        type ModelState,
        type NodeId,
        type PaxosEvent,
        type PaxosModel,
        type PaxosTrace,
        type PromiseGiven,
        type Scope,
        type SearchResult,
        type TraceVerdict,
        type Value,
        type Violated,
      } from '#harness';

      /**
       * Judges the complete history of a run: whether PROMISE-MONO, ONE-VALUE, P2C and AGREE hold, or which of them is
       * broken, and by which event. Paxos Made Simple §2.2 (P1a, P2c).
       */
      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        for (let step = 0; step < events.length; step++) {
          const found = violationAt(acceptors, events, step);
          if (found) return found;
        }
        return { ok: true };
      }

      /** Whether the event at `step` breaks a rule, given those before it. */
      function violationAt(acceptors: readonly NodeId[], events: readonly PaxosEvent[], step: number): Violated | undefined {
        const event = events[step];
        switch (event?.type) {
          case 'accept': {
            const { n, v } = event;
            const others = placesOf(events, step, (one) => one.type === 'accept' && one.n === n && one.v !== v);
            if (others.length > 0) return { ok: false, violated: 'ONE-VALUE', step, witness: others };
            const places = placesOf(events, step, (one) => one.type === 'promise' && one.n === n);
            const promises = places.map((place) => events[place] as PromiseGiven);
            return isSafe(acceptors, promises, v) ? undefined : { ok: false, violated: 'P2C', step, witness: places };
          }
          case 'accepted': {
            const { from, n } = event;
            const higher = placesOf(events, step, (one) => one.type === 'promise' && one.from === from && one.n > n);
            if (higher.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness: higher };
            return secondChoice(acceptors, events, step);
          }
          default:
            return undefined;
        }
      }

      function placesOf(events: readonly PaxosEvent[], before: number, is: (event: PaxosEvent) => boolean): readonly number[] {
        return [...events.keys()].filter((place) => place < before && is(events[place] as PaxosEvent));
      }

      function isMajority(acceptors: readonly NodeId[], some: Iterable<NodeId>): boolean {
        return 2 * new Set(some).size > acceptors.length;
      }

      /** Whether some majority of the promises leaves the value free, or has it under the highest ballot that it tells of. */
      function isSafe(acceptors: readonly NodeId[], promises: readonly PromiseGiven[], v: Value): boolean {
        const tops: (PromiseGiven | undefined)[] = [undefined, ...promises.filter((one) => one.acceptedN !== null && one.acceptedV === v)];
        return tops.some((top) => isMajority(acceptors, promises.filter((one) => (one.acceptedN ?? 0) <= (top?.acceptedN ?? 0)).map(({ from }) => from)));
      }

      /** Whether the vote at `step` makes a second value chosen, whatever the acceptors hold by now. */
      function secondChoice(acceptors: readonly NodeId[], events: readonly PaxosEvent[], step: number): Violated | undefined {
        const choices = choicesIn(acceptors, events.slice(0, step + 1));
        const mine = choices.find(({ places }) => places.includes(step));
        const other = mine && choices.find(({ v }) => v !== mine.v);
        if (!other) return undefined;
        return { ok: false, violated: 'AGREE', step, witness: [...mine.places, ...other.places].filter((place) => place !== step).sort((a, b) => a - b) };
      }

      interface Choice {
        readonly v: Value;
        /** Where the votes stand in the history. */
        readonly places: readonly number[];
      }

      /** What majorities have accepted, each under one ballot. */
      function choicesIn(acceptors: readonly NodeId[], events: readonly PaxosEvent[]): readonly Choice[] {
        const votes = new Map<string, { readonly v: Value; readonly places: number[]; readonly by: Set<NodeId> }>();
        for (const [place, event] of events.entries()) {
          if (event.type !== 'accepted') continue;
          const key = keyOf([event.n, event.v]);
          const vote = votes.get(key) ?? { v: event.v, places: [], by: new Set() };
          votes.set(key, vote);
          vote.places.push(place);
          vote.by.add(event.from);
        }
        return [...votes.values()].filter(({ by }) => isMajority(acceptors, by));
      }

      /** A state that can be reached, with what happened on the way to it. */
      interface Visit {
        readonly state: ModelState;
        readonly past: readonly PaxosEvent[];
        /** The event that led here, and from where. */
        readonly by?: { readonly event: ModelEvent; readonly from: Visit };
      }

      /**
       * Tries everything that can happen in a protocol within the scope, and returns events that lead to a broken rule,
       * if there are any. From #harness, `SearchQueue` holds the states that are still to be explored, and `keyOf` makes
       * keys of those that you have seen.
       */
      export function explore(model: PaxosModel, scope: Scope): SearchResult {
        const queue = new SearchQueue<Visit>();
        const seen = new Set<string>();
        let statesWithChoice = 0;
        const meet = (visit: Visit): void => {
          // The state alone won't do: a vote that was overwritten is gone from it, but it was cast.
          const key = keyOf([visit.state, visit.past.map(keyOf).sort()]);
          if (seen.has(key)) return;
          seen.add(key);
          if (choicesIn(model.acceptors, visit.past).length > 0) statesWithChoice++;
          queue.add(visit);
        };
        meet({ state: model.start, past: [] });
        for (let visit = queue.take(); visit; visit = queue.take()) {
          for (const event of model.events(visit.state)) {
            if (event.n > scope.ballots) continue;
            const { state, happened } = model.step(visit.state, event);
            const next: Visit = { state, past: withNew(visit.past, happened), by: { event, from: visit } };
            for (let step = visit.past.length; step < next.past.length; step++) {
              const found = violationAt(model.acceptors, next.past, step);
              if (found) return { states: seen.size, statesWithChoice, counterexample: { violated: found.violated, events: wayTo(next) } };
            }
            meet(next);
          }
        }
        return { states: seen.size, statesWithChoice, counterexample: null };
      }

      /** What is told once more is the same promise, proposal or vote, and has been judged. */
      function withNew(past: readonly PaxosEvent[], happened: readonly PaxosEvent[]): readonly PaxosEvent[] {
        const known = new Set(past.map(keyOf));
        return [...past, ...happened.filter((one) => !known.has(keyOf(one)))];
      }

      function wayTo(visit: Visit): readonly ModelEvent[] {
        const events: ModelEvent[] = [];
        for (let one = visit; one.by; one = one.by.from) events.unshift(one.by.event);
        return events;
      }

      /**
       * For each ballot that proposed something: the acceptors that forced its value, because their promises told of the
       * highest ballot. Paxos Made Simple §2.2 (P2c).
       */
      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const explained = new Set<BallotNumber>();
        return [...events.entries()].flatMap(([step, event]): readonly Explanation[] => {
          if (event.type !== 'accept' || explained.has(event.n)) return [];
          const { n, v } = event;
          explained.add(n);
          const promises = events.slice(0, step).filter((one): one is PromiseGiven => one.type === 'promise' && one.n === n && one.acceptedN !== null);
          const highest = Math.max(0, ...promises.map(({ acceptedN }) => acceptedN ?? 0));
          const forcedBy = promises.filter(({ acceptedN, acceptedV }) => acceptedN === highest && acceptedV === v).map(({ from }) => from);
          return [{ step, n, v, forcedBy: [...new Set(forcedBy)] }];
        });
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        keyOf,
        SearchQueue,
        type BallotNumber,
        type Explanation,
        type ModelEvent,
        type ModelState,
        type NodeId,
        type PaxosEvent,
        type PaxosModel,
        type PaxosTrace,
        type PromiseGiven,
        type Scope,
        type SearchResult,
        type TraceVerdict,
        type Value,
        type Violated,
      } from '#harness';

      /**
       * Judges the history of a run, which holds all that ever happened in it: whether PROMISE-MONO, ONE-VALUE, P2C and AGREE hold, or
       * which of them is broken, by which event. Paxos Made Simple §2.2 (P1a, P2c).
       */
      export function checkTrace({ acceptors, events }: PaxosTrace): TraceVerdict {
        for (let step = 0; step < events.length; step++) {
          const found = violationAt(acceptors, events, step);
          if (found) return found;
        }
        return { ok: true };
      }

      /** Whether the event at `step` breaks a rule, given those before it. */
      function violationAt(acceptors: readonly NodeId[], events: readonly PaxosEvent[], step: number): Violated | undefined {
        const event = events[step];
        switch (event?.type) {
          case 'accept': {
            const { n, v } = event;
            const others = placesOf(events, step, (one) => one.type === 'accept' && one.n === n && one.v !== v);
            if (others.length > 0) return { ok: false, violated: 'ONE-VALUE', step, witness: others };
            const places = placesOf(events, step, (one) => one.type === 'promise' && one.n === n);
            const promises = places.map((place) => events[place] as PromiseGiven);
            return isSafe(acceptors, promises, v) ? undefined : { ok: false, violated: 'P2C', step, witness: places };
          }
          case 'accepted': {
            const { from, n } = event;
            const higher = placesOf(events, step, (one) => one.type === 'promise' && one.from === from && one.n > n);
            if (higher.length > 0) return { ok: false, violated: 'PROMISE-MONO', step, witness: higher };
            return secondChoice(acceptors, events, step);
          }
          default:
            return undefined;
        }
      }

      function placesOf(events: readonly PaxosEvent[], before: number, is: (event: PaxosEvent) => boolean): readonly number[] {
        return [...events.keys()].filter((place) => place < before && is(events[place] as PaxosEvent));
      }

      function isMajority(acceptors: readonly NodeId[], some: Iterable<NodeId>): boolean {
        return 2 * new Set(some).size > acceptors.length;
      }

      /** Whether some majority of the promises leaves the value free, or has it under the highest ballot that it tells of. */
      function isSafe(acceptors: readonly NodeId[], promises: readonly PromiseGiven[], v: Value): boolean {
        const tops: (PromiseGiven | undefined)[] = [undefined, ...promises.filter((one) => one.acceptedN !== null && one.acceptedV === v)];
        return tops.some((top) => isMajority(acceptors, promises.filter((one) => (one.acceptedN ?? 0) <= (top?.acceptedN ?? 0)).map(({ from }) => from)));
      }

      /** Whether the vote at `step` makes a second value chosen, whatever the acceptors hold by now. */
      function secondChoice(acceptors: readonly NodeId[], events: readonly PaxosEvent[], step: number): Violated | undefined {
        const choices = choicesIn(acceptors, events.slice(0, step + 1));
        const mine = choices.find(({ places }) => places.includes(step));
        const other = mine && choices.find(({ v }) => v !== mine.v);
        if (!other) return undefined;
        return { ok: false, violated: 'AGREE', step, witness: [...mine.places, ...other.places].filter((place) => place !== step).sort((a, b) => a - b) };
      }

      interface Choice {
        readonly v: Value;
        /** Where the votes stand in the history. */
        readonly places: readonly number[];
      }

      /** What majorities have accepted, each under one ballot. */
      function choicesIn(acceptors: readonly NodeId[], events: readonly PaxosEvent[]): readonly Choice[] {
        const votes = new Map<string, { readonly v: Value; readonly places: number[]; readonly by: Set<NodeId> }>();
        for (const [place, event] of events.entries()) {
          if (event.type !== 'accepted') continue;
          const key = keyOf([event.n, event.v]);
          const vote = votes.get(key) ?? { v: event.v, places: [], by: new Set() };
          votes.set(key, vote);
          vote.places.push(place);
          vote.by.add(event.from);
        }
        return [...votes.values()].filter(({ by }) => isMajority(acceptors, by));
      }

      /** A state that can be reached, with what happened on the way to it. */
      interface Visit {
        readonly state: ModelState;
        readonly past: readonly PaxosEvent[];
        /** The event that led here, and from where. */
        readonly by?: { readonly event: ModelEvent; readonly from: Visit };
      }

      /**
       * Tries everything that can happen in a protocol within the scope, and tells a way to a broken rule, if there is one. `SearchQueue` and
       * `keyOf` of #harness hold what is still to be looked at, and make keys of what has been met.
       */
      export function explore(model: PaxosModel, scope: Scope): SearchResult {
        const queue = new SearchQueue<Visit>();
        const seen = new Set<string>();
        let statesWithChoice = 0;
        const meet = (visit: Visit): void => {
          // The state alone won't do: a vote that was overwritten is gone from it, but it was cast.
          const key = keyOf([visit.state, visit.past.map(keyOf).sort()]);
          if (seen.has(key)) return;
          seen.add(key);
          if (choicesIn(model.acceptors, visit.past).length > 0) statesWithChoice++;
          queue.add(visit);
        };
        meet({ state: model.start, past: [] });
        for (let visit = queue.take(); visit; visit = queue.take()) {
          for (const event of model.events(visit.state)) {
            if (event.n > scope.ballots) continue;
            const { state, happened } = model.step(visit.state, event);
            const next: Visit = { state, past: withNew(visit.past, happened), by: { event, from: visit } };
            for (let step = visit.past.length; step < next.past.length; step++) {
              const found = violationAt(model.acceptors, next.past, step);
              if (found) return { states: seen.size, statesWithChoice, counterexample: { violated: found.violated, events: wayTo(next) } };
            }
            meet(next);
          }
        }
        return { states: seen.size, statesWithChoice, counterexample: null };
      }

      /** What happens once more changes nothing in what the rules say. */
      function withNew(past: readonly PaxosEvent[], happened: readonly PaxosEvent[]): readonly PaxosEvent[] {
        const known = new Set(past.map(keyOf));
        return [...past, ...happened.filter((one) => !known.has(keyOf(one)))];
      }

      function wayTo(visit: Visit): readonly ModelEvent[] {
        const events: ModelEvent[] = [];
        for (let one = visit; one.by; one = one.by.from) events.unshift(one.by.event);
        return events;
      }

      /** For each ballot that proposed something, which acceptors forced its value on it: those in the overlap of two majorities. Paxos Made Simple §2.2 (P2c). */
      export function explain({ events }: PaxosTrace): readonly Explanation[] {
        const explained = new Set<BallotNumber>();
        return [...events.entries()].flatMap(([step, event]): readonly Explanation[] => {
          if (event.type !== 'accept' || explained.has(event.n)) return [];
          const { n, v } = event;
          explained.add(n);
          const promises = events.slice(0, step).filter((one): one is PromiseGiven => one.type === 'promise' && one.n === n && one.acceptedN !== null);
          const highest = Math.max(0, ...promises.map(({ acceptedN }) => acceptedN ?? 0));
          const forcedBy = promises.filter(({ acceptedN, acceptedV }) => acceptedN === highest && acceptedV === v).map(({ from }) => from);
          return [{ step, n, v, forcedBy: [...new Set(forcedBy)] }];
        });
      }
