// Calls checkTrace on histories recorded from the reference nodes of tasks 11 and 12 under random faults. It must
// accept each history as recorded, and reject it after an edit that breaks a rule.

import { paxosRules, plainlyBroken, table, test, verdictRow, type Row } from '#harness/suite';
import type { PromiseGiven } from '#tasks/task-13-paxos-safety';
import { lastProposedBallot, openBallot, otherValue, vote, votes, type HistoryEdit } from './calls.ts';
import { unpromisedProposalRow } from './rows.ts';
import { recordHistories } from './scenarios.ts';

test('accepts a recorded history until an unsafe proposal is added', async () => {
  const histories = await recordHistories();
  const rows = histories.map((trace, i) =>
    verdictRow({
      name: `recorded history ${i + 1}`,
      trace,
      breaks: null,
      because: 'This history comes from a real run of correct nodes, so it breaks no rule.',
    }),
  );
  // Without the last row, code that accepts every history would pass.
  await table({ rule: paxosRules.proof, rows: [...rows, ...histories.slice(0, 1).map(unpromisedProposalRow)] });
});

test('rejects recorded histories that were edited to break a rule', async () => {
  const edits: readonly HistoryEdit[] = [
    {
      name: "the last ballot's value is replaced",
      edit: (events) =>
        events.map((event) =>
          event.type !== 'promise' && event.n === lastProposedBallot(events) ? { ...event, v: otherValue } : event,
        ),
      because: "The test changed the last ballot's value. The promises for that ballot do not allow the new value.",
    },
    {
      name: 'the last ballot keeps the promises of only one acceptor',
      edit: (events) => {
        const [first] = events.filter(
          (event): event is PromiseGiven => event.type === 'promise' && event.n === lastProposedBallot(events),
        );
        return events.filter(
          (event) => event.type !== 'promise' || event.n !== lastProposedBallot(events) || event.from === first?.from,
        );
      },
      because: 'One acceptor is not a majority.',
    },
    {
      name: 'the last acceptor to promise then votes for a lower ballot',
      edit: (events) => {
        const last = events.findLast((event): event is PromiseGiven => event.type === 'promise');
        const lower = events.find((event) => event.type === 'accept' && event.n < (last?.n ?? 0));
        return last && lower?.type === 'accept' ? [...events, vote(last.from, lower.n, lower.v)] : events;
      },
      because: 'An acceptor accepted a ballot lower than the one it had promised.',
    },
    {
      name: 'an extra ballot chooses a different value, because its promises omit all earlier votes',
      edit: (events) => {
        const n = Math.max(...events.map((event) => event.n)) + 1;
        const promisers = [...new Set(events.flatMap((event) => (event.type === 'promise' ? [event.from] : [])))];
        return [...events, ...openBallot(n, otherValue, ...promisers), ...votes(n, otherValue, ...promisers)];
      },
      because: 'A value was already chosen, and now a different value is chosen too.',
    },
  ];
  // An edit gives a row only if the result breaks a rule under every reading of the rules.
  const rows = (await recordHistories()).flatMap(({ acceptors, events }, i): Row[] =>
    edits.flatMap(({ name, edit, because }): Row[] => {
      const trace = { acceptors, events: edit(events) };
      const breaks = plainlyBroken(trace);
      return breaks !== null
        ? [verdictRow({ name: `recorded history ${i + 1}, edited so that ${name}`, trace, breaks, because })]
        : [];
    }),
  );
  await table({ rule: paxosRules.proof, rows });
});
