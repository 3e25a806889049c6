# The frontend requires TLS. The internal frontend is open: the workers of the server and the administrator of the test use it.
log: { stdout: true, level: warn }
persistence:
  defaultStore: runs
  visibilityStore: visibility
  numHistoryShards: 1
  datastores:
    runs:
      sql: &sqlite
        pluginName: sqlite
        databaseName: FOLDER/temporal.db
        connectAddr: localhost
        connectProtocol: tcp
        connectAttributes: { cache: private, setup: "true", journal_mode: wal, synchronous: "1" }
        maxConns: 1
        maxIdleConns: 1
    visibility:
      sql: *sqlite
global:
  membership: { maxJoinDuration: 30s, broadcastAddress: 127.0.0.1 }
  metrics: { prometheus: { listenAddress: "127.0.0.1:PORT_1" } }
  tls:
    frontend:
      server:
        certFile: FOLDER/server.crt
        keyFile: FOLDER/server.key
        requireClientAuth: MUTUAL
        clientCaFiles: [FOLDER/clients.crt]
  authorization: AUTHORIZATION
services:
  frontend: { rpc: { grpcPort: PORT_2, membershipPort: PORT_3, bindOnLocalHost: true } }
  internal-frontend: { rpc: { grpcPort: PORT_4, membershipPort: PORT_5, bindOnLocalHost: true } }
  matching: { rpc: { grpcPort: PORT_6, membershipPort: PORT_7, bindOnLocalHost: true } }
  history: { rpc: { grpcPort: PORT_8, membershipPort: PORT_9, bindOnLocalHost: true } }
  worker: { rpc: { grpcPort: PORT_A, membershipPort: PORT_B, bindOnLocalHost: true } }
clusterMetadata:
  failoverVersionIncrement: 10
  masterClusterName: active
  currentClusterName: active
  clusterInformation:
    active: { enabled: true, initialFailoverVersion: 1, rpcName: frontend, rpcAddress: "127.0.0.1:PORT_4" }
dcRedirectionPolicy: { policy: noop }
dynamicConfigClient: { filepath: FOLDER/dynamic.yaml, pollInterval: 60s }
