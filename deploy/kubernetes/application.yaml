# An application whose replicas are the cluster, without volumes. The variables are those of
# examples/src/main/java/io/cornerstone/examples/DeployedApp.java. Set your image below. Then:
#   kubectl create secret generic shop --from-literal=join-secret="$(openssl rand -hex 16)"
#   kubectl apply -f application.yaml
# With the Spring Boot starter, take the variables and probes from docs/guide/spring-boot.md.

# The instances find each other here, also before they are ready.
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
    - {name: peer, port: 2380}
---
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
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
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
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: shop
      containers:
        - name: shop
          image: shop:1.0
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: PEERS
              value: shop-peers:2380
            - name: CLUSTER_NAME
              value: shop.$(NAMESPACE)
            - name: JOIN_SECRET
              valueFrom: {secretKeyRef: {name: shop, key: join-secret}}
            - name: PEER_URL
              value: https://$(POD_IP):2380
            - name: PROBE_URL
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
