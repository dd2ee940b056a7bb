/** What decides the lateness and penalty of a submission time. */
export interface LatePolicy {
  /** ISO time with offset. Work submitted at exactly this second is on time. */
  readonly due: string;
  /** The default time zone for submission times and extensions. */
  readonly zone: string;
  /** Percent of the points lost per started day; null if late work is not graded. */
  readonly latePenalty: number | null;
  /** Work submitted up to this long after its due time is punctual. Later work is late from the due time. */
  readonly graceMinutes?: number;
}
