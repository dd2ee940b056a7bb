import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { clientsOf, serversOf } from '../../harness/cluster/run-conditions.ts';
import type { Envelope } from '../../harness/cluster/fleet-environment.ts';
import type { OpenNode } from '../../harness/cluster/hosted-node.ts';
import { messageKey, type NextStep } from '../../harness/cluster/next-steps.ts';
import { StepwiseRun } from '../../harness/cluster/replay.ts';
import type { Choice } from '../../harness/cluster/schedule.ts';
import type { Message, NodeId } from '../../harness/node/node.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { checkersNamed, nodeFactoryOf } from '../../protocols/index.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';
import { RealmCodeHost } from '../../harness/suite/realm-code-host.ts';
import { endingOf } from '../../explain/run-transcript.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { labelOf, replyLabelOf } from '../../explain/diagram/labels.ts';
import { ValueNames } from '../../explain/diagram/value-names.ts';
import type { Diagram } from '../../explain/diagram/diagram.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';
import type { RecordedFigure } from './figures/expect-figure.ts';
import { recordRun, type ExcerptNote } from './figures/record-run.ts';
import { sequenceFigure, type SequenceRow } from './figures/sequence-figure.ts';
import type { Fill } from './figures/svg.ts';

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
const references = Object.fromEntries(
  tasks.map(({ id, manifest }) => [
    id,
    () => import(join(root, solutionFolder(id), manifest.file)) as Promise<LoadedModule>,
  ]),
);

export interface LessonSetup extends Omit<RunSetup, 'servers' | 'atOnce'> {
  readonly servers: number;
  /** Exports that replace the reference's, to show what a mistake leads to. */
  readonly replace?: LoadedModule;
  /** Creates the nodes, instead of the references and `replace`. */
  readonly open?: OpenNode;
  /** Makes disk writes wait for a `written` step. Otherwise they complete at once. */
  readonly hasSlowDisks?: true;
}

/** Selects messages in flight. A reply has the type of its request. */
export interface MessageFilter {
  readonly from?: NodeId;
  readonly to?: NodeId;
  readonly type?: string;
  readonly isReply?: boolean;
  /** Only messages whose sender and receiver are both among these nodes. */
  readonly among?: readonly NodeId[];
}

export interface Drawing<State> {
  /** The nodes to draw, with their headings. Messages of other nodes are left out. */
  readonly columns: Readonly<Record<NodeId, string>>;
  /** Returns an arrow's label, undefined for the default label, or null to leave the message out. */
  readonly label?: (envelope: Envelope) => string | null | undefined;
  /** Summarizes a node's state. The summary is drawn at the start and whenever it changes. */
  summary?(state: State, node: NodeId): string | undefined;
}

/** A run of the reference solutions in which a lesson's example chooses every step. It can be drawn as a figure. */
export class LessonRun<State> {
  readonly #run: StepwiseRun;
  #drawing: Drawing<State> = { columns: {} };
  #rows: SequenceRow[] = [];
  readonly #summaries = new Map<NodeId, string | undefined>();
  #notes: ExcerptNote[] = [];
  /** The number of events and the messages in flight when the drawing started. */
  #start: { readonly position: number; readonly inFlight: readonly Envelope[] } = { position: 0, inFlight: [] };
  #now = 0;

  /** Starts all nodes. By default, the run checks the same rules as `grade play`. */
  static async start<State>(taskId: string, setup: LessonSetup): Promise<LessonRun<State>> {
    const { replace, open, hasSlowDisks, ...runSetup } = setup;
    const { part, exports } = tasks.find(({ id }) => id === taskId)?.manifest ?? { part: '', exports: [] };
    // Vitest reads the clock during an import, which the guard would blame on the submission.
    const module: LoadedModule = { ...(await references[taskId]?.()), ...replace };
    const submission = (): Promise<LoadedModule> => Promise.resolve({ ...module });
    const host = new RealmCodeHost({ task: taskId, part, exports, submissionFile: '', submission, references });
    const fault = await host.load(0);
    if (fault) throw new Error(`${taskId} can't be loaded: ${fault.summary}`);
    const [servers, clients] = [serversOf(runSetup), clientsOf(runSetup)];
    const stepwise = await StepwiseRun.begin({
      seed: 1,
      start: {},
      ...runSetup,
      servers,
      clients,
      checkers: checkersNamed(runSetup.checkers ?? nodeFactoryOf(part).byHand?.(part)?.checkers ?? []),
      open: open ?? ((init) => host.openNode(0, init)),
      ...(!hasSlowDisks && { atOnce: { mayFire: () => false } }),
    });
    onTestFinished(() => stepwise.close());
    const run = new LessonRun<State>(stepwise);
    for (const node of [...servers, ...clients]) await run.play({ do: 'start', node });
    return run;
  }

