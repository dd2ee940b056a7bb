import type { Figure, HistoryFigure, LogsFigure } from '../../study/quiz/question.ts';
import { serverName } from '../../study/quiz/raft/model.ts';
import { range } from '../../study/quiz/sampling.ts';
import { alignColumns } from './align-columns.ts';
import { padTo, widthOf } from './wrap.ts';

const COLUMNS_PER_TICK_MAX = 3;

/** Draws a quiz question's figure in monospaced text. */
export function figureLines(figure: Figure, width: number): readonly string[] {
  switch (figure.kind) {
    case 'logs':
      return logLines(figure);
    case 'history':
      return historyLines(figure, width);
    case 'table':
      return alignColumns([figure.columns, ...figure.rows]);
  }
}

function logLines({ title, logs }: LogsFigure): readonly string[] {
  const indexes = range(Math.max(...logs.map(({ length }) => length))).map((i) => ` ${i + 1} `);
  const rows = logs.map((log, server) => [serverName(server), log.map((term) => `[${term}]`).join('')]);
  return [...(title === undefined ? [] : [title]), ...alignColumns([['index', indexes.join('')], ...rows])];
}

/** The bars only illustrate the times, so a narrow terminal does without them. */
function historyLines({ operations }: HistoryFigure, width: number): readonly string[] {
  const labels = alignColumns(operations.map(({ label, start, end }) => [label, `${start} to ${end}`]));
  const labelWidth = Math.max(...labels.map(widthOf)) + 2;
  const ticks = Math.max(...operations.map(({ end }) => end));
  const scale = Math.min(COLUMNS_PER_TICK_MAX, Math.floor((width - labelWidth) / ticks));
  if (scale < 1) return labels;
  return operations.map(
    ({ start, end }, i) =>
      `${padTo(labels[i] ?? '', labelWidth + (start - 1) * scale)}├${'─'.repeat((end - start) * scale - 1)}┤`,
  );
}
