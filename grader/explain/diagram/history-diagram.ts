/** The display data for a non-linearizable history. Plain JSON, with all text already escaped. */
export interface HistoryDiagram {
  /** Names the operation that can't be linearized and the result that it should have returned. */
  readonly sentence: string;
  /** The caption that states what the displayed operations demonstrate. */
  readonly claim: string;
  /** The virtual time in ms of each position on the axis; empty if unknown. */
  readonly times: readonly string[];
  readonly bars: readonly HistoryBar[];
}

/** One operation. `from` and `to` are the ranks of its call and return among all displayed calls and returns. */
export interface HistoryBar {
  readonly client: string;
  readonly label: string;
  readonly from: number;
  /** Null if the operation never returned. */
  readonly to: number | null;
  /** Marks the operation that can't be linearized. */
  readonly isWrong: boolean;
}
