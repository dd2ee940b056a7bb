import type { ReportCard } from './report-card.ts';

/** Submission metadata from the Classroom 50 course platform. `commit`, `release` and `review` are GitHub URLs. */
export interface ClassroomSubmission {
  readonly classroom: string;
  readonly assignment: string;
  readonly assignmentType: string;
  readonly owner: string;
  /** The submitted tag, which begins with `submit/`. */
  readonly submission: string;
  readonly commit: string;
  readonly release: string;
  readonly review: string;
  readonly submittedAt: Date;
  readonly gradedAt: Date;
}

/**
 * Builds Classroom 50's `result.json`. The format has no error state, so a grader error or an interruption scores 0 out
 * of 0.
 */
export function classroom50({ noGradeReason, tests, points, maxPoints }: ReportCard, submission: ClassroomSubmission) {
  const hasGrade = noGradeReason === null;
  return {
    schema: 'classroom50/result/v1',
    classroom: submission.classroom,
    assignment: submission.assignment,
    assignment_type: submission.assignmentType,
    owner: submission.owner,
    submission: submission.submission,
    commit: submission.commit,
    release: submission.release,
    review: submission.review,
    datetime: formatTimestamp(submission.submittedAt),
    graded_at: formatTimestamp(submission.gradedAt),
    score: hasGrade ? points : 0,
    'max-score': hasGrade ? maxPoints : 0,
    tests: (hasGrade ? tests : []).map((test) => ({
      'test-name': test.label,
      passed: test.outcome === 'passed',
      score: test.points,
      'max-score': test.maxPoints,
    })),
  };
}

/** The schema doesn't allow fractional seconds. */
function formatTimestamp(time: Date): string {
  return time.toISOString().replace(/\.\d+Z$/, 'Z');
}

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
