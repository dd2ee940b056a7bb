import { unknownFields } from '../../base/text/typos.ts';
import type { defineTable } from '../../harness/suite/verbs/table.ts';
import { callFields, rowFields } from './verb-schemas.ts';

type TableVerb = ReturnType<typeof defineTable>;

const ROW_FIELDS = Object.keys(rowFields);
const CALL_FIELDS = Object.keys(callFields);

/**
 * Makes `table` reject a row or call with an unknown field. The field may be the row's only expectation, so ignoring it
 * would give points to any code. Unlike `withValidation`, this is cheap enough for every grading.
 */
export function withKnownFields(table: TableVerb): TableVerb {
  return async (input) => {
    for (const row of input.rows) {
      const [problem] = [
        ...unknownFields(row, ROW_FIELDS, `The row “${row.name}”`),
        ...row.calls.flatMap((call) => unknownFields(call, CALL_FIELDS, `A call of the row “${row.name}”`)),
      ];
      if (problem !== undefined) throw new Error(problem);
    }
    return table(input);
  };
}
