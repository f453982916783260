# Three nodes with TLS and tokens, in one namespace. Clients use https://folkmoot:4000.
# Set the image, and make the secrets folkmoot-tls and folkmoot-access as docs/tls.md says. Then run
# kubectl apply -f kubernetes.yaml. After you have applied a change, rollout.sh restarts the pods.
# The overlay ../etc/kubernetes-open runs the nodes without TLS and tokens.

# Names of the nodes: folkmoot-0.folkmoot-nodes and so on.
apiVersion: v1
kind: Service
metadata:
  name: folkmoot-nodes
  labels: { app: folkmoot }
spec:
  clusterIP: None
  # Nodes must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: { app: folkmoot }
  ports:
    - { name: http, port: 4000 }
    - { name: remoting, port: 14000 }
---
# For clients: any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: folkmoot
  labels: { app: folkmoot }
spec:
  selector: { app: folkmoot }
  ports:
    - { name: http, port: 4000 }
---
# For clients of CRDT and quorum keyspaces: any node. Without a Raft majority no node is ready, but these still serve.
apiVersion: v1
kind: Service
metadata:
  name: folkmoot-all
  labels: { app: folkmoot }
spec:
  publishNotReadyAddresses: true
  selector: { app: folkmoot }
  ports:
    - { name: http, port: 4000 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: folkmoot
  labels: { app: folkmoot }
spec:
  serviceName: folkmoot-nodes
  # This number alone adds or removes no member: docs/install.md has the steps.
  replicas: 3
  # A node is ready when a majority runs, so the first one must not wait alone.
  podManagementPolicy: Parallel
  # A rolling update would stop a pod while one with a lower number is not ready, and so take the majority.
  # The null removes a default that an existing StatefulSet may have.
  updateStrategy: { type: OnDelete, rollingUpdate: null }
  selector:
    matchLabels: { app: folkmoot }
  template:
    metadata:
      labels: { app: folkmoot }
    spec:
      terminationGracePeriodSeconds: 35
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: folkmoot }
      containers:
        - name: node
          # Give each build a tag of its own, since a machine pulls a tag only once.
          image: folkmoot:latest
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          ports:
            - { name: http, containerPort: 4000 }
            - { name: remoting, containerPort: 14000 }
          env:
            - name: NODE_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - { name: HOST, value: $(NODE_ID).folkmoot-nodes }
            # The founders. Each ignores its own address, and further pods find the cluster through them.
            - name: PEERS
              value: "https://folkmoot-0.folkmoot-nodes:4000,https://folkmoot-1.folkmoot-nodes:4000,\
                https://folkmoot-2.folkmoot-nodes:4000"
            - { name: TLS_DIR, value: /etc/folkmoot/tls }
            - { name: ACCESS_FILE, value: /etc/folkmoot/tokens/access }
            - { name: LOG_FORMAT, value: json }
            # A pod on an empty volume replaces its old disk when that has been silent for so long.
            - { name: REPLACE_AFTER, value: 2m }
            # The launcher sizes the heap for this limit, also where the JVM cannot see it.
            - name: MEMORY_LIMIT
              valueFrom: { resourceFieldRef: { resource: limits.memory } }
            - { name: MOOT_URL, value: $(PEERS) }
            - { name: MOOT_CA, value: /etc/folkmoot/tls/ca.crt }
          # A machine that lacks memory first evicts the pods that use more than they have requested.
          resources:
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 1Gi }
          # The Service sends requests to a pod for a moment after it is told to stop.
          lifecycle:
            preStop:
              exec: { command: [sleep, "5"] }
          # Only these two restart a node. A node that recovers its data or has no leader is live, but not ready.
          startupProbe:
            httpGet: { path: /health/live, port: http, scheme: HTTPS }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /health/live, port: http, scheme: HTTPS }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: http, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 2
          volumeMounts:
            - { name: data, mountPath: /var/lib/folkmoot }
            # No subPath: Kubernetes would not update such a file.
            - { name: tls, mountPath: /etc/folkmoot/tls, readOnly: true }
            - { name: access, mountPath: /etc/folkmoot/tokens, readOnly: true }
      volumes:
        - { name: tls, secret: { secretName: folkmoot-tls } }
        - { name: access, secret: { secretName: folkmoot-access } }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
---
# At most one node is stopped for maintenance while all others run.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: folkmoot
  labels: { app: folkmoot }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: folkmoot }
---
# Pods of this namespace reach HTTP; only nodes reach the port for nodes.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: folkmoot
  labels: { app: folkmoot }
spec:
  podSelector:
    matchLabels: { app: folkmoot }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {}
        # Add an entry like this for Prometheus or clients in another namespace.
        # - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
        #   podSelector: { matchLabels: { app.kubernetes.io/name: prometheus } }
      ports:
        - { port: 4000 }
    - from:
        - podSelector:
            matchLabels: { app: folkmoot }
      ports:
        - { port: 14000 }
