import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { RaftState } from '../../../../api/harness.ts';
import { loadMutant } from '../../../../teaching/authoring/load-mutant.ts';
import '../../../../protocols/index.ts';
import type { RaftScript } from '../raft/model.ts';
import { performScript, SCRIPT_PART } from '../raft/perform-script.ts';
import { figureOf, sampleQuestions, subsetsOf } from '../../../../testing/quiz/sample-questions.ts';

// The oracles read only what a question shows, and share no code with the generators. A log is a string of terms.

const open = await loadMutant(fileURLToPath(new URL('../../../../..', import.meta.url)), SCRIPT_PART);
const logsOf = (question: Parameters<typeof figureOf>[0], index = 0) =>
  figureOf(question, 'logs', index).logs.map((log) => log.join(''));
const rankOf = (log: string) => 100 * Number(log.slice(-1)) + log.length;
const canWin = (logs: readonly string[], own: string) =>
  2 * logs.filter((log) => rankOf(log) <= rankOf(own)).length > logs.length;

/** Every state after one more term: any winner appends any number of entries, and any prefix reaches each disk. */
function afterTerm(states: ReadonlySet<string>, term: number, entriesMax: (log: string) => number): Set<string> {
  const next = new Set(states);
  for (const state of states) {
    const logs = state.split(',');
    for (const winner of new Set(logs.filter((log) => canWin(logs, log)))) {
      const sent = winner + String(term).repeat(entriesMax(winner));
      const prefixes = Array.from(sent, (_, i) => sent.slice(0, i + 1));
      let outcomes: string[][] = [[]];
      for (const log of logs) {
        const choices = [log, ...prefixes.filter((prefix) => !log.startsWith(prefix))];
        outcomes = outcomes.flatMap((others) => choices.map((choice) => [...others, choice]));
      }
      for (const outcome of outcomes) next.add(outcome.sort().join());
    }
  }
  return next;
}

/** Runs the script on the reference solutions, with all their invariants checked. */
async function perform(script: RaftScript | undefined) {
  const { run } = await performScript(script as RaftScript, open);
  expect(run.broken ?? run.error).toBeFalsy();
  const states: RaftState[] = [];
  for (const event of run.trace.events)
    if (event.kind === 'step') states[Number(event.node.slice(1)) - 1] = event.after as unknown as RaftState;
  return {
    logs: states.map(({ log }) => log.map(({ term }) => term).join('')),
    leaders: states.flatMap(({ role }, i) => (role === 'leader' ? `S${i + 1}` : [])),
  };
}

test('a server can be elected if it has the best log of some majority', () => {
  for (const question of sampleQuestions('elections', 100)) {
    const servers = logsOf(question).map((log, i) => ({ name: `S${i + 1}`, rank: rankOf(log) }));
    const winners = subsetsOf(servers)
      .filter(({ length }) => length >= 3)
      .flatMap((quorum) => quorum.filter(({ rank }) => quorum.every((voter) => voter.rank <= rank)));
    expect(question.key).toEqual([...new Set(winners.map(({ name }) => name))].sort());
  }
});

test('the reference Raft reaches the logs, and elects exactly the servers of the key', async () => {
  for (const question of sampleQuestions('elections', 4)) {
    const { terms, ...rest } = question.witnesses.find(({ script }) => script)?.script as RaftScript;
    for (const [leader, { option = '', script }] of question.witnesses.entries()) {
      const attempt = { ...rest, terms: terms.with(-1, { leader, voters: [0, 1, 2, 3, 4], rounds: [] }) };
      expect(await perform(script ?? attempt)).toEqual({
        logs: logsOf(question),
        leaders: question.key.includes(option) ? [option] : [],
      });
    }
  }
});

test('the safe entries are those that every leader of the next two terms has', () => {
  for (const question of sampleQuestions('commitment', 100)) {
    const logs = logsOf(question);
    let safe = logs[Number(/S(\d)/.exec(question.prompt)?.[1]) - 1] ?? '';
    for (const state of afterTerm(new Set([logs.join()]), 9, () => 1)) {
      const later = state.split(',');
      for (const log of later) while (!log.startsWith(safe) && canWin(later, log)) safe = safe.slice(0, -1);
    }
    expect(question.key, logs.join()).toEqual([String(safe.length)]);
  }
});

test('the reference Raft overwrites the first unsafe entry in the witness', async () => {
  const questions = sampleQuestions('commitment', 15).filter(({ witnesses }) => witnesses.length > 1);
  expect(questions.length).toBeGreaterThan(5);
  for (const question of questions) {
    const server = Number(/S(\d)/.exec(question.prompt)?.[1]) - 1;
    const after = (await perform(question.witnesses[1]?.script)).logs[server];
    const kept = Array.from(logsOf(question)[server] ?? '').findIndex((term, i) => term !== after?.[i]);
    expect([String(kept)]).toEqual(question.key);
  }
});

test('logs can occur together exactly if an exhaustive search reaches them', () => {
  const reachable = [new Set([',,'])];
  for (let term = 1; term <= 4; term++)
    reachable.push(afterTerm(reachable[term - 1] ?? new Set(), term, (log) => 5 - log.length));
  const questions = sampleQuestions('logs', 100);
  for (const question of questions) {
    const possible = ['A', 'B', 'C'].filter((_, i) => {
      const logs = logsOf(question, i);
      return reachable[Math.max(...Array.from(logs.join(''), Number))]?.has(logs.sort().join());
    });
    expect(question.key, JSON.stringify(question.figures)).toEqual(possible);
  }
  for (const rule of ['never decrease', 'Log Matching', 'Election Safety', 'election restriction'])
    expect(JSON.stringify(questions)).toContain(rule);
});

test('the reference Raft produces each possible cluster', async () => {
  for (const question of sampleQuestions('logs', 15))
    for (const [i, { option = '', script }] of question.witnesses.entries())
      if (question.key.includes(option)) expect((await perform(script)).logs).toEqual(logsOf(question, i));
});
