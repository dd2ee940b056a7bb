import { getOwn } from '../task-records.ts';
import { isRecord } from '../../../harness/kernel/plain.ts';

/** Gives a stored value today's field names. It runs before validation, so it accepts any value. */
type Rename = (value: unknown) => unknown;

/** `names` maps earlier names to today's, and `parts` applies further renames to fields, by today's names. */
function fields(names: Readonly<Record<string, string>>, parts: Readonly<Record<string, Rename>> = {}): Rename {
  return (value) => {
    if (!isRecord(value)) return value;
    const entries = Object.entries(value).map(([stored, item]) => {
      const name = getOwn(names, stored) ?? stored;
      const rename = getOwn(parts, name);
      return [name, rename ? rename(item) : item];
    });
    return Object.fromEntries(entries) as unknown;
  };
}

function each(rename: Rename): Rename {
  return (value) => (Array.isArray(value) ? value.map(rename) : value);
}

// The earlier names are those of 1.4.0 and before.

export const renameRunFields: Rename = fields({ stage: 'runSetup' });

export const renameDiagramFields: Rename = fields({ moments: 'rows' }, { fault: fields({ moment: 'row' }) });

/** For the file with a figure's runs, which a hand-out has. */
export const renameFigureFields: Rename = each(fields({}, { diagram: renameDiagramFields }));

const renameDiagnoses = each(fields({ signs: 'signals' }));

export const renameResultFields: Rename = fields(
  { typeSlips: 'typeErrors' },
  {
    typeErrors: each(fields({}, { kind: (kind) => (kind === 'slip' ? 'lint' : kind) })),
    diagnoses: renameDiagnoses,
    unconfirmedMistakes: renameDiagnoses,
    tests: each(fields({}, { diagram: renameDiagramFields, failure: fields({}, { playable: renameRunFields }) })),
  },
);
