import { readFile } from 'node:fs/promises';
import { gunzipSync, gzipSync } from 'node:zlib';

/**
 * The grader's sources that do what a lesson's step asks for. A hand-out has only their types as text, and their code
 * in a compressed comment.
 */
export const PACKED_SOURCES = [
  // Task 6.
  'grader/protocols/raft/default-parts.ts',
  // Task 10.
  'grader/protocols/whole-raft/client.ts',
  // Task 13.
  'grader/protocols/paxos/checkers/history-rules.ts',
  // Task 15.
  'grader/protocols/comparison/lab/check-claims.ts',
  'grader/protocols/comparison/lab/recount.ts',
  'grader/protocols/multi-paxos/message-classifier.ts',
  'grader/protocols/raft/message-classifier.ts',
  // Task 16.
  'grader/harness/adversary/default-strategy.ts',
  // Task 17.
  'grader/protocols/pbft/certificates.ts',
  'grader/protocols/view-change/normal-operation.ts',
  // Task 18.
  'grader/protocols/pbft/checkers/accuracy.ts',
  // Task 19.
  'grader/protocols/pbft/threshold/quorum-properties.ts',
  // Electives.
  'grader/protocols/lock-service/specification.ts',
  'grader/protocols/membership/configuration.ts',
];

const MARKER = '\n// The code is packed, because it would give away part of a task:\n// ';

export function withPackedCode(declarations, code) {
  return `${declarations}${MARKER}${gzipSync(code).toString('base64')}\n`;
}

/** The esbuild plugin for every build that may reach these sources in a hand-out. */
export const packedSources = {
  name: 'packed-sources',
  setup(build) {
    const paths = PACKED_SOURCES.map((path) => path.replaceAll('.', '\\.').replaceAll('/', '[\\\\/]'));
    build.onLoad({ filter: new RegExp(`(${paths.join('|')})$`), namespace: 'file' }, async ({ path }) => {
      // git may have changed the line ends.
      const [, packed] = (await readFile(path, 'utf8')).replaceAll('\r', '').split(MARKER);
      return packed === undefined ? undefined : { contents: gunzipSync(Buffer.from(packed, 'base64')), loader: 'js' };
    });
  },
};
