import type { JSX } from 'preact';
import type { Figure, HistoryFigure, LogsFigure, TableFigure } from '../../../../learning/study/quiz/question.ts';
import { serverName } from '../../../../learning/study/quiz/raft/model.ts';
import { range } from '../../../../learning/study/quiz/sampling.ts';
import { eraClass } from '../../../../learning/report/diagram/era-class.ts';

/** Every figure is a table, so that a screen reader can read it. */
export function renderFigure(figure: Figure): JSX.Element {
  switch (figure.kind) {
    case 'logs':
      return renderLogs(figure);
    case 'history':
      return renderHistory(figure);
    case 'table':
      return renderTable(figure);
  }
}

function renderLogs({ title, logs }: LogsFigure): JSX.Element {
  const indexes = range(Math.max(...logs.map(({ length }) => length)));
  return (
    <table class="quiz-logs">
      {title && <caption>{title}</caption>}
      {renderHead(['index', ...indexes.map((i) => String(i + 1))])}
      <tbody>
        {logs.map((log, server) => (
          <tr>
            <th scope="row">{serverName(server)}</th>
            {indexes.map((i) => (
              <td class={eraClass(log[i])}>{log[i]}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function renderHistory({ operations }: HistoryFigure): JSX.Element {
  const ticks = Math.max(...operations.map(({ end }) => end)) - 1;
  return (
    <table class="quiz-history" style={{ '--tick': `${100 / ticks}%` }}>
      {renderHead(['operation', 'time'])}
      <tbody>
        {operations.map(({ label, start, end, isAsked }) => (
          <tr class={isAsked ? 'is-asked' : undefined}>
            <th scope="row">{label}</th>
            <td>
              <div class="quiz-bar" style={{ '--offset': start - 1, '--length': end - start }}>
                <span>
                  {start}–{end}
                </span>
              </div>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function renderTable({ columns, rows }: TableFigure): JSX.Element {
  return (
    <table class="quiz-table">
      {renderHead(columns)}
      <tbody>
        {rows.map(([name, ...cells]) => (
          <tr>
            <th scope="row">{name}</th>
            {cells.map((cell) => (
              <td>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function renderHead(columns: readonly string[]): JSX.Element {
  return (
    <thead>
      <tr>
        {columns.map((column) => (
          <th scope="col">{column}</th>
        ))}
      </tr>
    </thead>
  );
}
