import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseShard } from './shard.ts';

const read = (name: string): unknown =>
  parse(readFileSync(new URL(`../../templates/${name}`, import.meta.url), 'utf8'));

interface Step {
  readonly run?: string;
  readonly env?: Readonly<Record<string, string>>;
}

interface Workflow {
  readonly jobs: Readonly<
    Record<
      'seed' | 'grade' | 'merge',
      {
        readonly steps: readonly Step[];
        readonly strategy?: { readonly matrix: { readonly shard: readonly number[] } };
      }
    >
  >;
}

test('on GitHub every shard is graded once, from one seed, and all are merged', () => {
  const { grade, merge } = (read('class-on-github.yml') as Workflow).jobs;
  const shards = grade.strategy?.matrix.shard ?? [];
  const { run, env } = grade.steps.find((step) => step.run?.includes(' class ')) ?? {};
  expect(run).toBe('node grader/bin/grade.js class submissions --out results --shard "$SHARD" --seed "$SEED"');
  const shardArguments = shards.map(
    (shard) =>
      env?.['SHARD']
        ?.replace('${{ matrix.shard }}', String(shard))
        .replace('${{ strategy.job-total }}', String(shards.length)) ?? '',
  );
  expect(shardArguments.map(parseShard)).toEqual(shards.map((_, i) => ({ index: i + 1, of: shards.length })));
  expect(merge.steps.map((step) => step.run)).toContain('node grader/bin/grade.js class merge parts/* --out results');
});

interface Job {
  readonly spec: {
    readonly completionMode: string;
    readonly completions: number;
    readonly template: {
      readonly spec: {
        readonly containers: readonly {
          readonly env: readonly { readonly name: string; readonly value: string }[];
          readonly command: readonly string[];
        }[];
      };
    };
  };
}

test('on Kubernetes there is a pod for each shard', () => {
  const { completionMode, completions, template } = (read('class-on-kubernetes.yml') as Job).spec;
  const [{ env, command } = { env: [], command: [] }] = template.spec.containers;
  expect(completionMode).toBe('Indexed');
  expect(env.find(({ name }) => name === 'SHARDS')?.value).toBe(String(completions));
  expect(command.at(-1)).toContain('--shard "$shard/$SHARDS" --seed "$SEED"');
});
