# Adds TLS and tokens to kubernetes.yaml: kubectl apply -k share. Clients use https://folkmoot:4000.
# It needs the secrets folkmoot-tls and folkmoot-access; docs/tls.md says how to make them.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [kubernetes.yaml]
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
                  - { name: TLS_DIR, value: /etc/folkmoot/tls }
                  - { name: ACCESS_FILE, value: /etc/folkmoot/tokens/access }
                  - { name: INSECURE, value: "false" }
                  - { name: MOOT_CA, value: /etc/folkmoot/tls/ca.crt }
                  - name: MOOT_URL
                    value: "https://folkmoot-0.folkmoot-nodes:4000,https://folkmoot-1.folkmoot-nodes:4000,\
                      https://folkmoot-2.folkmoot-nodes:4000"
                startupProbe: { httpGet: { scheme: HTTPS } }
                livenessProbe: { httpGet: { scheme: HTTPS } }
                readinessProbe: { httpGet: { scheme: HTTPS } }
                # No subPath: Kubernetes would not update such a file.
                volumeMounts:
                  - { name: tls, mountPath: /etc/folkmoot/tls, readOnly: true }
                  - { name: access, mountPath: /etc/folkmoot/tokens, readOnly: true }
            volumes:
              - { name: tls, secret: { secretName: folkmoot-tls } }
              - { name: access, secret: { secretName: folkmoot-access } }
