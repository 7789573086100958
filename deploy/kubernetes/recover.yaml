# Recovers the cluster of application-statefulset.yaml or application.yaml after it has lost its majority for good.
# Does nothing while a majority answers.
# Set the image of ../Dockerfile and the longest session TTL of your application below. Then:
#   kubectl create -f recover.yaml
#   kubectl logs -f -l app=shop-recover
#   kubectl delete pod -l app=shop-recover
apiVersion: v1
kind: Pod
metadata:
  generateName: shop-recover- # "kubectl apply" refuses this, so no deployment starts a recovery by accident.
  labels:
    app: shop-recover
spec:
  restartPolicy: Never
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: recover
      image: cornerstone:0.14.0
      args: [recover] # With a TTL above 10 s: [recover, --lock-ttl, 2m]
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      env:
        - name: NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: ETCD_JOIN
          value: shop-peers:2380
        - name: ETCD_CLUSTER_NAME
          value: shop.$(NAMESPACE)
        - name: ETCD_JOIN_SECRET
          valueFrom: {secretKeyRef: {name: shop, key: join-secret}}
        - name: ETCD_JOIN_ACCEPTED_SECRET # While you change the secret, a survivor may have the other one.
          valueFrom: {secretKeyRef: {name: shop, key: accepted-secret, optional: true}}
      resources:
        requests: {cpu: 250m, memory: 512Mi}
        limits: {memory: 512Mi}
