# Grades a class with one pod per shard. The image needs bubblewrap and the installed workbook in /workbook.
# The volume holds the submissions and receives the results. See grader/docs/CLASSES.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: grade-class
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A replacement pod resumes from the saved results.
  backoffLimitPerIndex: 5
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      containers:
        - name: grader
          image: registry.example/the-consensus:latest
          workingDir: /workbook
          env:
            # Must equal `completions`.
            - name: SHARDS
              value: '8'
            # Shared by all shards. Replace it with your own random number.
            - name: SEED
              value: '7341'
          command:
            - sh
            - -c
            - |
              shard=$((JOB_COMPLETION_INDEX + 1))
              exec node grader/bin/grade.js class /class/submissions --out "/class/part-$shard" --shard "$shard/$SHARDS" --seed "$SEED"
          resources:
            requests:
              cpu: '2'
              memory: 4Gi
            limits:
              memory: 8Gi
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            # The sandbox needs user namespaces, which the default profiles forbid.
            # Ubuntu 24.04 nodes also need `sysctl kernel.apparmor_restrict_unprivileged_userns=0`.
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
