# Runs share/kubernetes.yaml without TLS and tokens: kubectl apply -k etc/kubernetes-open
# Clients use http://folkmoot:4000. Whoever reaches a node can read and change all data. That is each pod of the
# namespace, and each pod of the cluster unless its network enforces the NetworkPolicy.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../share]
patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: folkmoot
      spec:
        template:
          spec:
            containers:
              - name: node
                env:
                  - { name: INSECURE, value: "true" }
                  - name: PEERS
                    value: "http://folkmoot-0.folkmoot-nodes:4000,http://folkmoot-1.folkmoot-nodes:4000,\
                      http://folkmoot-2.folkmoot-nodes:4000"
                  - { name: TLS_DIR, $patch: delete }
                  - { name: ACCESS_FILE, $patch: delete }
                  - { name: MOOT_CA, $patch: delete }
                startupProbe: { httpGet: { scheme: HTTP } }
                livenessProbe: { httpGet: { scheme: HTTP } }
                readinessProbe: { httpGet: { scheme: HTTP } }
                volumeMounts:
                  - { mountPath: /etc/folkmoot/tls, $patch: delete }
                  - { mountPath: /etc/folkmoot/tokens, $patch: delete }
            volumes:
              - { name: tls, $patch: delete }
              - { name: access, $patch: delete }
