import type { SuiteBinding } from '../../../harness/suite/binding.ts';
import type { RegisterTest } from './bind-unit.ts';
import { GO } from '../job.ts';
import type { CommandSource } from './suite-environment.ts';

/** Polling for the start command costs as much as several calls to the code, so it is done only periodically. */
const CALLS_PER_POLL = 32;

/** Holds back the tests of a preloaded process until the `GO` command arrives. Meanwhile it can warm up the JIT. */
export class StartGate {
  readonly #commands: CommandSource;
  readonly #onReady: () => void;
  /** One function per test, which runs it on the reference solution. */
  readonly #warmUpTests: (() => Promise<void>)[] = [];
  readonly #received: string[] = [];
  #opened: Promise<void> | undefined;
  #isWarmingUp = false;
  #calls = 0;

  /** `onReady` is called when everything except the submission is loaded. */
  constructor(commands: CommandSource, onReady: () => void) {
    this.#commands = commands;
    this.#onReady = onReady;
  }

  /** Creates a suite's binding with `bind`, so that its tests wait at this gate. */
  guard(
    bind: (register: RegisterTest) => SuiteBinding,
    registerTest: (name: string, body: () => Promise<void>) => void,
  ): SuiteBinding {
    const binding = bind((test, body, warmUpTest) => {
      this.#warmUpTests.push(warmUpTest);
      registerTest(test, () => (this.#opened ??= this.#waitForStart()).then(body));
    });
    return {
      ...binding,
      // Called whenever a call to the code under test returns. Throwing here aborts a warm-up test.
      onAnswer: () => {
        if (this.#isWarmingUp && ++this.#calls % CALLS_PER_POLL === 0 && this.#shouldStart())
          throw new Error('Warm-up has ended.');
        binding.onAnswer?.();
      },
    };
  }

  async #waitForStart(): Promise<void> {
    let wake = (): void => undefined;
    this.#onReady();
    const stopListening = this.#commands.listen((command) => {
      this.#received.push(command);
      wake();
    });
    while (!this.#received.includes(GO)) {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
      await this.#warmUp();
    }
    stopListening();
  }

  async #warmUp(): Promise<void> {
    this.#isWarmingUp = true;
    for (const warmUpTest of this.#warmUpTests) {
      if (this.#shouldStart()) break;
      await warmUpTest().catch(() => undefined);
    }
    this.#isWarmingUp = false;
  }

  /** Polls, because the warm-up may not yield to the event loop. */
  #shouldStart(): boolean {
    this.#received.push(...this.#commands.poll());
    return this.#received.includes(GO);
  }
}
