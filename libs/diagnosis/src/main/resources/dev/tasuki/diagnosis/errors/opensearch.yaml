# The codes are the exception types of OpenSearch and Elasticsearch. Of OpenSearch's registry, the base
# classes and wrappers (such as remote_transport_exception and failed_node_exception) are left out, since they
# would hide the cause that they carry, and so are generation_exception and node_should_not_connect_exception,
# which are internal.
software: OpenSearch
ports: [9200, 9300]
rows:
  - codes: ["flood-stage", "index_create_block_exception"]
    says:
      - flood stage disk watermark [*] exceeded
      - disk usage exceeded flood-stage watermark
      - index read-only / allow delete (api)
      - index has read-only-allow-delete block
      - cluster create-index blocked (api)
      - index_create_block_exception
      - IndexCreateBlockException
    fault: volume
    en: A node's disk is nearly full, so the cluster has blocked writes or new indices.
    ja: ノードのディスクがほぼ満杯のため、クラスターが書き込みやインデックスの作成をブロックしています。
    next: curl -s 'URL/_cat/allocation?v'
  - codes: ["disk-watermark"]
    says:
      - high disk watermark [*] exceeded on
      - low disk watermark [*] exceeded on
    fault: volume
    en: A node's disk is above a watermark, so no new shards are placed on it.
    ja: ノードのディスク使用率がウォーターマークを超え、新しいシャードが配置されません。
    next: curl -s 'URL/_cat/allocation?v'
  - codes: ["cluster_block_exception"]
    says:
      - index write (api)
      - index read-only (api)
      - cluster read-only (api)
      - cluster_block_exception
      - ClusterBlockException
    fault: server
    en: A block on the index or the cluster refuses the operation.
    ja: インデックスまたはクラスターに設定されたブロックにより、操作が拒否されています。
    next: curl -s 'URL/_cluster/state/blocks'
  - codes: ["cluster_manager_not_discovered_exception", "master_not_discovered_exception", "not_master_exception", "not_cluster_manager_exception", "failed_to_commit_cluster_state_exception"]
    says:
      - master not discovered or elected yet
      - cluster-manager not discovered or elected yet
      - master not discovered yet
      - cluster-manager not discovered yet
      - "blocked by: [SERVICE_UNAVAILABLE/2/no"
      - "blocked by: [SERVICE_UNAVAILABLE/1/state not recovered"
      - cluster_manager_not_discovered_exception
      - ClusterManagerNotDiscoveredException
      - master_not_discovered_exception
      - MasterNotDiscoveredException
      - not_master_exception
      - NotMasterException
      - not_cluster_manager_exception
      - NotClusterManagerException
      - failed_to_commit_cluster_state_exception
      - FailedToCommitClusterStateException
    fault: server
    en: The cluster has no elected manager node; too few eligible nodes may be up or able to find each other.
    ja: クラスターマネージャーが選出されていません。候補ノードの不足や、ノード間の通信障害が考えられます。
    next: curl -s 'URL/_cat/nodes?v'
  - codes: ["coordination_state_rejected_exception"]
    says:
      - with a different cluster uuid
      - previously joined a cluster with UUID
      - coordination_state_rejected_exception
      - CoordinationStateRejectedException
    fault: configuration
    en: A node cannot join because its data or election state does not match this cluster.
    ja: データや選出の状態がこのクラスターと一致しないため、ノードが参加できません。
    next: curl -s 'URL/_cat/nodes?v'
  - codes: ["unavailable_shards_exception", "no_shard_available_action_exception", "primary_missing_action_exception", "index_primary_shard_not_allocated_exception"]
    says:
      - primary shard is not active
      - health status changed from [*] to [RED]
      - unavailable_shards_exception
      - UnavailableShardsException
      - no_shard_available_action_exception
      - NoShardAvailableActionException
      - primary_missing_action_exception
      - PrimaryMissingActionException
      - index_primary_shard_not_allocated_exception
      - IndexPrimaryShardNotAllocatedException
    fault: server
    en: A primary shard is not assigned, so part of the data cannot be read or written.
    ja: プライマリシャードが割り当てられておらず、一部のデータを読み書きできません。
    next: curl -s 'URL/_cluster/allocation/explain'
  - codes: ["search_phase_execution_exception"]
    says:
      - all shards failed
      - search_phase_execution_exception
      - SearchPhaseExecutionException
    fault: server
    symptom: true
    en: A search failed on its shards; the root cause in the response says why.
    ja: シャードでの検索に失敗しました。原因はレスポンスの root_cause を確認してください。
    next: curl -s 'URL/_cluster/health'
  - codes: ["query_phase_execution_exception", "fetch_phase_execution_exception", "dfs_phase_execution_exception", "reduce_search_phase_exception"]
    says:
      - query_phase_execution_exception
      - QueryPhaseExecutionException
      - fetch_phase_execution_exception
      - FetchPhaseExecutionException
      - dfs_phase_execution_exception
      - DfsPhaseExecutionException
      - reduce_search_phase_exception
      - ReduceSearchPhaseException
    fault: server
    symptom: true
    en: One phase of a search failed on a shard or while its results were merged; the cause in the response says why.
    ja: シャード上または結果の集約中に、検索の一部のフェーズが失敗しました。原因はレスポンスの caused_by を確認してください。
    next: curl -s 'URL/_cluster/health'
  - codes: ["timeout_exception"]
    says:
      - type=timeout_exception
      - "\"type\":\"timeout_exception\""
      - "org.opensearch.OpenSearchTimeoutException:"
    fault: server
    symptom: true
    en: An operation in the search cluster did not finish in time; load or a slow node may be the cause.
    ja: 検索クラスターでの処理が時間内に完了しませんでした。高負荷や応答の遅いノードが考えられます。
    next: curl -s 'URL/_cat/thread_pool?v'
  - codes: ["circuit_breaking_exception"]
    says:
      - Data too large, data for [
      - circuit_breaking_exception
      - CircuitBreakingException
    fault: server
    en: A node's heap is nearly full, so it turns requests away.
    ja: ノードのヒープが逼迫しているため、リクエストを拒否しています。
    next: curl -s 'URL/_nodes/stats/breaker'
  - codes: ["gc-overhead"]
    says:
      - overhead, spent [*] collecting in the last
    fault: server
    symptom: true
    en: A node spends much of its time on garbage collection.
    ja: ノードがガベージコレクションに多くの時間を費やしています。
    next: curl -s 'URL/_cat/nodes?v'
  - codes: ["es_rejected_execution_exception", "opensearch_rejected_execution_exception"]
    says:
      - OpenSearchRejectedExecutionException
      - rejected execution of coordinating operation
      - rejected execution of primary operation
      - rejected_execution_exception
      - es_rejected_execution_exception
      - EsRejectedExecutionException
      - opensearch_rejected_execution_exception
    fault: server
    en: The cluster gets more searches or writes than it can queue, so it rejects them.
    ja: 検索や書き込みがキューの容量を超えたため、クラスターがリクエストを拒否しています。
    next: curl -s 'URL/_cat/thread_pool?v'
  - codes: ["shard-limit"]
    says:
      - this action would add [*] total shards, but this cluster currently has
      - this action would add [*] shards, but this cluster currently has
    fault: server
    en: The cluster has reached its shard limit, so new indices cannot be created.
    ja: クラスターのシャード数が上限に達し、新しいインデックスを作成できません。
    next: curl -s 'URL/_cluster/health'
  - codes: ["field-limit"]
    says:
      - Limit of total fields [*] has been exceeded
      - Limit of total fields [*] in index [*] has been exceeded
      - Limit of mapping depth [
    fault: server
    en: The index has reached its mapping limit, so documents with new fields are refused.
    ja: インデックスのマッピングが上限に達し、新しいフィールドを含むドキュメントが拒否されています。
    next: curl -s 'URL/INDEX/_mapping'
  - codes: ["scroll-limit"]
    says:
      - Trying to create too many scroll contexts
      - Too many dynamic script compilations within
    fault: server
    en: Clients open scroll contexts or compile scripts faster than the node allows.
    ja: スクロールコンテキストの作成またはスクリプトのコンパイルが、ノードの上限を超えています。
    next: curl -s 'URL/_nodes/stats/indices/search'
  - codes: ["too_many_buckets_exception", "too_many_clauses", "too_many_nested_clauses"]
    says:
      - Result window is too large, from + size
      - Trying to create too many buckets
      - maxClauseCount is set to
      - too_many_buckets_exception
      - TooManyBucketsException
      - too_many_clauses
      - too_many_nested_clauses
    fault: caller
    en: A query asks for more results, buckets or clauses than the cluster allows.
    ja: クエリの結果件数、バケット数、条件数がクラスターの上限を超えています。
    next: curl -s 'URL/_cluster/settings?include_defaults'
  - codes: ["response_limit_breached_exception"]
    says:
      - response_limit_breached_exception
      - ResponseLimitBreachedException
    fault: caller
    en: A listing would cover more indices or shards than the cluster allows in one response.
    ja: 一覧の対象となるインデックスやシャードの数が、1 回のレスポンスの上限を超えています。
    next: curl -s 'URL/_cluster/settings?include_defaults'
  - codes: ["index_not_found_exception", "aliases_not_found_exception", "index_closed_exception", "invalid_index_name_exception", "invalid_alias_name_exception", "index_template_missing_exception"]
    says:
      - no such index [
      - no write index is defined for alias
      - index_not_found_exception
      - IndexNotFoundException
      - aliases_not_found_exception
      - AliasesNotFoundException
      - index_closed_exception
      - IndexClosedException
      - invalid_index_name_exception
      - InvalidIndexNameException
      - invalid_alias_name_exception
      - InvalidAliasNameException
      - index_template_missing_exception
      - IndexTemplateMissingException
    fault: configuration
    en: The index or alias that the client uses is missing, closed or wrongly named.
    ja: クライアントが使用するインデックスやエイリアスが存在しないか、クローズ済み、または名前が不正です。
    next: curl -s 'URL/_cat/indices?v'
  - codes: ["resource_not_found_exception", "view_not_found_exception", "no_such_remote_cluster_exception", "type_missing_exception"]
    says:
      - type=resource_not_found_exception
      - "\"type\":\"resource_not_found_exception\""
      - "org.opensearch.ResourceNotFoundException:"
      - type=view_not_found_exception
      - "\"type\":\"view_not_found_exception\""
      - "org.opensearch.action.admin.indices.view.ViewNotFoundException:"
      - no_such_remote_cluster_exception
      - NoSuchRemoteClusterException
      - type=type_missing_exception
      - "\"type\":\"type_missing_exception\""
      - "org.opensearch.indices.TypeMissingException:"
    fault: configuration
    en: The request names something that the cluster does not have, such as a stored script, a view or a remote cluster.
    ja: 保存済みスクリプト、ビュー、リモートクラスターなど、クラスターに存在しないものをリクエストで指定しています。
    next: curl -s 'URL/_cluster/state/metadata'
  - codes: ["invalid_index_template_exception", "index_creation_exception", "alias_filter_parsing_exception", "invalid_index_context_exception", "invalid_type_name_exception"]
    says:
      - invalid_index_template_exception
      - InvalidIndexTemplateException
      - type=index_creation_exception
      - "\"type\":\"index_creation_exception\""
      - "org.opensearch.indices.IndexCreationException:"
      - alias_filter_parsing_exception
      - AliasFilterParsingException
      - invalid_index_context_exception
      - InvalidIndexContextException
      - type=invalid_type_name_exception
      - "\"type\":\"invalid_type_name_exception\""
      - "org.opensearch.indices.InvalidTypeNameException:"
    fault: configuration
    en: An index, its template or an alias filter cannot be set up as it is defined.
    ja: インデックス、テンプレート、またはエイリアスのフィルターを、指定された定義では作成できません。
    next: curl -s 'URL/_index_template'
  - codes: [
      "x_content_parse_exception", "query_shard_exception", "action_request_validation_exception",
      "aggregation_execution_exception", "routing_missing_exception", "search_parse_exception", "parse_exception",
      "parsing_exception", "script_exception", "general_script_exception", "aggregation_initialization_exception",
      "invalid_aggregation_path_exception", "search_source_builder_exception", "mapper_exception",
      "document_source_missing_exception"]
    says:
      - type=parsing_exception
      - "\"type\":\"parsing_exception\""
      - "'parsing_exception'"
      - "ResponseError: parsing_exception"
      - type=script_exception
      - "\"type\":\"script_exception\""
      - No mapping found for [*] in order to sort on
      - Text fields are not optimised for operations
      - Fielddata is disabled on
      - no handler found for uri [
      - x_content_parse_exception
      - XContentParseException
      - query_shard_exception
      - QueryShardException
      - action_request_validation_exception
      - ActionRequestValidationException
      - aggregation_execution_exception
      - AggregationExecutionException
      - routing_missing_exception
      - RoutingMissingException
      - search_parse_exception
      - SearchParseException
      - type=parse_exception
      - "\"type\":\"parse_exception\""
      - "org.opensearch.OpenSearchParseException:"
      - "org.opensearch.core.common.ParsingException:"
      - "org.opensearch.script.ScriptException:"
      - general_script_exception
      - GeneralScriptException
      - aggregation_initialization_exception
      - AggregationInitializationException
      - invalid_aggregation_path_exception
      - InvalidAggregationPathException
      - search_source_builder_exception
      - SearchSourceBuilderException
      - type=mapper_exception
      - "\"type\":\"mapper_exception\""
      - "org.opensearch.index.mapper.MapperException:"
      - document_source_missing_exception
      - DocumentSourceMissingException
    fault: caller
    en: The application sends a request that is malformed or does not fit the index's mapping.
    ja: アプリケーションが、形式が不正かマッピングに合わないリクエストを送信しています。
    next: curl -s 'URL/INDEX/_mapping'
  - codes: ["ingest_processor_exception", "search_pipeline_processing_exception"]
    says:
      - ingest_processor_exception
      - IngestProcessorException
      - search_pipeline_processing_exception
      - SearchPipelineProcessingException
    fault: configuration
    symptom: true
    en: A step of an ingest or search pipeline failed; the cause in the response says why.
    ja: 取り込みパイプラインまたは検索パイプラインの処理が失敗しました。原因はレスポンスの caused_by を確認してください。
    next: curl -s 'URL/_ingest/pipeline'
  - codes: ["mapper_parsing_exception", "document_parsing_exception", "strict_dynamic_mapping_exception", "timestamp_parsing_exception"]
    says:
      - failed to parse field [*] of type
      - Document contains at least one immense term
      - mapper_parsing_exception
      - MapperParsingException
      - document_parsing_exception
      - strict_dynamic_mapping_exception
      - StrictDynamicMappingException
      - type=timestamp_parsing_exception
      - "\"type\":\"timestamp_parsing_exception\""
      - "org.opensearch.action.TimestampParsingException:"
    fault: input
    en: One document was refused because it does not fit the mapping.
    ja: マッピングに合わないドキュメントが 1 件拒否されました。
  - codes: ["version_conflict_engine_exception", "document_missing_exception"]
    says:
      - version conflict, document already exists
      - version conflict, required seqNo
      - version_conflict_engine_exception
      - VersionConflictEngineException
      - document_missing_exception
      - "org.opensearch.index.engine.DocumentMissingException:"
    fault: input
    en: One document was changed or removed by another request.
    ja: 対象のドキュメントが別のリクエストで変更または削除されていました。
  - codes: ["search_context_missing_exception"]
    says:
      - No search context found for id
      - search_context_missing_exception
      - SearchContextMissingException
    fault: caller
    en: A scroll or point in time expired before the client had finished reading.
    ja: クライアントが読み終える前に、スクロールまたは Point in Time の期限が切れました。
    next: curl -s 'URL/_nodes/stats/indices/search'
  - codes: ["login-rejected"]
    says:
      - unable to authenticate user [
      - missing authentication credentials for REST request
      - Authentication finally failed for
      - opensearchpy.exceptions.AuthenticationException
      - elasticsearch.AuthenticationException
      - unable to authenticate with provided credentials
    fault: credentials
    en: The cluster rejected the client's user name, password or API key.
    ja: クラスターがクライアントのユーザー名、パスワード、または API キーを拒否しました。
    next: curl -s -u USER URL
  - codes: ["no-permission"]
    says:
      - no permissions for [*] and User
      - action [*] is unauthorized for
      - "is not authorized to perform: es:ESHttp"
    fault: caller
    en: The user's roles do not allow this action on the index or the cluster.
    ja: ユーザーのロールで、インデックスまたはクラスターに対するこの操作が許可されていません。
    next: curl -s -u USER URL/_plugins/_security/authinfo
  - codes: ["security_exception"]
    says:
      - type=security_exception
      - "\"type\":\"security_exception\""
      - "org.opensearch.OpenSearchSecurityException:"
    fault: caller
    symptom: true
    en: The cluster's security layer refused the request; the reason says whether the login or a permission is at fault.
    ja: クラスターのセキュリティ機能がリクエストを拒否しました。認証と権限のどちらが原因かは reason を確認してください。
    next: curl -s -u USER URL/_plugins/_security/authinfo
  - codes: ["security-not-initialized"]
    says:
      - OpenSearch Security not initialized
      - Open Distro Security not initialized
    fault: configuration
    en: The security plugin has not loaded its configuration, so it refuses all requests.
    ja: セキュリティプラグインが設定を読み込めておらず、すべてのリクエストを拒否しています。
    next: curl -s 'URL/_plugins/_security/health'
  - codes: ["tls-mismatch"]
    says:
      - received plaintext http traffic on an https channel
      - plaintext http traffic on an https channel
      - Someone (*) speaks http plaintext instead of ssl
    fault: configuration
    en: A client uses plain HTTP on a port that requires TLS.
    ja: クライアントが、TLS が必須のポートに HTTP で接続しています。
    next: curl -sv URL
  - codes: ["http_request_on_transport_exception"]
    says:
      - http_request_on_transport_exception
      - HttpRequestOnTransportException
    fault: configuration
    en: A client sends HTTP to the port that nodes use among themselves, usually 9300 instead of 9200.
    ja: クライアントがノード間通信用のポートに HTTP で接続しています。多くの場合、9200 ではなく 9300 を指定しています。
    next: curl -sv URL
  - codes: ["certificate"]
    says:
      - client did not trust this server's certificate
      - failed to establish trust with server at
      - Transport client authentication no longer supported
    fault: certificate
    en: A client or node does not trust the other side's certificate.
    ja: クライアントまたはノードが、相手の証明書を信頼していません。
    next: openssl s_client -connect HOST:9200
  - codes: ["bootstrap-check"]
    says:
      - bootstrap checks failed
      - vm.max_map_count [*] is too low
      - the default discovery settings are unsuitable for production use
      - unknown setting [*] please check that any required plugins
      - unknown setting [*] did you mean
      - No custom admin password found
    fault: configuration
    en: The node will not start because a setting of its own or of the host fails a start-up check.
    ja: ノードまたはホストの設定が起動時のチェックに通らないため、起動できません。
    next: kubectl logs POD --previous
  - codes: ["settings_exception", "no_class_settings_exception", "crypto_registry_exception"]
    says:
      - type=settings_exception
      - "\"type\":\"settings_exception\""
      - "org.opensearch.common.settings.SettingsException:"
      - no_class_settings_exception
      - NoClassSettingsException
      - type=crypto_registry_exception
      - "\"type\":\"crypto_registry_exception\""
      - "org.opensearch.crypto.CryptoRegistryException:"
    fault: configuration
    en: A setting of the node, the cluster or an index is unknown or invalid, or names a plugin that is not there.
    ja: ノード、クラスター、またはインデックスの設定が不明か不正、あるいは存在しないプラグインを指定しています。
    next: curl -s 'URL/_cluster/settings'
  - codes: ["bind_transport_exception", "bind_http_exception"]
    says:
      - bind_transport_exception
      - BindTransportException
      - bind_http_exception
      - BindHttpException
    fault: configuration
    en: The node cannot listen on its address or port, so it does not start.
    ja: 指定されたアドレスまたはポートで待ち受けできないため、ノードを起動できません。
    next: kubectl logs POD --previous
  - codes: ["version-mismatch"]
    says:
      - cannot downgrade a node from version
      - cannot upgrade a node from version
      - IndexFormatTooOldException
      - IndexFormatTooNewException
      - client noticed that the server is not * Elasticsearch
      - client noticed that the server is not Elasticsearch
      - media_type_header_exception
    fault: configuration
    en: The server's version or product does not fit its data or its client.
    ja: サーバーのバージョンまたは製品が、データやクライアントに対応していません。
    next: curl -s URL
  - codes: ["action_not_found_transport_exception", "transport_serialization_exception"]
    says:
      - action_not_found_transport_exception
      - ActionNotFoundTransportException
      - transport_serialization_exception
      - TransportSerializationException
    fault: configuration
    symptom: true
    en: Nodes do not understand each other's messages; their versions or plugins may differ.
    ja: ノード間でメッセージを解釈できません。バージョンやプラグインの不一致が考えられます。
    next: curl -s 'URL/_cat/plugins?v'
  - codes: ["data-directory", "node_health_check_failure_exception"]
    says:
      - failed to obtain node locks
      - "AccessDeniedException: /usr/share/opensearch/data"
      - "AccessDeniedException: /usr/share/elasticsearch/data"
      - FsHealthService*health check of [*] failed
      - node_health_check_failure_exception
      - NodeHealthCheckFailureException
    fault: volume
    en: The node cannot write to or lock its data directory.
    ja: ノードがデータディレクトリに書き込めないか、ロックを取得できません。
    next: ls -ld DATA_PATH
  - codes: ["corrupt_index_exception", "translog_corrupted_exception", "corrupt_state_exception", "truncated_translog_exception"]
    says:
      - checksum failed (hardware problem?)
      - corrupt_index_exception
      - CorruptIndexException
      - translog_corrupted_exception
      - TranslogCorruptedException
      - corrupt_state_exception
      - CorruptStateException
      - truncated_translog_exception
      - TruncatedTranslogException
    fault: server
    en: A shard's files or its transaction log are corrupt.
    ja: シャードのファイルまたはトランザクションログが破損しています。
    next: curl -s 'URL/_cluster/allocation/explain'
  - codes: ["flush_failed_engine_exception", "refresh_failed_engine_exception", "engine_creation_failure_exception", "translog_exception", "gateway_exception"]
    says:
      - flush_failed_engine_exception
      - FlushFailedEngineException
      - refresh_failed_engine_exception
      - RefreshFailedEngineException
      - engine_creation_failure_exception
      - EngineCreationFailureException
      - translog_exception
      - TranslogException
      - type=gateway_exception
      - "\"type\":\"gateway_exception\""
      - "org.opensearch.gateway.GatewayException:"
    fault: server
    symptom: true
    en: A node could not open or write a shard, its transaction log or the cluster's metadata; a full or failing disk may be the cause.
    ja: ノードがシャード、トランザクションログ、またはクラスターのメタデータを読み書きできません。ディスクの容量不足や障害が考えられます。
    next: curl -s 'URL/_cat/allocation?v'
  - codes: [
      "recovery_failed_exception", "shard_lock_obtain_failed_exception", "index_shard_recovery_exception",
      "illegal_index_shard_state_exception", "shard_not_found_exception", "recover_files_recovery_exception",
      "recovery_engine_exception", "index_shard_not_started_exception", "index_shard_recovering_exception"]
    says:
      - marking and sending shard failed due to
      - recovery_failed_exception
      - shard_lock_obtain_failed_exception
      - ShardLockObtainFailedException
      - index_shard_recovery_exception
      - IndexShardRecoveryException
      - illegal_index_shard_state_exception
      - IllegalIndexShardStateException
      - shard_not_found_exception
      - ShardNotFoundException
      - "org.opensearch.indices.recovery.RecoveryFailedException:"
      - recover_files_recovery_exception
      - RecoverFilesRecoveryException
      - recovery_engine_exception
      - RecoveryEngineException
      - index_shard_not_started_exception
      - IndexShardNotStartedException
      - index_shard_recovering_exception
      - IndexShardRecoveringException
    fault: server
    symptom: true
    en: A shard failed or is still recovering on its node.
    ja: シャードで障害が発生したか、リカバリが完了していません。
    next: curl -s 'URL/_cat/recovery?active_only'
  - codes: ["replication_failed_exception", "ingestion_engine_exception"]
    says:
      - type=replication_failed_exception
      - "\"type\":\"replication_failed_exception\""
      - "org.opensearch.indices.replication.common.ReplicationFailedException:"
      - ingestion_engine_exception
      - IngestionEngineException
    fault: server
    symptom: true
    en: A shard could not copy segments from its primary or pull from its stream, so its data may be old.
    ja: シャードがプライマリからのセグメントのコピー、またはストリームからの取り込みに失敗しました。データが古くなっているおそれがあります。
    next: curl -s 'URL/_cat/segment_replication?v'
  - codes: [
      "shard_not_in_primary_mode_exception", "index_shard_closed_exception", "primary_shard_closed_exception",
      "index_shard_relocated_exception", "no_longer_primary_shard_exception", "retry_on_primary_exception",
      "retry_on_replica_exception", "illegal_shard_routing_state_exception"]
    says:
      - shard_not_in_primary_mode_exception
      - ShardNotInPrimaryModeException
      - index_shard_closed_exception
      - IndexShardClosedException
      - primary_shard_closed_exception
      - PrimaryShardClosedException
      - index_shard_relocated_exception
      - IndexShardRelocatedException
      - no_longer_primary_shard_exception
      - NoLongerPrimaryShardException
      - retry_on_primary_exception
      - RetryOnPrimaryException
      - retry_on_replica_exception
      - RetryOnReplicaException
      - illegal_shard_routing_state_exception
      - IllegalShardRoutingStateException
    fault: server
    symptom: true
    en: A request reached a shard that was closing, moving or no longer the primary; the cluster usually retries it.
    ja: クローズ中、移動中、またはプライマリではなくなったシャードにリクエストが届きました。通常はクラスターが再試行します。
    next: curl -s 'URL/_cat/shards?v'
  - codes: ["process_cluster_event_timeout_exception", "cluster_manager_throttling_exception"]
    says:
      - failed to process cluster event (
      - process_cluster_event_timeout_exception
      - ProcessClusterEventTimeoutException
      - cluster_manager_throttling_exception
      - ClusterManagerThrottlingException
    fault: server
    en: The manager node cannot keep up with changes to the cluster state.
    ja: クラスターマネージャーが、クラスター状態の更新を処理しきれていません。
    next: curl -s 'URL/_cat/pending_tasks?v'
  - codes: ["repository_verification_exception", "repository_missing_exception", "snapshot_restore_exception", "snapshot_missing_exception", "concurrent_snapshot_execution_exception", "snapshot_in_progress_exception"]
    says:
      - is not accessible on master node
      - is not accessible on cluster-manager node
      - repository_verification_exception
      - repository_missing_exception
      - snapshot_restore_exception
      - snapshot_missing_exception
      - concurrent_snapshot_execution_exception
      - ConcurrentSnapshotExecutionException
      - snapshot_in_progress_exception
      - "org.opensearch.repositories.RepositoryVerificationException:"
      - "org.opensearch.repositories.RepositoryMissingException:"
      - "org.opensearch.snapshots.SnapshotRestoreException:"
      - "org.opensearch.snapshots.SnapshotMissingException:"
      - "org.opensearch.snapshots.SnapshotInProgressException:"
    fault: configuration
    en: A snapshot or restore failed because its repository is missing, unreachable or busy.
    ja: リポジトリが存在しない、到達できない、または使用中のため、スナップショットやリストアに失敗しました。
    next: curl -s 'URL/_snapshot/_status'
  - codes: [
      "snapshot_exception", "snapshot_creation_exception", "repository_exception", "blob_store_exception",
      "index_shard_snapshot_exception", "index_shard_snapshot_failed_exception", "index_shard_restore_exception",
      "index_shard_restore_failed_exception", "snapshot_failed_engine_exception"]
    says:
      - type=snapshot_exception
      - "\"type\":\"snapshot_exception\""
      - "org.opensearch.snapshots.SnapshotException:"
      - type=snapshot_creation_exception
      - "\"type\":\"snapshot_creation_exception\""
      - "org.opensearch.snapshots.SnapshotCreationException:"
      - type=repository_exception
      - "\"type\":\"repository_exception\""
      - "org.opensearch.repositories.RepositoryException:"
      - type=blob_store_exception
      - "\"type\":\"blob_store_exception\""
      - "org.opensearch.common.blobstore.BlobStoreException:"
      - index_shard_snapshot_exception
      - IndexShardSnapshotException
      - index_shard_snapshot_failed_exception
      - IndexShardSnapshotFailedException
      - index_shard_restore_exception
      - IndexShardRestoreException
      - index_shard_restore_failed_exception
      - IndexShardRestoreFailedException
      - snapshot_failed_engine_exception
      - SnapshotFailedEngineException
    fault: server
    symptom: true
    en: A snapshot or restore failed, or its repository could not be read or written; the cause in the message says why.
    ja: スナップショットやリストア、またはリポジトリの読み書きに失敗しました。原因はメッセージの続きを確認してください。
    next: curl -s 'URL/_snapshot/_status'
  - codes: ["invalid_snapshot_name_exception", "snapshot_in_use_deletion_exception"]
    says:
      - type=invalid_snapshot_name_exception
      - "\"type\":\"invalid_snapshot_name_exception\""
      - "org.opensearch.snapshots.InvalidSnapshotNameException:"
      - snapshot_in_use_deletion_exception
      - SnapshotInUseDeletionException
    fault: caller
    en: A snapshot cannot be created because its name is invalid or taken, or cannot be deleted because an index uses it.
    ja: 名前が不正または使用済みのためスナップショットを作成できないか、インデックスが使用中のため削除できません。
    next: curl -s 'URL/_cat/snapshots/REPOSITORY?v'
  - codes: [
      "node_not_connected_exception", "node_disconnected_exception", "connect_transport_exception",
      "receive_timeout_transport_exception", "node_closed_exception", "no_such_node_exception",
      "no_seed_node_left_exception"]
    says:
      - followers check retry count exceeded
      - node-left[
      - node_not_connected_exception
      - node_disconnected_exception
      - connect_transport_exception
      - ConnectTransportException
      - receive_timeout_transport_exception
      - ReceiveTimeoutTransportException
      - node_closed_exception
      - "org.opensearch.transport.NodeNotConnectedException:"
      - "org.opensearch.transport.NodeDisconnectedException:"
      - "org.opensearch.node.NodeClosedException:"
      - type=no_such_node_exception
      - "\"type\":\"no_such_node_exception\""
      - "org.opensearch.action.NoSuchNodeException:"
      - no_seed_node_left_exception
      - NoSeedNodeLeftException
    fault: network
    en: A node has left the cluster or does not answer the others.
    ja: ノードがクラスターから離脱したか、他のノードに応答していません。
    next: curl -s 'URL/_cat/nodes?v'
  - codes: [
      "node_decommissioned_exception", "decommissioning_failed_exception", "node_weighed_away_exception",
      "preference_based_search_not_allowed_exception", "unsupported_weighted_routing_state_exception"]
    says:
      - type=node_decommissioned_exception
      - "\"type\":\"node_decommissioned_exception\""
      - "org.opensearch.cluster.decommission.NodeDecommissionedException:"
      - type=decommissioning_failed_exception
      - "\"type\":\"decommissioning_failed_exception\""
      - "org.opensearch.cluster.decommission.DecommissioningFailedException:"
      - node_weighed_away_exception
      - NodeWeighedAwayException
      - preference_based_search_not_allowed_exception
      - PreferenceBasedSearchNotAllowedException
      - unsupported_weighted_routing_state_exception
      - UnsupportedWeightedRoutingStateException
    fault: configuration
    en: A zone is decommissioned, being decommissioned or weighted, so a node or a request that does not fit this is refused.
    ja: ゾーンのデコミッションまたは重み付けの設定により、それに合わないノードやリクエストが拒否されています。
    next: curl -s 'URL/_cluster/state/metadata'
  - codes: ["unreachable", "no_node_available_exception"]
    says:
      - opensearchpy.exceptions.ConnectionError
      - elasticsearch.exceptions.ConnectionError
      - elastic_transport.ConnectionError
      - NoLivingConnectionsError
      - no Elasticsearch node available
      - None of the configured nodes are available
      - Elasticsearch Unreachable
      - Could not communicate to Elasticsearch
      - Could not communicate to OpenSearch
      - type=no_node_available_exception
      - "\"type\":\"no_node_available_exception\""
      - "org.opensearch.client.transport.NoNodeAvailableException:"
    fault: network
    en: The client cannot reach any node of the search cluster.
    ja: クライアントが検索クラスターのどのノードにも到達できません。
    next: curl -s 'URL/_cluster/health'
  - codes: ["resource_already_exists_exception", "task_cancelled_exception", "view_already_exists_exception", "execution_cancelled_exception"]
    says:
      - resource_already_exists_exception
      - task_cancelled_exception
      - "org.opensearch.ResourceAlreadyExistsException:"
      - "org.opensearch.core.tasks.TaskCancelledException:"
      - type=view_already_exists_exception
      - "\"type\":\"view_already_exists_exception\""
      - "org.opensearch.action.admin.indices.view.ViewAlreadyExistsException:"
      - type=execution_cancelled_exception
      - "\"type\":\"execution_cancelled_exception\""
      - "org.opensearch.common.util.CancellableThreads$ExecutionCancelledException:"
    fault: normal
    en: An index already existed, or a search was cancelled.
    ja: インデックスが既に存在していたか、検索がキャンセルされました。
  - codes: [
      "retention_lease_not_found_exception", "retention_lease_already_exists_exception",
      "retention_lease_invalid_retaining_seq_no_exception", "delay_recovery_exception", "peer_recovery_not_found",
      "index_shard_started_exception", "index_shard_not_recovering_exception",
      "incompatible_cluster_state_version_exception"]
    says:
      - retention_lease_not_found_exception
      - RetentionLeaseNotFoundException
      - retention_lease_already_exists_exception
      - RetentionLeaseAlreadyExistsException
      - retention_lease_invalid_retaining_seq_no_exception
      - RetentionLeaseInvalidRetainingSeqNoException
      - delay_recovery_exception
      - DelayRecoveryException
      - peer_recovery_not_found
      - PeerRecoveryNotFound
      - index_shard_started_exception
      - IndexShardStartedException
      - index_shard_not_recovering_exception
      - IndexShardNotRecoveringException
      - incompatible_cluster_state_version_exception
      - IncompatibleClusterStateVersionException
    fault: normal
    en: Nodes report this while shards start or recover, and they handle it by themselves.
    ja: シャードの起動やリカバリの際にノードが出力するメッセージで、自動的に処理されます。
  - codes: ["system-index"]
    says:
      - no such index [.opendistro_security]
      - no such index [.opendistro-
      - no such index [.opensearch-
      - no such index [.plugins-ml-
    fault: normal
    en: A plugin's own index has not been created yet, as on a new cluster.
    ja: プラグイン用のインデックスが未作成です。新しいクラスターでは通常の状態です。
