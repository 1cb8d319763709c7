# An Indexed Job of Kubernetes: each pod carries out its part of a sweep, and prints it.
#   kubectl apply -f sweep.yaml
#   kubectl wait --for=condition=complete job/sweep --timeout=1h
#   kubectl logs -l job-name=sweep --tail=-1 --max-log-requests=100 > all.jsonl
#   quorate sweep --merge all.jsonl
apiVersion: batch/v1
kind: Job
metadata:
  name: sweep
spec:
  completions: 100
  parallelism: 100
  completionMode: Indexed
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: sweep
          # An image that has the command `quorate`, such as that of .github/Containerfile.
          image: example.org/quorate
          securityContext: { runAsUser: 65534, runAsGroup: 65534 }
          command: [sh, -c]
          args:
            - >-
              exec quorate sweep raft/leader-crash --vary 'faults[0]=0..2000/41' --seeds 1000 --lines
              --shard "$JOB_COMPLETION_INDEX/100"
