# Three servers with kept disks. Push the image of ../Dockerfile to your registry, and set it below. Then:
#   kubectl create secret generic cornerstone --from-literal=join-secret="$(openssl rand -hex 16)"
#   kubectl apply -f server.yaml
# Applications connect to dns+https:///cornerstone-peers:2379 with that secret, so they can avoid a member
# that is cut off. Give them member-sync-interval=2s too: each restarted pod has a new address, and without
# member sync a rolling update can cost them their locks. A short DNS cache in their JVM also shortens the
# outage after all pods have moved at once; see docs/reference/client-connection.md.
# For single commands, https://cornerstone:2379 is enough. After the loss of two volumes:
#   kubectl exec SURVIVOR -- cornerstone recover

# The instances find each other here, also before they are ready.
# With appProtocol: tcp, Istio only forwards bytes. A proxy that repeats calls can apply a write twice.
apiVersion: v1
kind: Service
metadata:
  name: cornerstone-peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: cornerstone
  ports:
    - {name: client, port: 2379, appProtocol: tcp}
    - {name: peer, port: 2380, appProtocol: tcp}
---
# After a lost quorum no pod is ready, so this budget blocks every drain until you recover the cluster.
# That protects the last copy of the data: do not set unhealthyPodEvictionPolicy to AlwaysAllow.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cornerstone
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: cornerstone
---
# With more replicas than voters, the others do not serve clients: change both numbers together.
apiVersion: v1
kind: Service
metadata:
  name: cornerstone
spec:
  selector:
    app: cornerstone
  ports:
    - {name: client, port: 2379, appProtocol: tcp}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cornerstone
spec:
  replicas: 3
  serviceName: cornerstone-peers
  podManagementPolicy: Parallel # No pod is ready before the cluster has formed.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1 # Kubernetes honours it from 1.37. Before that, start a rollout only while all pods are ready.
  selector:
    matchLabels:
      app: cornerstone
  template:
    metadata:
      labels:
        app: cornerstone
    spec:
      terminationGracePeriodSeconds: 40
      enableServiceLinks: false
      # Spreads the pods over zones and hosts.
      # Hosts have a rule of another kind, because a node without a zone is exempt from all spread constraints.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: cornerstone}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {matchLabels: {app: cornerstone}}
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        fsGroup: 10001 # Makes the volume writable. On OpenShift, delete this line: it assigns a group, and refuses this one.
        fsGroupChangePolicy: OnRootMismatch
      containers:
        - name: cornerstone
          image: cornerstone:0.14.0
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          env:
            - name: CORNERSTONE_JAVA_OPTS # The rest is for buffers, the JVM itself, and commands that you run in the pod.
              value: -XX:MaxRAMPercentage=60
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: ETCD_JOIN
              value: cornerstone-peers:2380
            - name: ETCD_CLUSTER_NAME
              value: cornerstone.$(NAMESPACE)
            - name: ETCD_BOOTSTRAP_EXPECT
              value: "3"
            - name: ETCD_JOIN_SECRET
              valueFrom: {secretKeyRef: {name: cornerstone, key: join-secret}}
            - name: ETCD_JOIN_ACCEPTED_SECRET # Only while you change the secret.
              valueFrom: {secretKeyRef: {name: cornerstone, key: accepted-secret, optional: true}}
            - name: ETCD_INSTANCE_HOST
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: ETCD_INSTANCE_ZONE # Empty unless Kubernetes copies this label from the node.
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: ETCD_DATA_DIR
              value: /var/lib/cornerstone
            - name: ETCD_LISTEN_CLIENT_URLS
              value: https://0.0.0.0:2379 # All addresses, also those of IPv6.
            - name: ETCD_LISTEN_METRICS_URLS
              value: http://0.0.0.0:2381
          readinessProbe:
            httpGet: {path: /readyz, port: 2381}
            periodSeconds: 2
            timeoutSeconds: 2
          # A member that starts without a leader answers only after 30 s.
          livenessProbe:
            httpGet: {path: /livez, port: 2381}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 9
          resources:
            requests: {cpu: 250m, memory: 1Gi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/cornerstone}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}} # For native libraries.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
