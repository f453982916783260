# Stores a backup of the nodes of kubernetes.yaml every hour. Set the image and the target, and apply it after:
#   kubectl create secret generic folkmoot-s3 --from-env-file=FILE
# FILE has AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and for another store AWS_ENDPOINT_URL.
# The job also needs a token that reads *. Add it to the secret folkmoot-access, as docs/tls.md says:
#   moot token backup --role read --keyspace '*' --file certs/tokens/access >backup.token
#   kubectl create secret generic folkmoot-backup --from-file=token=backup.token
# For nodes without TLS and tokens, use http, and remove MOOT_CA, MOOT_TOKEN_FILE and the volume.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: folkmoot-backup
spec:
  schedule: "17 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A job that hangs would prevent all later ones.
      activeDeadlineSeconds: 21600
      template:
        metadata:
          # With the label of the nodes, their Services would send requests to this pod.
          labels: { app: folkmoot-backup }
        spec:
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: folkmoot:latest
              imagePullPolicy: IfNotPresent
              command: [moot, backup, --to, "s3://BUCKET/folkmoot", --keep, 7d]
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL] }
              env:
                - { name: MOOT_URL, value: "https://folkmoot:4000" }
                - { name: MOOT_CA, value: /etc/folkmoot/ca.crt }
                - { name: MOOT_TOKEN_FILE, value: /etc/folkmoot/token }
                - { name: JAVA_TOOL_OPTIONS, value: -Xmx256m }
              envFrom: [{ secretRef: { name: folkmoot-s3 } }]
              # The backup is first written to /tmp.
              resources:
                requests: { cpu: 250m, memory: 512Mi, ephemeral-storage: 10Gi }
                limits: { memory: 512Mi }
              volumeMounts:
                - { name: credentials, mountPath: /etc/folkmoot, readOnly: true }
          volumes:
            - name: credentials
              projected:
                sources:
                  # The key of the nodes stays out of this pod.
                  - secret: { name: folkmoot-tls, items: [{ key: ca.crt, path: ca.crt }] }
                  - secret: { name: folkmoot-backup }
