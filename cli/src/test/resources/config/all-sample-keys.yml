# The keys of etcd's sample configuration, each with a value of the same form.
name: 'one'
data-dir:
wal-dir:
listen-client-urls: http://localhost:CLIENT_PORT
advertise-client-urls: http://localhost:CLIENT_PORT
listen-peer-urls: http://localhost:PEER_PORT
initial-advertise-peer-urls: http://localhost:PEER_PORT
initial-cluster:
initial-cluster-state: 'new'
initial-cluster-token: 'sample'
force-new-cluster: false
strict-reconfig-check: false
heartbeat-interval: 50
election-timeout: 500
snapshot-count: 5000
max-snapshots: 3
max-wals: 3
quota-backend-bytes: 0
auto-compaction-mode: periodic
auto-compaction-retention: "2"

discovery:
discovery-srv:
discovery-proxy:
discovery-fallback: 'proxy'
proxy: 'off'
proxy-dial-timeout: 500
proxy-read-timeout: 0
proxy-write-timeout: 2000
proxy-failure-wait: 2000
proxy-refresh-interval: 10000

cors:
enable-pprof: true
logger: zap
log-level: debug
log-outputs: [stderr]

self-signed-cert-validity: 1
tls-min-version: 'TLS1.2'
tls-max-version: 'TLS1.3'
cipher-suites: [
  TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
  TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
]
client-transport-security:
  auto-tls: false
  client-cert-auth: false
  trusted-ca-file:
  cert-file:
  key-file:
peer-transport-security:
  auto-tls: false
  client-cert-auth: false
  trusted-ca-file:
  cert-file:
  key-file:
