# What the cluster of application-statefulset.yaml or application.yaml needs in a namespace that denies all traffic by default.
# Elsewhere, this policy would cut off the application's other traffic. Add rules for that, and for the metrics on port 2381.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-peers
spec:
  podSelector:
    matchExpressions: [{key: app, operator: In, values: [shop, shop-recover]}]
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{key: app, operator: In, values: [shop, shop-recover]}]
      ports: [{port: 2380}]
  egress:
    - to:
        - podSelector: {matchLabels: {app: shop}}
      ports: [{port: 2380}]
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}] # DNS. OpenShift uses 5353.
