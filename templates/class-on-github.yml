# Grades a class with one runner per shard, and commits the results with the gradebook. Copy this file to
# .github/workflows/ in a private repository that contains the workbook and a folder for each assignment.
# The branch must accept the workflow's push. Start it with "Run workflow", and read the Held and Check lines in its
# summary. Give the deadline a zone, because runners use UTC. A shard that loses its runner repeats that attempt's work.
# An empty input keeps its value from the folder's last run. See grader/docs/CLASSES.md.
name: Grade the class
on:
  workflow_dispatch:
    inputs:
      folder:
        description: The assignment's folder, such as week-3, which contains `submissions`
        required: true
      tasks:
        description: Tasks, such as 3,4
      people:
        description: The roster in that folder, or none
        default: class.csv
      column:
        description: Canvas's assignment, if the roster has several
      due:
        description: Deadline with a zone, such as 2026-12-20 18:00 Europe/Berlin
      late-penalty:
        description: Penalty per started day, such as 10%
      options:
        description: Further options, without quotes, such as --grace 15m --take-best
      seed:
        description: First seed (random by default)
permissions:
  contents: read
concurrency: class-${{ inputs.folder }}
defaults:
  run:
    shell: bash
env:
  FOLDER: ${{ inputs.folder }}
jobs:
  # All shards use the same commit and seed, so that every student gets the same tests.
  plan:
    runs-on: ubuntu-latest
    outputs:
      commit: ${{ steps.plan.outputs.commit }}
      seed: ${{ steps.plan.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.ref }}
          persist-credentials: false
      - id: plan
        env:
          SEED: ${{ inputs.seed }}
        run: |
          cd -- "$FOLDER"
          if [ -f results/class.json ]; then
            SEED=${SEED:-$(node -p 'String(require("./results/class.json").firstSeed)')}
          fi
          echo "seed=${SEED:-$(shuf -i 1-2000000000 -n 1)}" >> "$GITHUB_OUTPUT"
          echo "commit=$(git rev-parse HEAD)" >> "$GITHUB_OUTPUT"
  grade:
    needs: plan
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    env:
      CACHE_KEY: part-${{ matrix.shard }}-${{ github.run_id }}-${{ needs.plan.outputs.seed }}
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ needs.plan.outputs.commit }}
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The sandbox needs user namespaces, which Ubuntu 24.04 restricts by default.
      - name: Install
        run: |
          sudo apt-get update
          sudo apt-get install -y bubblewrap
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          npm ci
      # "Re-run failed jobs" resumes from what the last attempt saved.
      - uses: actions/cache/restore@v5
        with:
          path: .grade/part
          key: ${{ env.CACHE_KEY }}-${{ github.run_attempt }}
          restore-keys: ${{ env.CACHE_KEY }}-
      - name: Grade
        # Leaves time to save the results before the job's limit of six hours.
        timeout-minutes: 340
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
          SEED: ${{ needs.plan.outputs.seed }}
          TASKS: ${{ inputs.tasks }}
          PEOPLE: ${{ inputs.people }}
          COLUMN: ${{ inputs.column }}
          DUE: ${{ inputs.due }}
          LATE_PENALTY: ${{ inputs.late-penalty }}
          OPTIONS: ${{ inputs.options }}
        run: |
          cd -- "$FOLDER"
          read -ra options <<< "$OPTIONS"
          if [ -f results/class.json ]; then options+=(--settings results); fi
          node "$GITHUB_WORKSPACE/grader/bin/grade.js" class submissions --out "$GITHUB_WORKSPACE/.grade/part" --shard "$SHARD" \
            --seed "$SEED" ${TASKS:+"--tasks=$TASKS"} ${PEOPLE:+"--people=$PEOPLE"} ${COLUMN:+"--column=$COLUMN"} \
            ${DUE:+"--due=$DUE"} ${LATE_PENALTY:+"--late-penalty=$LATE_PENALTY"} "${options[@]}"
      - uses: actions/cache/save@v5
        if: always()
        with:
          path: .grade/part
          key: ${{ env.CACHE_KEY }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: .grade/part
          include-hidden-files: true
          overwrite: true
  # Only this job can write to the repository, and it runs no student's code.
  merge:
    needs: grade
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      # The newest commit, so that merging notices a mark that was set during the run.
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.ref }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install
        run: npm ci
      - uses: actions/download-artifact@v7
        with:
          pattern: part-*
          path: .grade/parts
      - name: Merge
        run: node grader/bin/grade.js class merge .grade/parts/* --out "$FOLDER/results" | tee .grade/summary.txt
      - name: Commit
        run: |
          sed 's/^/    /' .grade/summary.txt >> "$GITHUB_STEP_SUMMARY"
          # Git must not change the line ends of the CSV files.
          echo '* -text' > "$FOLDER/results/.gitattributes"
          git add --force -- "$FOLDER/results"
          git config user.name 'github-actions[bot]'
          git config user.email '41898282+github-actions[bot]@users.noreply.github.com'
          git diff --cached --quiet || git commit --quiet --message "Grade $FOLDER"
          git push
      - uses: actions/upload-artifact@v7
        with:
          name: results
          path: ${{ inputs.folder }}/results
          overwrite: true
