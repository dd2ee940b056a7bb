import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import type { Feedback } from '../../../../learning/study/quiz/answer.ts';
import type { Witness } from '../../../../learning/study/quiz/question.ts';
import { LOAD_FAILED } from '../figures/watch-figures.ts';
import { withFormulas } from './with-formulas.tsx';

interface FeedbackPanelProps {
  readonly feedback: Feedback;
  /** The name of the question's code change, if it has one. */
  readonly change: string | undefined;
}

export function FeedbackPanel({ feedback, change }: FeedbackPanelProps): JSX.Element {
  const { isCorrect, verdict, witnesses, misconception } = feedback;
  return (
    <div class={`quiz-feedback ${isCorrect ? 'is-correct' : ''}`}>
      <h3 tabIndex={-1}>{verdict}</h3>
      {misconception && <p>{withFormulas(misconception)}</p>}
      <ul>
        {witnesses.map((witness) => (
          <li>
            {withFormulas(witness.text)}{' '}
            {(witness.script ?? witness.events) && <WatchButton witness={witness} change={change} />}
            {witness.events && (
              <ol>
                {witness.events.map((event) => (
                  <li>{event}</li>
                ))}
              </ol>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

function WatchButton({
  witness,
  change,
}: {
  readonly witness: Witness;
  readonly change: string | undefined;
}): JSX.Element {
  const [state, setState] = useState<'idle' | 'busy' | 'failed'>('idle');
  const watch = async (): Promise<void> => {
    if (state === 'busy') return;
    setState('busy');
    try {
      const { watchWitness } = await import('./watch-witness.ts');
      await watchWitness(witness, change);
      setState('idle');
    } catch (error) {
      console.error(error);
      setState('failed');
    }
  };
  return (
    <>
      <button type="button" class="action" aria-disabled={state === 'busy'} onClick={() => void watch()}>
        {TEXT.watchItRun}
      </button>
      {state === 'failed' && <span role="alert"> {LOAD_FAILED}</span>}
    </>
  );
}
