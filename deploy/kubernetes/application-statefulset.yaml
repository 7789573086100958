# An application whose replicas are the cluster, each with a persistent volume. The variables are those of
# examples/src/main/java/io/cornerstone/examples/DeployedApp.java. Set your image below. Then:
#   kubectl create secret generic shop --from-literal=join-secret="$(openssl rand -hex 16)"
#   kubectl apply -f application-statefulset.yaml
# With the Spring Boot starter, take the variables and probes from docs/guide/spring-boot.md.
# Scale down by one pod at a time. After a scale to zero, the same number of replicas must return,
# because the only current copy of the data can be on any of their volumes.
# If the log says that the majority is lost, and those volumes are gone, keep the other pods running and start the pod of recover.yaml:
#   kubectl create -f recover.yaml

# The instances find each other here, also before they are ready.
# With appProtocol: tcp, Istio only forwards bytes. A proxy that repeats calls can apply a write twice.
apiVersion: v1
kind: Service
metadata:
  name: shop-peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: shop
  ports:
    - {name: peer, port: 2380, appProtocol: tcp}
---
# After a lost quorum no pod is ready, so this budget blocks every drain until you recover the cluster.
# That protects the last copy of the data: do not set unhealthyPodEvictionPolicy to AlwaysAllow.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: shop
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
spec:
  replicas: 3
  serviceName: shop-peers
  podManagementPolicy: Parallel # No pod is ready before the cluster has formed.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1 # Kubernetes honours it from 1.37. Before that, start a rollout only while all pods are ready.
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      terminationGracePeriodSeconds: 40
      enableServiceLinks: false
      # Spreads the pods over zones and hosts.
      # Hosts have a rule of another kind, because a node without a zone is exempt from all spread constraints.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: shop}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {matchLabels: {app: shop}}
      securityContext:
        runAsNonRoot: true # Your image needs a numeric USER. Otherwise add runAsUser.
        seccompProfile: {type: RuntimeDefault}
        fsGroup: 10001 # Makes the volume writable. On OpenShift, delete this line: it assigns a group, and refuses this one.
        fsGroupChangePolicy: OnRootMismatch
      containers:
        - name: shop
          image: shop:1.0
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: PEERS
              value: shop-peers:2380
            - name: CLUSTER_NAME
              value: shop.$(NAMESPACE)
            - name: JOIN_SECRET
              valueFrom: {secretKeyRef: {name: shop, key: join-secret}}
            - name: ACCEPTED_SECRET # Only while you change the secret.
              valueFrom: {secretKeyRef: {name: shop, key: accepted-secret, optional: true}}
            - name: NODE
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: ZONE # Empty unless Kubernetes copies this label from the node.
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: DATA_DIR
              value: /var/lib/cornerstone
            - name: PROBE_URL
              value: http://0.0.0.0:2381 # All addresses, also those of IPv6.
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
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
