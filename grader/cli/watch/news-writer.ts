import type { TestLine } from '../../harness/suite/outcome.ts';
import type { Task } from '../../results/model.ts';
import { newsLines, occasionLine, type KnownVerdicts, type Occasion } from '../../report/terminal/watch-lines.ts';
import { statusWriter } from '../actions/run-watched.ts';
import { reportOptions } from '../terminal/terminal.ts';
import type { Place } from './place.ts';

export interface Told {
  readonly task: Task;
  /** Verdicts of the run before. */
  readonly known: KnownVerdicts;
  readonly occasion: Occasion;
  /** From now on the last report is not on the screen any more. */
  readonly onNews: () => void;
}

/** Tells at once what is mended and what is broken, for whoever sits at a terminal; the full report takes the place of that. */
export function newsWriter(
  { session, hasKeys }: Pick<Place, 'session' | 'hasKeys'>,
  { task, known, occasion, onNews }: Told,
): (line: TestLine) => void {
  const { root, terminal } = session;
  const writeStatus = statusWriter(terminal, [task]);
  let isFirst = true;
  return (line) => {
    const news = hasKeys && line.kind === 'end' ? newsLines(known, line.test, line, reportOptions(root, terminal)) : [];
    if (news.length > 0) {
      terminal.status(null);
      if (isFirst) terminal.clear();
      terminal.print(isFirst ? [occasionLine(task, occasion, null), '', ...news] : news);
      isFirst = false;
      onNews();
    }
    writeStatus(task, line);
  };
}
