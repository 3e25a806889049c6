# One of two clusters. The other reaches it through a link that the test can cut.
log: { stdout: true, level: warn }
persistence:
  defaultStore: runs
  visibilityStore: visibility
  numHistoryShards: 2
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
services:
  frontend: { rpc: { grpcPort: PORT_0, membershipPort: PORT_1, bindOnLocalHost: true } }
  matching: { rpc: { grpcPort: PORT_2, membershipPort: PORT_3, bindOnLocalHost: true } }
  history: { rpc: { grpcPort: PORT_4, membershipPort: PORT_5, bindOnLocalHost: true } }
  worker: { rpc: { grpcPort: PORT_6, membershipPort: PORT_7, bindOnLocalHost: true } }
clusterMetadata:
  enableGlobalNamespace: true
  failoverVersionIncrement: 10
  masterClusterName: CLUSTER
  currentClusterName: CLUSTER
  clusterInformation:
    CLUSTER: { enabled: true, initialFailoverVersion: VERSION, rpcName: frontend, rpcAddress: "127.0.0.1:PORT_0" }
dcRedirectionPolicy: { policy: noop }
dynamicConfigClient: { filepath: FOLDER/dynamic.yaml, pollInterval: 60s }
