import { snapshotIndexOf, termOf, type RaftDisk, type RaftTypes } from '../trace-types.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import { diskTracking, type Disks } from './disks.ts';
import { entrySubject } from './subjects.ts';

/**
 * Checks that an entry is on a majority of disks when the leader commits it. A later leader cannot have overwritten
 * those copies, because it would have needed a vote from one of their servers.
 */
export const commitMajority = defineChecker<RaftTypes, Disks>({
  id: 'MAJORITY',
  name: 'A committed entry is on the disks of a majority',
  source: 'Raft §5.3, §5.4.2, thesis §10.2.1',
  ...diskTracking,
  onStep(disks, { node, before, after }) {
    if (after.role !== 'leader' || after.commitIndex <= before.commitIndex) return disks;
    const index = after.commitIndex;
    const term = termOf(after, index);
    const servers = Object.keys(disks);
    const storedOn = servers.filter((id) => hasEntry(disks[id], index, term));
    if (2 * storedOn.length > servers.length) return disks;
    return new Broken({
      summary: `${node} committed entry ${index}, which ${storedOn.length === 0 ? 'is not on any disk' : `is only on the ${storedOn.length === 1 ? 'disk' : 'disks'} of ${storedOn.join(' and ')}`}`,
      got: `${storedOn.length} of ${servers.length} disks have the entry`,
      expected: `${Math.floor(servers.length / 2) + 1} or more`,
      nodes: [node],
      offendingEntry: { node, index },
      subjects: [{ ...entrySubject(index, term), nodes: servers }],
      wrong: wrong.state('commitIndex'),
    });
  },
});

/** Whether the disk has the entry. Entries covered by a snapshot count, because they are committed. */
function hasEntry(disk: RaftDisk | undefined, index: number, term: number | undefined): boolean {
  return disk !== undefined && (index <= snapshotIndexOf(disk) || termOf(disk, index) === term);
}
