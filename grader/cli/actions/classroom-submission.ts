import type { ClassroomSubmission } from '../../report/formats/classroom50.ts';

/** What Classroom 50 tells an autograder by its environment; undefined elsewhere. Its runner puts the true times in the place of ours. */
export function classroomSubmission(env: NodeJS.ProcessEnv, now: Date): ClassroomSubmission | undefined {
  const {
    CLASSROOM,
    ASSIGNMENT,
    ASSIGNMENT_TYPE,
    OWNER,
    USERNAME,
    SUBMISSION_TAG,
    COMMIT_URL,
    RELEASE_URL,
    REVIEW_URL,
  } = env;
  const owner = OWNER || USERNAME;
  if (!CLASSROOM || !ASSIGNMENT || !owner || !SUBMISSION_TAG || !COMMIT_URL || !RELEASE_URL) return undefined;
  return {
    classroom: CLASSROOM,
    assignment: ASSIGNMENT,
    assignmentType: ASSIGNMENT_TYPE || 'individual',
    owner,
    submission: SUBMISSION_TAG,
    commit: COMMIT_URL,
    release: RELEASE_URL,
    review: REVIEW_URL || COMMIT_URL,
    handedInAt: now,
    gradedAt: now,
  };
}
