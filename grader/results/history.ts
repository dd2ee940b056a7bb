/** What is told about a history that no order explains: plain JSON, and every text is escaped. */
export interface HistoryView {
  /** Which operation can't be placed, and what it would have had to return. */
  readonly sentence: string;
  /** What is claimed of the picture. */
  readonly claim: string;
  /** When each rank was, in ms of virtual time; empty where that is not known. */
  readonly times: readonly string[];
  readonly bars: readonly BarView[];
}

/** One operation: its place in time is the rank of its ends among all ends that are shown. */
export interface BarView {
  readonly client: string;
  readonly label: string;
  readonly from: number;
  /** Null where it is open for ever. */
  readonly to: number | null;
  readonly isWrong: boolean;
}
