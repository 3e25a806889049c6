# Which series give which signal. docs/reference/metrics.md describes the fields.
# Where several sources have a signal for one object, the first of them counts.
sources:
  - name: Istio
    labels:
      - { namespace: destination_workload_namespace, workload: destination_workload, caller: source_workload, pod: pod }
    rows:
      - { signal: requests, rate: 'istio_requests_total{reporter!="source"}' }
      - { signal: calls, rate: 'istio_requests_total{reporter!="source",source_workload!=""}' }
      # A failed gRPC call has HTTP status 200. The server is at fault for UNKNOWN, DEADLINE_EXCEEDED, UNIMPLEMENTED,
      # INTERNAL, UNAVAILABLE and DATA_LOSS.
      - { signal: errors, rate: 'istio_requests_total{reporter!="source",response_code=~"5.."}',
          or: 'istio_requests_total{reporter!="source",grpc_response_status=~"2|4|12|13|14|15"}', per: 'istio_requests_total{reporter!="source"}' }
      - { signal: latency, histogram: 'istio_request_duration_milliseconds_bucket{reporter!="source"}', scale: 0.001 }
  # For a workload without a sidecar, or where only the callers report.
  - name: Istio
    labels:
      - { namespace: destination_workload_namespace, workload: destination_workload, caller: source_workload }
    rows:
      - { signal: requests, rate: 'istio_requests_total{reporter="source"}' }
      - { signal: calls, rate: 'istio_requests_total{reporter="source",source_workload!=""}' }
      - { signal: errors, rate: 'istio_requests_total{reporter="source",response_code=~"5..|0"}',
          or: 'istio_requests_total{reporter="source",grpc_response_status=~"2|4|12|13|14|15"}', per: 'istio_requests_total{reporter="source"}' }
      - { signal: latency, histogram: 'istio_request_duration_milliseconds_bucket{reporter="source"}', scale: 0.001 }
  - name: Linkerd
    labels:
      - { namespace: namespace, pod: pod }
    rows:
      - { signal: requests, rate: 'response_total{direction="inbound",route_name!="probe"}' }
      - { signal: errors, rate: 'response_total{direction="inbound",route_name!="probe",classification="failure"}',
          per: 'response_total{direction="inbound",route_name!="probe"}' }
      - { signal: latency, histogram: 'response_latency_ms_bucket{direction="inbound",route_name!="probe"}', scale: 0.001 }
  - name: Linkerd
    labels:
      - { namespace: dst_namespace, workload: dst_deployment, caller: deployment }
    rows:
      - { signal: calls, rate: 'response_total{direction="outbound"}' }
  - name: OpenTelemetry
    labels:
      - { namespace: namespace, pod: pod }
      - { namespace: k8s_namespace_name, pod: k8s_pod_name }
      # By default, the attributes of a resource are only on target_info.
      - { namespace: k8s_namespace_name, pod: k8s_pod_name, info: target_info }
    rows:
      - { signal: requests, rate: http_server_request_duration_seconds_count }
      - { signal: errors, rate: 'http_server_request_duration_seconds_count{http_response_status_code=~"5.."}', per: http_server_request_duration_seconds_count }
      - { signal: latency, histogram: http_server_request_duration_seconds_bucket }
      # The names from before its HTTP conventions were stable.
      - { signal: requests, rate: http_server_duration_milliseconds_count }
      - { signal: errors, rate: 'http_server_duration_milliseconds_count{http_status_code=~"5.."}', per: http_server_duration_milliseconds_count }
      - { signal: latency, histogram: http_server_duration_milliseconds_bucket, scale: 0.001 }
  - name: Micrometer
    labels:
      - { namespace: namespace, pod: pod }
    rows:
      - { signal: requests, rate: 'http_server_requests_seconds_count{uri!~"/actuator.*"}' }
      - { signal: errors, rate: 'http_server_requests_seconds_count{uri!~"/actuator.*",status=~"5.."}', per: 'http_server_requests_seconds_count{uri!~"/actuator.*"}' }
      - { signal: latency, histogram: 'http_server_requests_seconds_bucket{uri!~"/actuator.*"}' }
      # Buckets are off by default, which leaves the mean.
      - { signal: latency, rate: 'http_server_requests_seconds_sum{uri!~"/actuator.*"}', per: 'http_server_requests_seconds_count{uri!~"/actuator.*"}' }
  - name: ingress-nginx
    labels:
      - { namespace: exported_namespace, service: exported_service }
      - { namespace: namespace, service: service }
    rows:
      - { signal: requests, rate: nginx_ingress_controller_requests }
      - { signal: errors, rate: 'nginx_ingress_controller_requests{status=~"5.."}', per: nginx_ingress_controller_requests }
      - { signal: latency, histogram: nginx_ingress_controller_request_duration_seconds_bucket }
  - name: node-exporter
    labels:
      - { node: instance }
    rows:
      - { signal: busy, rate: 'node_cpu_seconds_total{mode!="idle",mode!="iowait"}', per: node_cpu_seconds_total }
      - { signal: node-memory-free, gauge: node_memory_MemAvailable_bytes, per: node_memory_MemTotal_bytes }
      - { signal: retransmits, rate: node_netstat_Tcp_RetransSegs }
      - { signal: node-drops, rate: 'node_network_receive_drop_total{device=~"eth.*|en[ops].*"}' }
  - name: cAdvisor
    labels:
      - { namespace: namespace, pod: pod, container: container, node: node }
      - { namespace: namespace, pod: pod, container: container, node: instance }
    rows:
      - { signal: cpu, rate: 'container_cpu_usage_seconds_total{container!="",container!="POD"}' }
      - { signal: throttled, rate: 'container_cpu_cfs_throttled_periods_total{container!=""}', per: 'container_cpu_cfs_periods_total{container!=""}' }
      - { signal: throttled, rate: 'container_cpu_cfs_throttled_seconds_total{container!=""}' }
      # The working set includes the page cache, which grows to the limit in a healthy database.
      - { signal: memory, gauge: 'container_memory_rss{container!="",container!="POD"}' }
      - { signal: memory, gauge: 'container_memory_working_set_bytes{container!="",container!="POD"}' }
      - { signal: received, rate: container_network_receive_bytes_total }
      - { signal: drops, rate: container_network_receive_packets_dropped_total }
      - { signal: busy, rate: 'container_cpu_usage_seconds_total{id="/"}', of: machine_cpu_cores }
  - name: kubelet
    labels:
      - { namespace: namespace, claim: persistentvolumeclaim }
    rows:
      - { signal: volume-free, gauge: kubelet_volume_stats_available_bytes }
      - { signal: volume-size, gauge: kubelet_volume_stats_capacity_bytes }
  - name: kube-state-metrics
    labels:
      - { namespace: namespace, pod: pod, container: container }
    rows:
      - { signal: restarts, gauge: kube_pod_container_status_restarts_total }
  - name: postgres_exporter
    labels:
      - { namespace: namespace, pod: pod }
    rows:
      - { signal: connections, gauge: pg_stat_database_numbackends }
      - { signal: connection-limit, gauge: pg_settings_max_connections }
      - { signal: locks, gauge: 'pg_stat_activity_count{wait_event_type="Lock"}', per: 'pg_stat_activity_count{wait_event_type!=""}' }
      - { signal: lag, gauge: pg_replication_lag_seconds }
  - name: mysqld_exporter
    labels:
      - { namespace: namespace, pod: pod }
    rows:
      - { signal: connections, gauge: mysql_global_status_threads_connected }
      - { signal: connection-limit, gauge: mysql_global_variables_max_connections }
      - { signal: locks, gauge: mysql_global_status_innodb_row_lock_current_waits, per: mysql_global_status_threads_connected }
      - { signal: lag, gauge: mysql_slave_status_seconds_behind_master }
      - { signal: lag, gauge: mysql_slave_status_seconds_behind_source }
  - name: redis_exporter
    labels:
      - { namespace: namespace, pod: pod }
    rows:
      - { signal: connections, gauge: redis_connected_clients }
      - { signal: connection-limit, gauge: redis_config_maxclients }
      - { signal: lag, gauge: redis_connected_slave_lag_seconds }

  # A queue belongs to the workload that was scraped, so these need no label for it.
  - name: RabbitMQ
    labels: [{ queue: queue }]
    rows:
      - { signal: backlog, gauge: rabbitmq_queue_messages }
      - { signal: backlog, gauge: rabbitmq_queue_messages_ready }
      - { signal: backlog, gauge: rabbitmq_detailed_queue_messages }
      - { signal: consumers, gauge: rabbitmq_queue_consumers }
      - { signal: consumers, gauge: rabbitmq_detailed_queue_consumers }
  - name: kafka_exporter
    labels: [{ queue: topic, group: consumergroup }]
    rows:
      - { signal: backlog, gauge: kafka_consumergroup_lag }
      - { signal: consumers, gauge: kafka_consumergroup_members }
  - name: kafka-lag-exporter
    labels: [{ queue: topic, group: group }]
    rows:
      - { signal: backlog, gauge: kafka_consumergroup_group_lag }
  - name: KMinion
    labels: [{ queue: topic_name, group: group_id }]
    rows:
      - { signal: backlog, gauge: kminion_kafka_consumer_group_topic_lag }
  - name: NATS
    labels: [{ queue: stream_name, group: consumer_name }]
    rows:
      - { signal: backlog, gauge: jetstream_consumer_num_pending }
      - { signal: backlog, gauge: nats_consumer_num_pending }
  - name: Pulsar
    labels: [{ queue: topic, group: subscription }]
    rows:
      - { signal: backlog, gauge: pulsar_subscription_back_log }
  - name: Artemis
    labels: [{ queue: queue }]
    rows:
      - { signal: backlog, gauge: artemis_message_count }
      - { signal: consumers, gauge: artemis_consumer_count }
  - name: redis_exporter
    labels: [{ queue: stream, group: group }]
    rows:
      - { signal: backlog, gauge: redis_stream_group_lag }
  - name: celery-exporter
    labels: [{ queue: queue_name }]
    rows:
      - { signal: backlog, gauge: celery_queue_length }
  - name: Sidekiq
    labels: [{ queue: queue }]
    rows:
      - { signal: backlog, gauge: sidekiq_jobs_waiting_count }

  # Datadog has made rates of its counters already. A pod has one of the three workload tags.
  - name: Datadog
    api: datadog
    labels:
      - { namespace: kube_namespace, workload: "kube_deployment,kube_stateful_set,kube_daemon_set", container: kube_container_name,
          claim: persistentvolumeclaim }
    rows:
      - { signal: cpu, gauge: kubernetes.cpu.usage.total, scale: 0.000000001 }
      - { signal: throttled, gauge: kubernetes.cpu.cfs.throttled.periods, per: kubernetes.cpu.cfs.periods }
      - { signal: memory, gauge: kubernetes.memory.rss }
      - { signal: restarts, gauge: kubernetes.containers.restarts }
      - { signal: received, gauge: kubernetes.network.rx_bytes }
      - { signal: drops, gauge: kubernetes.network.rx_dropped }
      - { signal: volume-free, gauge: kubernetes.kubelet.volume.stats.available_bytes }
      - { signal: volume-size, gauge: kubernetes.kubelet.volume.stats.capacity_bytes }

  # The name is CloudWatch's namespace, and "workload" is the dimension that has the resource's id.
  - { name: AWS/RDS, api: cloudwatch, resource: rds, labels: [{ workload: DBInstanceIdentifier }], rows: [
      { signal: busy, gauge: CPUUtilization, scale: 0.01 },
      { signal: connections, gauge: DatabaseConnections },
      { signal: latency, gauge: ReadLatency },
      { signal: latency, gauge: WriteLatency },
      { signal: lag, gauge: ReplicaLag },
      { signal: volume-free, gauge: FreeStorageSpace }] }
  - { name: AWS/RDS, api: cloudwatch, resource: rds, labels: [{ workload: DBClusterIdentifier }], rows: [
      { signal: busy, gauge: CPUUtilization, scale: 0.01 },
      { signal: connections, gauge: DatabaseConnections },
      { signal: lag, gauge: AuroraReplicaLagMaximum, scale: 0.001 }] }
  - { name: AWS/ElastiCache, api: cloudwatch, resource: elasticache, labels: [{ workload: CacheClusterId }], rows: [
      { signal: busy, gauge: EngineCPUUtilization, scale: 0.01 },
      { signal: connections, gauge: CurrConnections },
      { signal: lag, gauge: ReplicationLag }] }
  - { name: AWS/SQS, api: cloudwatch, resource: queue, labels: [{ workload: QueueName }], rows: [
      { signal: lag, gauge: ApproximateAgeOfOldestMessage }] }
  - { name: AWS/Lambda, api: cloudwatch, resource: function, labels: [{ workload: FunctionName }], rows: [
      { signal: errors, gauge: Errors },
      { signal: latency, gauge: Duration, scale: 0.001 }] }
  - { name: AWS/EC2, api: cloudwatch, resource: instance, labels: [{ workload: InstanceId }], rows: [
      { signal: busy, gauge: CPUUtilization, scale: 0.01 }] }
