import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeCode, root } from '../../../testing/grade-code.ts';
import { keyEventsIn } from '../../../explain/transcript/event-log.ts';

const reference = readFileSync(join(root, 'solutions/electives/whole-raft/whole-raft.ts'), 'utf8');

test.each([
  [
    'an install keeps stale entries',
    'lastIncludedIndex + 1)) : [];',
    'lastIncludedIndex + 1)) : state.log;',
    /InstallSnapshot.*skips.* keeps the entry/,
  ],
  [
    'an install leaves the state machine as it was',
    '    restoreSnapshot(state);\n  }\n  return',
    '    state.commitIndex = state.lastApplied = snapshot.lastIncludedIndex;\n  }\n  return',
    /InstallSnapshot.*skips.*entry \d+ has/,
  ],
  ['compaction shifts the log', 'lastIncludedIndex + 1)) : [];', 'lastIncludedIndex)) : [];', /changes its snapshot/],
])('the story has the snapshot if %s', async (_, find, replacement, event) => {
  const { failure } = await gradeCode('whole-raft', reference.replace(find, replacement), {
    wanted: (name) => /snapshot/.test(name),
    options: { seeds: 2, firstSeed: 1, untilFailure: true },
  });
  const story = keyEventsIn(failure?.eventLog).map(({ sentence, notes }) => [sentence, ...notes].join(' '));
  expect(story).toContainEqual(expect.stringMatching(event));
  expect(story.length).toBeLessThanOrEqual(6);
});
