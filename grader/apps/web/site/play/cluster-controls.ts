import { manualRunNodes } from '../../../../harness/protocol/manual-run.ts';
import { nodeFactoryOf } from '../../../../harness/protocol/registry.ts';
import type { RunSetup } from '../../../../harness/protocol/run-setup.ts';
import { serversMinOf, supportsByzantine, withByzantineServer } from '../../../../learning/play/cluster-options.ts';
import { NODES_MAX } from '../../../../learning/progress/played-run.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { labelledSelect } from '../study/app-page.ts';

/** Reads `servers` and `byzantine` from the URL, ignoring invalid values. Returns undefined for the default cluster. */
export function runSetupOfQuery(part: string, query: URLSearchParams): RunSetup | undefined {
  const servers = Number(query.get('servers'));
  const size = serverCounts(part).includes(servers) ? { servers } : undefined;
  const byzantine = byzantineCandidates(part, size).find((server) => server === query.get('byzantine'));
  return byzantine === undefined ? size : { ...size, ...withByzantineServer(byzantine) };
}

/** Renders the choices of the cluster's size and its Byzantine server. A change starts a new run. */
export function clusterControls({ manifest: { part } }: Task, runSetup: RunSetup | undefined): readonly HTMLElement[] {
  const toOption = (value: string | number): readonly [string, string] => [String(value), String(value)];
  const size = String(manualRunNodes(part, runSetup)?.servers.length);
  const candidates = byzantineCandidates(part, runSetup).map(toOption);
  const [byzantine = ''] = Object.keys(runSetup?.adversaries ?? {});
  return [
    labelledSelect('Servers', serverCounts(part).map(toOption), size, (value) => restartWith('servers', value)),
    ...(candidates.length === 0
      ? []
      : [
          labelledSelect('Byzantine', [['', 'none'], ...candidates], byzantine, (value) =>
            restartWith('byzantine', value),
          ),
        ]),
  ];
}

function serverCounts(part: string): readonly number[] {
  return Array.from({ length: NODES_MAX }, (_, i) => i + 1).filter((count) => count >= serversMinOf(part));
}

function byzantineCandidates(part: string, runSetup: RunSetup | undefined): readonly string[] {
  return supportsByzantine(nodeFactoryOf(part)) ? (manualRunNodes(part, runSetup)?.servers ?? []) : [];
}

function restartWith(name: string, value: string): void {
  const url = new URL(location.href);
  url.searchParams.set(name, value);
  url.hash = '';
  location.assign(url);
}