  private constructor(run: StepwiseRun) {
    this.#run = run;
  }

  get events(): readonly TraceEvent[] {
    return this.#run.run.trace.events;
  }

  /** The id of the rule that the run has violated, if any. The run ends there. */
  get violatedRule(): string | undefined {
    return this.#run.run.broken?.rule.id;
  }

  /** The messages that were sent and neither delivered nor lost, oldest first. */
  inFlight(filter: MessageFilter = {}): readonly Envelope[] {
    return matchingEnvelopes(this.#run.next(), filter);
  }

  state(node: NodeId): State {
    const states = this.events.flatMap((event) => {
      if (event.kind === 'begin') return [event.states[node]];
      if (event.kind === 'restart' && event.node === node) return [event.state];
      return event.kind === 'step' && event.node === node ? [event.after] : [];
    });
    return states.at(-1) as State;
  }

  clientReplies(node: NodeId): readonly unknown[] {
    return this.events.flatMap((event) =>
      event.kind === 'leave' && event.node === node && event.departure.kind === 'answer' ? [event.departure.reply] : [],
    );
  }

  /** Takes one step, no earlier than `atMs`. Throws if the step is impossible or a node's code fails. */
  async play(choice: Choice, atMs = 0): Promise<void> {
    const { schedule } = this.#run.run;
    const count = schedule.length;
    this.#now = Math.max(this.#now + 1, atMs);
    await this.#run.play([{ id: (schedule.at(-1)?.id ?? 0) + 1, at: this.#now, choice }]);
    const { error } = this.#run.run;
    if (error) throw new Error(error.fault.summary);
    if (schedule.length === count)
      throw new Error(`Impossible step: ${JSON.stringify(choice)}. Violated rule: ${this.violatedRule ?? 'none'}.`);
    this.#drawSummaries();
  }

  /** Advances the clock to the timer's deadline and fires it. */
  fire(node: NodeId, timer: string): Promise<void> {
    return this.play({ do: 'fire', node, timer }, this.deadlineOf(node, timer));
  }

  /** Returns when a timer is due, or undefined if it isn't running. */
  deadlineOf(node: NodeId, timer: string): number | undefined {
    return this.#run
      .next()
      .find(({ step: { choice } }) => choice.do === 'fire' && choice.node === node && choice.timer === timer)?.step.at;
  }

  /** Advances the clock to the earliest deadline of any timer and fires it. Returns that time. */
  async fireNext(): Promise<number> {
    const timers = this.#run.next().flatMap(({ step }) => (step.choice.do === 'fire' ? [step] : []));
    const [first] = timers.toSorted((a, b) => a.at - b.at);
    if (!first) throw new Error('No timer is running.');
    await this.play(first.choice, first.at);
    return this.#now;
  }

  /** Submits a client request. */
  ask(node: NodeId, message: unknown): Promise<void> {
    return this.play({ do: 'ask', node, message });
  }

  /** Delivers a message that `from` made up, as a Byzantine node may. */
  inject(from: NodeId, to: NodeId, message: Message): Promise<void> {
    const name = { cause: 0, to, nth: 0 };
    this.#drawMessage({ name, from, to, message, label: message.type, id: 0, incarnation: 0 }, false);
    return this.play({ do: 'inject', from, to, message });
  }

  /** Delivers the oldest matching message, or a given one, which may have been delivered before. */
  async deliver(selection: MessageFilter | Envelope): Promise<Envelope> {
    const envelope = 'name' in selection ? selection : this.#oldest(selection);
    this.#drawMessage(envelope, false);
    await this.play({ do: 'deliver', ...envelope.name });
    return envelope;
  }

  /** Delivers matching messages, including those that they cause, until none is left. */
  async deliverAll(filter: MessageFilter = {}): Promise<void> {
    while (this.inFlight(filter).length > 0) await this.deliver(filter);
  }

  /** Drops all matching messages. */
  async lose(filter: MessageFilter = {}): Promise<void> {
    for (const envelope of this.inFlight(filter)) {
      this.#drawMessage(envelope, true);
      await this.play({ do: 'lose', ...envelope.name });
    }
  }

  /** Begins a figure. Earlier steps are not drawn. */
  startDrawing(drawing: Drawing<State>): void {
    this.#drawing = drawing;
    this.#rows = [];
    this.#notes = [];
    this.#start = { position: this.events.length, inFlight: this.inFlight() };
    this.#summaries.clear();
    this.#drawSummaries();
  }

  /** Draws a box on a node's line, or across the figure. */
  note(text: string, { node, fill }: { readonly node?: NodeId; readonly fill?: Fill } = {}): void {
    this.#rows.push({ kind: 'note', text, node, fill });
    this.#notes.push({ position: this.events.length, text, node });
  }

  /** Returns the steps since `startDrawing` as an SVG file and as a recording. */
  figure(title: string): RecordedFigure {
    const columns = Object.entries(this.#drawing.columns).map(([node, heading]) => ({ node, heading }));
    return { svg: sequenceFigure(title, columns, this.#rows), runs: [{ name: '', diagram: this.recording() }] };
  }

  /** Returns the steps since `startDrawing` for the cluster view. It includes the nodes that the figure leaves out. */
  recording(): Diagram {
    const pending = new Set(this.inFlight().map(({ name }) => messageKey(name)));
    const excerpt = {
      start: this.#start.position,
      headings: this.#drawing.columns,
      earlierMessages: this.#start.inFlight.filter(({ name }) => !pending.has(messageKey(name))),
      notes: this.#notes,
    };
    return recordRun(this.events, excerpt, endingOf(this.#run.run));
  }

  #oldest(filter: MessageFilter): Envelope {
    const [envelope] = this.inFlight(filter);
    if (envelope) return envelope;
    const others = this.inFlight().map(({ from, to, label }) => `${from} → ${to} ${label}`);
    throw new Error(`No message matches ${JSON.stringify(filter)}. In flight: ${others.join(', ') || 'none'}.`);
  }

  #drawMessage(envelope: Envelope, isLost: boolean): void {
    const { from, to, message, reply } = envelope;
    const { columns, label } = this.#drawing;
    const custom = from in columns && to in columns ? label?.(envelope) : null;
    if (custom === null) return;
    const text =
      custom ?? (reply ? replyLabelOf(message, reply.value) : labelOf(message, new ValueNames(this.events).nameOf));
    this.#rows.push({ kind: 'message', from, to, text, isReply: reply !== undefined, isLost });
  }

  #drawSummaries(): void {
    for (const node of Object.keys(this.#drawing.columns)) {
      const text = this.#drawing.summary?.(this.state(node), node);
      if (text !== undefined && text !== this.#summaries.get(node)) this.#rows.push({ kind: 'note', text, node });
      this.#summaries.set(node, text);
    }
  }
}

function matchingEnvelopes(steps: readonly NextStep[], filter: MessageFilter): readonly Envelope[] {
  return steps
    .flatMap(({ envelope }) => envelope ?? [])
    .filter(({ from, to, message, reply }) => {
      const facts = { from, to, type: message.type, isReply: reply !== undefined };
      const { among = [from, to], ...wanted } = filter;
      return (
        among.includes(from) &&
        among.includes(to) &&
        Object.entries(wanted).every(([key, value]) => facts[key as keyof typeof facts] === value)
      );
    });
}
