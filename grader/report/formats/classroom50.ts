import type { ReportCard } from './report-card.ts';

/** What Classroom 50 knows about the submission that is graded; the URLs lead to GitHub. */
export interface ClassroomSubmission {
  readonly classroom: string;
  readonly assignment: string;
  readonly assignmentType: string;
  readonly owner: string;
  /** The tag that was handed in, which begins with `submit/`. */
  readonly submission: string;
  readonly commit: string;
  readonly release: string;
  readonly review: string;
  /** When it was handed in, and when it was graded. */
  readonly handedInAt: Date;
  readonly gradedAt: Date;
}

/** `result.json` of an autograder. It has no word for a grading that failed but a grade of nothing out of nothing. */
export function classroom50({ withheld, tests, points, maxPoints }: ReportCard, submission: ClassroomSubmission) {
  const {
    classroom,
    assignment,
    assignmentType,
    owner,
    submission: tag,
    commit,
    release,
    review,
    handedInAt,
    gradedAt,
  } = submission;
  const hasGrade = withheld === null;
  return {
    schema: 'classroom50/result/v1',
    classroom,
    assignment,
    assignment_type: assignmentType,
    owner,
    submission: tag,
    commit,
    release,
    review,
    datetime: instant(handedInAt),
    graded_at: instant(gradedAt),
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

/** To the second, as it asks for. */
function instant(time: Date): string {
  return time.toISOString().replace(/\.\d+Z$/, 'Z');
}
