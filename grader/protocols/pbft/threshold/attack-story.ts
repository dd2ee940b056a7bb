import type { DescribedRow } from '../../../explain/failure.ts';
import type { Run } from '../../../harness/cluster/simulation.ts';
import type { StoryEvent } from '../../../explain/story/evidence.ts';
import { storyOfEvidence } from '../../../explain/story/key-events.ts';
import { Timeline } from '../../../explain/story/timeline.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { presenceOf } from '../../../harness/trace/subject.ts';
import type { Attack } from './attack.ts';

const PRIMARY = 'S1';
const REQUESTS = ['x', 'y'] as const;

/** Tells what became of each request at sequence number 1: the attack's pre-prepares, and who executed it. */
export function tellFailedAttack({ trace, servers }: Run, attack: Attack): DescribedRow {
  const timeline = new Timeline(trace.events);
  const correct = servers.filter((id) => !attack.faulty.includes(id));
  const evidence: StoryEvent[] = [];
  const facts = correct.includes(PRIMARY) ? [`The primary ${PRIMARY} is correct.`] : [];
  for (const request of REQUESTS) {
    const hasRequest = (value: unknown): boolean => presenceOf(request).read({ value }) !== undefined;
    const prePrepares = timeline.steps.flatMap((step) => {
      const { node, event } = step;
      const isInjected = event.kind === 'message' && attack.faulty.includes(event.from) && correct.includes(node);
      return isInjected && event.message.type === 'pre-prepare' && hasRequest(event.message)
        ? { step, from: event.from }
        : [];
    });
    const fromPrimary = prePrepares.filter(({ from }) => from === PRIMARY).map(({ step }) => step);
    const executions = trace.events
      .filter((event) => event.kind === 'leave')
      .filter(({ departure }) => departure.kind === 'apply' && departure.index === 1 && hasRequest(departure.entry));
    const [first] = prePrepares;
    if (fromPrimary[0]) evidence.push({ event: fromPrimary[0] });
    else if (first)
      evidence.push({
        event: first.step,
        note: `${first.step.node} ignores it, because ${first.from} is not the primary`,
      });
    if (executions[0]) evidence.push({ event: executions[0] });
    const execution = `executed at sequence number 1 by ${listReplicas(executions)}`;
    if (correct.includes(PRIMARY)) facts.push(`Request ${request} was ${execution}.`);
    else if (fromPrimary.length === 0)
      facts.push(`No correct replica got a pre-prepare for ${request} from the primary.`);
    else facts.push(`Request ${request} was proposed to ${listReplicas(fromPrimary)}, and ${execution}.`);
  }
  return { ...storyOfEvidence(timeline, evidence), stalledState: [facts.join(' ')] };
}

function listReplicas(events: readonly { readonly node: NodeId }[]): string {
  return [...new Set(events.map(({ node }) => node))].sort().join(', ') || 'no correct replica';
}
