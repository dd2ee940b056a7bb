# Grades a class with one pod per shard. The last pod to finish merges the results and writes the gradebook.
# Set the image and the options, and start each run with `kubectl create -f`. See grader/docs/CLASSES.md.
# It needs Kubernetes 1.30 or later, and a volume with file locks that all pods can write to. The pods use UTC.
# Start one run at a time. A run resumes from `parts/`, which you can delete once the run is complete.
apiVersion: batch/v1
kind: Job
metadata:
  generateName: grade-class-
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A replacement pod resumes from the saved results.
  backoffLimitPerIndex: 5
  podFailurePolicy:
    rules:
      # Bad input, which a retry can't correct. The pod's log explains it.
      - action: FailIndex
        onExitCodes:
          operator: In
          values: [2]
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        fsGroup: 1000
      containers:
        - name: grader
          # Built from the workbook's Dockerfile: see grader/docs/PLATFORMS.md.
          image: registry.example/the-consensus:latest
          workingDir: /class
          env:
            # The assignment's folder on the volume. It contains `submissions`, and receives `results`.
            - name: FOLDER
              value: week-3
            # The options of `grade class`. An empty one keeps its value from the last run.
            - name: TASKS
              value: '3'
            # The roster in that folder, or none.
            - name: PEOPLE
              value: class.csv
            # Canvas's assignment, if the roster has several.
            - name: COLUMN
              value: ''
            # With a zone, such as 2026-12-20 18:00 Europe/Berlin.
            - name: DUE
              value: ''
            # Per started day, such as 10%.
            - name: LATE_PENALTY
              value: ''
            # Further options, without quotes, such as --grace 15m --take-best.
            - name: OPTIONS
              value: ''
            # Random by default.
            - name: SEED
              value: ''
            # Must equal `completions`.
            - name: SHARDS
              value: '8'
            - name: JOB
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['batch.kubernetes.io/controller-uid']
          command:
            - bash
            - -ec
            - |
              cd -- "$FOLDER"
              mkdir -p parts
              shard=$((JOB_COMPLETION_INDEX + 1))
              read -ra options <<< "$OPTIONS"
              if [ -f results/class.json ]; then
                options+=(--settings results)
              else
                # Every pod proposes a seed, and the first one counts.
                { flock 9; echo "${SEED:-$(shuf -i 1-2000000000 -n 1)}" >&9; } 9>> parts/seeds
                SEED=${SEED:-$(head -n 1 parts/seeds)}
              fi
              node /workbook/grader/bin/grade.js class submissions --out "parts/$shard-of-$SHARDS" --shard "$shard/$SHARDS" \
                ${SEED:+"--seed=$SEED"} ${TASKS:+"--tasks=$TASKS"} ${PEOPLE:+"--people=$PEOPLE"} ${COLUMN:+"--column=$COLUMN"} \
                ${DUE:+"--due=$DUE"} ${LATE_PENALTY:+"--late-penalty=$LATE_PENALTY"} "${options[@]}"

              exec 9>> "parts/finished-$JOB"
              flock 9
              echo "$shard" >&9
              if [ "$(sort -u "parts/finished-$JOB" | wc -l)" -eq "$SHARDS" ]; then
                node /workbook/grader/bin/grade.js class merge parts/*-of-"$SHARDS" --out results
              fi
          resources:
            requests:
              cpu: '2'
              memory: 4Gi
            # The grader starts only as many workers as fit into this memory.
            limits:
              cpu: '4'
              memory: 8Gi
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            # The sandbox needs user namespaces, which the default profiles forbid.
            # The namespace must therefore allow the Privileged level of the Pod Security Standards.
            # Ubuntu 24.04 nodes also need `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`.
            seccompProfile:
              type: Unconfined
            appArmorProfile:
              type: Unconfined
          volumeMounts:
            - name: class
              mountPath: /class
      volumes:
        - name: class
          persistentVolumeClaim:
            claimName: class
