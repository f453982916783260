# Three nodes in one namespace: set the image, then kubectl apply -f kubernetes.yaml. Clients use http://folkmoot:4000.
# kustomization.yaml adds TLS and tokens.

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
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: folkmoot
  labels: { app: folkmoot }
spec:
  serviceName: folkmoot-nodes
  replicas: 3
  # A node is ready when a majority runs, so the first one must not wait alone.
  podManagementPolicy: Parallel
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
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: folkmoot }
      containers:
        - name: node
          image: folkmoot:latest
          ports:
            - { name: http, containerPort: 4000 }
            - { name: remoting, containerPort: 14000 }
          env:
            - name: NODE_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - { name: HOST, value: $(NODE_ID).folkmoot-nodes }
            # The same for all: each node ignores its own address.
            - name: PEERS
              value: "http://folkmoot-0.folkmoot-nodes:4000,http://folkmoot-1.folkmoot-nodes:4000,\
                http://folkmoot-2.folkmoot-nodes:4000"
            # The NetworkPolicy below protects the ports, if the network of the cluster enforces it.
            - { name: INSECURE, value: "true" }
            - { name: LOG_FORMAT, value: json }
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 1Gi }
          # The Service sends requests to a pod for a moment after it is told to stop.
          lifecycle:
            preStop:
              exec: { command: [sleep, "5"] }
          # Only these two restart a node. A node that recovers its data or has no leader is live, but not ready.
          startupProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          volumeMounts:
            - { name: data, mountPath: /var/lib/folkmoot }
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
      ports:
        - { port: 4000 }
    - from:
        - podSelector:
            matchLabels: { app: folkmoot }
      ports:
        - { port: 14000 }
