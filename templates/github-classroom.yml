# Passes a grading to the reporter of GitHub Classroom, which GitHub has closed. If you still use that reporter, keep
# the names of this workflow and its job, and use only one job. The reporter reads a step's `result` output.
# It gives all tests the same weight, so it gets a line for each point.
name: Autograding Tests
on: push
jobs:
  run-autograding-tests:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - id: task-03
        run: echo "result=$(node grader/bin/grade.js task-03 --format github-classroom)" >> "$GITHUB_OUTPUT"
      - uses: classroom-resources/autograding-grading-reporter@v1
        env:
          TASK-03_RESULTS: "${{ steps.task-03.outputs.result }}"
        with:
          runners: task-03
