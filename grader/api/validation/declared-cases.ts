import type { Scenario } from '../../harness/cluster/scenario.ts';
import type { DeclaredCase } from '../../harness/suite/outcome.ts';
import type { Simulated } from '../../harness/suite/simulate.ts';
import type { Table } from '../../harness/suite/table.ts';
import type { verbSchemas } from './verb-schemas.ts';

const scenarioCase = ({ name, tags = [] }: Scenario): DeclaredCase => ({ kind: 'scenario', name, tags });
const unnamedRows = (): readonly DeclaredCase[] => [{ kind: 'row' }];

/**
 * For each suite function, lists the table-test rows and scenarios in its validated argument. The definition of a known
 * learner mistake can refer to these cases by name or tag.
 */
export const casesOf: Partial<Record<keyof typeof verbSchemas, (argument: never) => readonly DeclaredCase[]>> = {
  table: ({ rows }: Table) => rows.map(({ name, tags = [] }) => ({ kind: 'row', name, tags })),
  simulate: ({ scenario }: Simulated) => [scenarioCase(scenario)],
  traces: ({ scenario }: Simulated) => [scenarioCase(scenario)],
  simulateAll: ({ scenarios }: { readonly scenarios: readonly Scenario[] }) => scenarios.map(scenarioCase),
  compare: unnamedRows,
  loneAttack: unnamedRows,
  expectViolation: unnamedRows,
  attacks: unnamedRows,
};
