import type { ClassroomSubmission } from '../../../learning/report/formats/classroom50.ts';

/**
 * Reads the submission metadata that the course platform Classroom 50 passes to an autograder in the environment.
 * Returns undefined elsewhere. The timestamps are placeholders, which the platform overwrites.
 */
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
    submittedAt: now,
    gradedAt: now,
  };
}
