import { checkAnswer, describeForm, formatAnswer } from '../study/quiz/answer.ts';
import type { NumberedQuestion } from '../study/quiz/question.ts';
import { TOPICS } from '../study/quiz/quiz-topics.ts';
import type { Quiz } from '../study/quiz/quiz.ts';
import { documentOf } from './json-study.ts';
import { figureLines } from './terminal/study/quiz-lines.ts';
import { assumptionBlocks, quizCommand, settingBlocks, type SettingBlock } from './views/quiz-texts.ts';

const QUIZ_HEADING = '# Consensus quiz';
const FIGURE_WIDTH = 80;

/** Formats the questions as Markdown. The seed is left out, because it gives the key away. */
export function quizSheet(quiz: Quiz): string {
  return formatDocument([QUIZ_HEADING], quiz, (question) => [
    ...settingBlocks(question).map(blockMarkdown),
    ...question.figures.map((figure) => ['```text', ...figureLines(figure, FIGURE_WIDTH), '```'].join('\n')),
    `**${question.prompt}** ${describeForm(question.form)}`,
    'Answer: ____________________',
  ]);
}

function blockMarkdown(block: SettingBlock): string {
  if (block.kind === 'list') return block.items.map((item) => `- ${item}`).join('\n');
  return block.kind === 'emphasized' ? `> **${block.text}**` : block.text;
}

export function quizKey(quiz: Quiz): string {
  const opening = [`${QUIZ_HEADING}: key`, `Made with \`${quizCommand(quiz)}\`.`];
  return formatDocument(opening, quiz, (question) => {
    const { form, key, witnesses, misconceptions } = question;
    return [
      `**${formatAnswer(form, key)}**`,
      witnesses
        .flatMap(({ text, events = [] }) => [`- ${text}`, ...events.map((event, i) => `  ${i + 1}. ${event}`)])
        .join('\n'),
      ...misconceptions
        .filter(({ answer }) => checkAnswer(question, answer).misconception)
        .map(({ answer, text }) => `If you answered "${formatAnswer(form, answer)}": ${text}`),
    ];
  });
}

function formatDocument(
  opening: readonly string[],
  quiz: Quiz,
  paragraphsOf: (question: NumberedQuestion) => readonly string[],
): string {
  const sections = [...quiz.questions()].flatMap((question) => [
    `## ${question.number}. ${TOPICS[question.topic].title}`,
    ...paragraphsOf(question),
  ]);
  return `${[...opening, ...sections].join('\n\n')}\n`;
}

export function quizJson(quiz: Quiz): string {
  const questions = [...quiz.questions()].map((question) => {
    const { topic, setting, figures, prompt, form, key, witnesses, study } = question;
    const assumptions = assumptionBlocks(question).flatMap((block) =>
      block.kind === 'list' ? block.items : block.text,
    );
    return {
      topic,
      setting: [...setting, ...assumptions],
      figures,
      prompt,
      form,
      key,
      witnesses: witnesses.map(({ option, text, events }) => ({ option, text, events })),
      study,
    };
  });
  return documentOf('quiz', { seed: quiz.seed, topics: quiz.topics, questions });
}
