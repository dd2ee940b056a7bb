import { randomInt } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { clusterLines, exitCodeOfCluster, statusLine } from '../../maelstrom/cluster/cluster-lines.ts';
import { planFaults } from '../../maelstrom/cluster/fault-plan.ts';
import { parseNodeCommand } from '../../maelstrom/cluster/node-command.ts';
import {
  defaultClusterLimits,
  runCluster,
  type ClusterResult,
  type ClusterSettings,
} from '../../maelstrom/cluster/run-cluster.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { platform } from '../../support/platform.ts';
import { UsageError } from '../../support/usage-error.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { SEED_MAX, requireInteger } from '../options.ts';
import { compileTaskNode } from '../actions/compile-task-node.ts';
import type { AddCommand, Session } from '../session.ts';
import { suchAs } from '../actions/edition-examples.ts';

const NON_TTY_STATUS_INTERVAL_MS = 5000;
/** Heap limit of each node process. */
const NODE_MB_MAX = 512;
const RUNS_MAX = 100_000;
const OPERATIONS_MAX = 1_000_000;

const clusterOptions = {
  nodes: { type: 'number', requiresArg: true, default: 5, describe: 'Number of node processes' },
  time: { type: 'number', requiresArg: true, default: 20, describe: 'Duration of the workload, in seconds' },
  clients: {
    type: 'number',
    requiresArg: true,
    describe: 'Number of clients, at least one per node (default: two per node)',
  },
  keys: { type: 'number', requiresArg: true, default: 4, describe: 'Number of keys in use at a time' },
  rate: { type: 'number', requiresArg: true, default: 100, describe: 'Total operations per second' },
  seed: {
    type: 'number',
    requiresArg: true,
    describe: 'Seed for faults, message loss and requests (default: random, and printed)',
  },
  faults: {
    type: 'boolean',
    default: true,
    describe:
      'Kill, pause and partition nodes; --no-faults disables this, but 1% of messages between nodes are still lost',
  },
  operations: { type: 'number', requiresArg: true, describe: 'Stop after starting this many operations' },
  bin: {
    type: 'string',
    requiresArg: true,
    describe:
      "Command that starts a Maelstrom node, used instead of a task. It must store durable state in its working directory. Maelstrom's services (lin-kv, seq-kv, lww-kv, lin-tso) are not provided",
  },
} as const;

export const addCluster: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'cluster [task]',
    "Run a task's node as a cluster of processes, inject faults and check linearizability",
    (command) =>
      command
        .positional('task', { type: 'string', describe: 'Task number, name or folder' })
        .options(clusterOptions)
        .example([
          ['$0 cluster task-10', 'Run five nodes for twenty seconds'],
          ['$0 cluster task-10 --seed 7 --time 60', 'Inject the faults of seed 7 for a minute'],
          ['$0 cluster --bin "python3 kv.py"', "Test any program that implements Maelstrom's lin-kv workload"],
        ]),
    async (args) => {
      if ((args.task === undefined) === (args.bin === undefined))
        throw new UsageError(
          `Name a task${await suchAs(session, 'grade cluster task-10')}, or a program, as in \`grade cluster --bin ./my-kv\`.`,
        );
      const nodes = requireInteger('--nodes', args.nodes, 1, 25);
      const seed = args.seed === undefined ? randomInt(SEED_MAX) : requireInteger('--seed', args.seed, 0, SEED_MAX);
      const ids = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
      const forMs = requireInteger('--time', args.time, 1, 3600) * 1000;
      const baseSettings = {
        nodes: ids,
        seed,
        clients: requireInteger('--clients', args.clients ?? 2 * nodes, nodes, 500),
        keys: requireInteger('--keys', args.keys, 1, 1000),
        rate: requireInteger('--rate', args.rate, 1, 2000),
        forMs,
        operationsMax: requireInteger('--operations', args.operations ?? OPERATIONS_MAX, 1, OPERATIONS_MAX),
        plan: args.faults ? planFaults(seed, ids, forMs) : [],
      };
      if (args.bin !== undefined) {
        const command = parseNodeCommand(args.bin, session.cwd);
        if (!command) throw new UsageError(`--bin '${args.bin}' has a quotation mark that isn't closed.`);
        return finish(
          await runAndReport(session, {
            ...defaultClusterLimits,
            ...baseSettings,
            command: () => command,
            folder: createRunFolder(session.root),
          }),
        );
      }
      const prepared = await compileTaskNode(session, args.task ?? '');
      if (!prepared) return finish(exitCodes.notLoaded);
      const { compiledCode, remove } = prepared;
      const command: ClusterSettings['command'] = (_id, dir) => ({
        program: process.execPath,
        args: [
          `--max-old-space-size=${NODE_MB_MAX}`,
          session.toolkit.node,
          JSON.stringify({ compiledCode, settings: { dir, keepsDisk: true, seed } }),
        ],
      });
      try {
        finish(
          await runAndReport(session, {
            ...defaultClusterLimits,
            ...baseSettings,
            command,
            folder: createRunFolder(session.root),
          }),
        );
      } finally {
        remove();
      }
    },
  );

async function runAndReport({ root, terminal }: Session, settings: ClusterSettings): Promise<ExitCode> {
  const { nodes, clients, seed, forMs, folder, plan } = settings;
  terminal.note(
    `${nodes.length} nodes, ${clients} clients, ${forMs / 1000} seconds, seed ${seed} (repeat these faults with --seed ${seed})`,
  );
  if (plan.length === 0) terminal.note('No faults are planned, but 1% of messages between nodes are still lost.');
  else if (!platform.hasProcessGroups) terminal.note('On Windows, nodes are killed and partitioned, but not paused.');
  let printedAtMs = 0;
  let result: ClusterResult;
  try {
    result = await interruptible((signal) =>
      runCluster(settings, {
        signal,
        onStatus: (status) => {
          terminal.status(statusLine(status));
          if (process.stderr.isTTY || status.atMs - printedAtMs < NON_TTY_STATUS_INTERVAL_MS) return;
          printedAtMs = status.atMs;
          terminal.note(statusLine(status));
        },
      }),
    );
  } finally {
    terminal.status(null);
  }
  terminal.print(clusterLines(result, relative(root, folder).replaceAll('\\', '/'), terminal));
  return exitCodeOfCluster(result);
}

/** Creates the lowest-numbered unused run folder. `mkdir` is atomic, so concurrent commands get different folders. */
function createRunFolder(root: string): string {
  const parent = join(root, '.grade', 'cluster');
  mkdirSync(parent, { recursive: true });
  for (let run = 1; run <= RUNS_MAX; run++) {
    const folder = resolve(parent, String(run));
    try {
      mkdirSync(folder);
      return folder;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
  throw new UsageError(`There are ${RUNS_MAX} runs in ${parent}; remove some of them.`);
}
