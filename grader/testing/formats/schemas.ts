/**
 * JSON schemas transcribed from each platform's documentation. They forbid undocumented fields, which Classroom 50
 * rejects and the other platforms ignore.
 */
const text = { type: 'string' };
const name = { type: 'string', minLength: 1 };
const points = { type: 'integer', minimum: 0 };
const instant = { type: 'string', pattern: '^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ$' };
const visibility = { enum: ['hidden', 'after_due_date', 'after_published', 'visible'] };
const textFormat = { enum: ['text', 'html', 'simple_format', 'md', 'ansi'] };

function object(required: Readonly<Record<string, object>>, optional: Readonly<Record<string, object>> = {}) {
  return {
    type: 'object',
    additionalProperties: false,
    required: Object.keys(required),
    properties: { ...required, ...optional },
  };
}

function listOf(items: object) {
  return { type: 'array', items };
}

const image = object({ url: name }, { label: text });

export const schemas: Readonly<Record<string, object>> = {
  classroom50: object(
    {
      schema: { const: 'classroom50/result/v1' },
      classroom: name,
      assignment: name,
      assignment_type: { enum: ['individual', 'group', 'team'] },
      owner: name,
      submission: { type: 'string', pattern: '^submit/' },
      commit: name,
      release: name,
      review: name,
      datetime: instant,
      score: points,
      'max-score': points,
      tests: listOf(object({ 'test-name': name, passed: { type: 'boolean' }, score: points, 'max-score': points })),
    },
    { graded_at: instant, submitted_by: object({ username: name }, { id: { type: ['integer', 'null'] } }) },
  ),
  'github-classroom': object({
    version: { const: 1 },
    status: { enum: ['pass', 'fail', 'error'] },
    max_score: points,
    tests: listOf(
      object(
        {
          name,
          status: { enum: ['pass', 'fail', 'error'] },
          score: points,
          message: text,
          test_code: text,
          filename: text,
          line_no: points,
        },
        { duration: { type: 'number' } },
      ),
    ),
  }),
  gradescope: object(
    { score: { type: 'number', minimum: 0 } },
    {
      execution_time: { type: 'number', minimum: 0 },
      output: text,
      output_format: textFormat,
      test_output_format: textFormat,
      test_name_format: textFormat,
      visibility,
      stdout_visibility: visibility,
      extra_data: { type: 'object' },
      tests: listOf(
        object(
          {},
          {
            score: { type: 'number', minimum: 0 },
            max_score: { type: 'number', minimum: 0 },
            status: { enum: ['passed', 'failed'] },
            name: text,
            name_format: textFormat,
            number: text,
            output: text,
            output_format: textFormat,
            tags: listOf(text),
            visibility,
            extra_data: { type: 'object' },
          },
        ),
      ),
      leaderboard: listOf(
        object({ name, value: { type: ['number', 'string'] } }, { order: { enum: ['asc', 'desc'] } }),
      ),
    },
  ),
  prairielearn: {
    oneOf: [
      object(
        { gradable: { const: false } },
        { message: text, output: text, format_errors: { anyOf: [text, listOf(text)] } },
      ),
      object(
        { score: { type: 'number', minimum: 0, maximum: 1 } },
        {
          gradable: { const: true },
          message: text,
          output: text,
          images: listOf(image),
          // PrairieLearn hides the points of all tests if any test lacks them.
          tests: listOf(
            object(
              { name, points, max_points: points },
              { description: text, message: text, output: text, images: listOf(image) },
            ),
          ),
        },
      ),
    ],
  },
  exercism: {
    oneOf: [
      object({ version: { const: 3 }, status: { const: 'error' }, message: name }),
      object({
        version: { const: 3 },
        status: { enum: ['pass', 'fail'] },
        message: { type: 'null' },
        tests: listOf(
          object(
            { name, status: { enum: ['pass', 'fail', 'error'] } },
            {
              message: { type: ['string', 'null'] },
              output: { type: ['string', 'null'], maxLength: 500 },
              test_code: text,
              task_id: points,
            },
          ),
        ),
      }),
    ],
  },
};

interface XmlRule {
  readonly required: readonly string[];
  readonly optional: readonly string[];
  /** The allowed child elements, in the required order. */
  readonly children: readonly string[];
  readonly hasText: boolean;
}

function xml(required: string, optional: string, children: string, hasText = false): XmlRule {
  const words = (list: string): readonly string[] => list.split(' ').filter((word) => word !== '');
  return { required: words(required), optional: words(optional), children: words(children), hasText };
}

/** JUnit elements according to Jenkins' schema. */
export const junitRules: Readonly<Record<string, XmlRule>> = {
  testsuites: xml('', 'name time tests failures disabled errors', 'testsuite'),
  testsuite: xml(
    'name tests',
    'failures errors time disabled skipped timestamp hostname id package',
    'properties testcase system-out system-err',
  ),
  properties: xml('', '', 'property'),
  property: xml('name value', '', ''),
  testcase: xml('name', 'assertions time classname status', 'skipped error failure system-out system-err'),
  skipped: xml('', 'message', '', true),
  error: xml('', 'type message', '', true),
  failure: xml('', 'type message', '', true),
  'system-out': xml('', '', '', true),
  'system-err': xml('', '', '', true),
};
