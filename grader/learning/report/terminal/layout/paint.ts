/** Semantic text styles. Use `plain` for output without colour. */
export interface Paint {
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly warn: (text: string) => string;
  readonly dim: (text: string) => string;
  readonly strong: (text: string) => string;
}

const identity = (text: string): string => text;

export const plain: Paint = { good: identity, bad: identity, warn: identity, dim: identity, strong: identity };

export interface Layout {
  readonly width: number;
  readonly paint: Paint;
}

/** Options for rendering a terminal report. */
export interface ReportOptions extends Layout {
  /** The workbook's folder, to show paths relative to it. */
  readonly root: string;
}

/** Colours the mark of a test or step. `open` means neither passed nor failed. */
export function paintMark(
  { mark, tone }: { readonly mark: string; readonly tone: 'good' | 'bad' | 'open' },
  paint: Paint,
): string {
  return { good: paint.good, bad: paint.bad, open: paint.warn }[tone](mark);
}
