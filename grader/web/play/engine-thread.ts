import type { Schedule, ScheduleStep } from '../../harness/cluster/schedule.ts';
import type { Asked, Said } from './engine.ts';

/** So long one step may take, in milliseconds, before somebody is asked: there may be a loop without an end, or a debugger has stopped the code. */
const PATIENCE = 4000;

/** Where a schedule has led; or the way to a step that was given up, none where the learner's file doesn't even load. */
export type Answer = Exclude<Said, 'I hear' | { begins: ScheduleStep }> | { readonly stuck: Schedule };

/** The engine in a thread of its own: whatever the learner's code does there, the page goes on. */
export class EngineThread {
  readonly #code: string;
  #worker: Worker | undefined;
  #giveUp: (() => void) | undefined;
  /** Told of the way to a step that doesn't come back. It still may. */
  onSilence: (way: Schedule) => void = () => undefined;

  constructor(script: string) {
    this.#code = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
  }

  /** Ends code that doesn't come back; answers whether there was any. */
  giveUp(): boolean {
    const end = this.#giveUp;
    this.#giveUp = undefined;
    end?.();
    return end !== undefined;
  }

  /** Asks one thing at a time. */
  play(asked: Asked): Promise<Answer> {
    const worker = (this.#worker ??= new Worker(this.#code));
    return new Promise((resolve, reject) => {
      let begun = 0;
      // Steps that the run takes by itself come after those that are asked for.
      const way = [...asked.schedule];
      let waiting = 0;
      const end = (): void => {
        worker.terminate();
        this.#worker = undefined;
      };
      const stop = (): void => {
        window.clearTimeout(waiting);
        this.#giveUp = undefined;
      };
      const wait = (): void => {
        stop();
        waiting = window.setTimeout(() => {
          const stuck = way.slice(0, begun);
          this.#giveUp = () => {
            end();
            resolve({ stuck });
          };
          // Nobody has to wait for what code mixed with the reference's does.
          if (asked.isBesideReference) this.giveUp();
          else this.onSilence(stuck);
        }, PATIENCE);
      };
      // Until it hears, nothing of the learner's has run: that a machine is busy is nobody's fault.
      worker.onmessage = ({ data }: MessageEvent<Said>) => {
        wait();
        if (data === 'I hear') return;
        if ('begins' in data) {
          way[data.place] = data.begins;
          begun = data.place + 1;
          return;
        }
        stop();
        resolve(data);
      };
      worker.onerror = ({ message }) => {
        stop();
        end();
        reject(new Error(message));
      };
      worker.postMessage(asked);
    });
  }
}
