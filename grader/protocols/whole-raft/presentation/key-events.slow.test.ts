import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { applyMutant } from '../../../teaching/authoring/mutant.ts';
import type { Edit } from '../../../grading/workbook/mutant-types.ts';
import { gradeCode, root } from '../../../testing/grade-code.ts';
import { keyEventsIn } from '../../../explain/transcript/event-log.ts';

const reference = readFileSync(join(root, 'solutions/electives/whole-raft/whole-raft.ts'), 'utf8');

/** Returns the text of the first failure's key events, and of its situation at the end. */
async function storyOf(...edits: Edit[]) {
  const mutated = await applyMutant(reference, { about: 'a bug', edits });
  if ('problem' in mutated) throw new Error(mutated.problem);
  const options = { seeds: 2, firstSeed: 1, untilFailure: true } as const;
  const { failure } = await gradeCode('whole-raft', mutated.code, { wanted: () => true, options });
  const events = keyEventsIn(failure?.eventLog).flatMap(({ sentence, details, notes }) => [
    sentence,
    ...details,
    ...notes,
  ]);
  return [...events, ...(failure?.stalledState ?? [])].join('\n');
}

test('a lost entry is shown with the message that deletes it', async () => {
  const story = await storyOf({
    find: 'return index > lastIncludedIndex && termAt(state, index) !== entry.term;',
    replace: 'return index > lastIncludedIndex;',
  });
  expect(story).toMatch(/received: AppendEntries.*\nlog loses .* at its end/);
});

test('a wrong entry is shown with the message that stores it', async () => {
  const story = await storyOf({
    find: 'state.log.push(...entries.slice(firstNew));',
    replace: 'state.log.push(...entries.slice(firstNew).map(({ term }) => ({ term, request: null })));',
  });
  expect(story).toMatch(/received: AppendEntries.*\nlog gains \[?\{term: 1, request: null\}/);
});

test('a leader that deposes itself is the server that a stall shows', async () => {
  const story = await storyOf({ find: "ctx.cancelTimer('election');", replace: '' });
  expect(story).toMatch(/S\d's election timer fires, so it steps down.*\n.*role "leader" → "candidate"/);
});

test('a needless election shows how recently the follower heard from the leader', async () => {
  const story = await storyOf({ find: 'state.leaderId = from;\n  resetElectionTimer(ctx);', replace: '' });
  expect(story).toMatch(/S\d .*heard.* S\d \d+ ms/);
});

test('a stall without any change of state shows what the server handled', async () => {
  const story = await storyOf({
    find: "return event.name === 'election' ? startElection(state, ctx)",
    replace: "return event.name === 'election' ? resetElectionTimer(ctx)",
  });
  expect(story).toMatch(/^S\d's election timer fires/);
});

test('a request that takes effect twice is shown with both executions', async () => {
  const story = await storyOf({
    find: 'if (session && request.seq === session.seq) return session.reply;',
    replace: '',
  });
  const requests = [...story.matchAll(/applies entry \d+: .*?((?:write|cas) .*?\(C\d, request \d+\))/g)].map(
    ([, text]) => text,
  );
  expect(new Set(requests).size).toBeLessThan(requests.length);
});

test('a throw is shown with the changes that came before it', async () => {
  const story = await storyOf({
    find: 'state.votedFor = candidate;',
    replace: "state.votedFor = candidate; JSON.parse('');",
  });
  expect(story).toMatch(/received: RequestVote.*\ncurrentTerm 0 → 1; votedFor null → "S\d"$/);
});

test('a vote is shown if the voter has the lost entry only in its snapshot', async () => {
  const story = await storyOf({
    find: 'state.log.at(-1)?.term ?? state.snapshot.lastIncludedTerm',
    replace: 'state.log.at(-1)?.term ?? 0',
  });
  expect(story).toMatch(/(S\d) receives RequestVote.*\n(?:.*\n)+?\1 .*entry .*snapshot.* (?!\1)S\d/);
});
