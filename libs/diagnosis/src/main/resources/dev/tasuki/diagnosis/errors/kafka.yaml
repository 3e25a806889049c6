# The codes are the error names of the Kafka protocol.
software: Kafka
ports: [9092, 9093, 9094, 9096, 9098]
code-forms: ["KafkaError{code={},"]
rows:
  - codes: ["NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND"]
    says:
      - fewer in-sync replicas than required
      - is insufficient to satisfy the min.isr requirement
      - NOT_ENOUGH_REPLICAS
      - NotEnoughReplicasException
      - "[Error 19] NotEnoughReplicasError"
      - "Broker: Not enough in-sync replicas"
      - NOT_ENOUGH_REPLICAS_AFTER_APPEND
      - NotEnoughReplicasAfterAppendException
      - "[Error 20] NotEnoughReplicasAfterAppendError"
      - "Broker: Message(s) written to insufficient number of in-sync replicas"
    fault: server
    en: Too few replicas are in sync, so Kafka refuses writes; a broker is probably down or behind.
    ja: 同期中のレプリカが不足しているため、Kafka が書き込みを拒否しています。ブローカーの停止や遅延が考えられます。
    next: kafka-topics.sh --bootstrap-server BROKER --describe --under-min-isr-partitions
  - codes: ["LEADER_NOT_AVAILABLE", "PREFERRED_LEADER_NOT_AVAILABLE", "ELIGIBLE_LEADERS_NOT_AVAILABLE", "BROKER_NOT_AVAILABLE", "REPLICA_NOT_AVAILABLE"]
    says:
      - There is no leader for this topic-partition
      - there is currently no leader for this partition
      - LEADER_NOT_AVAILABLE
      - LeaderNotAvailableException
      - "[Error 5] LeaderNotAvailableError"
      - "Broker: Leader not available"
      - PREFERRED_LEADER_NOT_AVAILABLE
      - PreferredLeaderNotAvailableException
      - "[Error 80] PreferredLeaderNotAvailableError"
      - "Broker: Preferred leader was not available"
      - ELIGIBLE_LEADERS_NOT_AVAILABLE
      - EligibleLeadersNotAvailableException
      - "[Error 83] EligibleLeadersNotAvailableError"
      - "Broker: Eligible partition leaders are not available"
      - BROKER_NOT_AVAILABLE
      - BrokerNotAvailableException
      - "[Error 8] BrokerNotAvailableError"
      - "Broker: Broker not available"
      - REPLICA_NOT_AVAILABLE
      - ReplicaNotAvailableException
      - "[Error 9] ReplicaNotAvailableError"
      - "Broker: Replica not available"
    fault: server
    symptom: true
    en: A partition has no leader; if this lasts beyond an election, its brokers are down.
    ja: パーティションにリーダーがいません。リーダー選出後も続く場合は、ブローカーが停止しています。
    next: kafka-topics.sh --bootstrap-server BROKER --describe --unavailable-partitions
  - codes: ["NOT_LEADER_OR_FOLLOWER", "NOT_LEADER_FOR_PARTITION", "FENCED_LEADER_EPOCH", "UNKNOWN_LEADER_EPOCH", "OFFSET_NOT_AVAILABLE", "NEW_LEADER_ELECTED", "INELIGIBLE_REPLICA", "REBOOTSTRAP_REQUIRED", "NOT_CONTROLLER", "STALE_CONTROLLER_EPOCH", "STALE_BROKER_EPOCH"]
    says:
      - This server is not the leader for that topic-partition
      - replica that is not the leader for some partition
      - NOT_LEADER_OR_FOLLOWER
      - NotLeaderOrFollowerException
      - NOT_LEADER_FOR_PARTITION
      - NotLeaderForPartitionException
      - "[Error 6] NotLeaderForPartitionError"
      - "Broker: Not leader for partition"
      - FENCED_LEADER_EPOCH
      - FencedLeaderEpochException
      - "[Error 74] FencedLeaderEpochError"
      - "Broker: Leader epoch is older than broker epoch"
      - UNKNOWN_LEADER_EPOCH
      - UnknownLeaderEpochException
      - "[Error 75] UnknownLeaderEpochError"
      - "Broker: Leader epoch is newer than broker epoch"
      - OFFSET_NOT_AVAILABLE
      - OffsetNotAvailableException
      - "[Error 78] OffsetNotAvailableError"
      - "Broker: Leader high watermark is not caught up"
      - NEW_LEADER_ELECTED
      - NewLeaderElectedException
      - "[Error 108] NewLeaderElectedError"
      - INELIGIBLE_REPLICA
      - IneligibleReplicaException
      - "[Error 107] IneligibleReplicaError"
      - REBOOTSTRAP_REQUIRED
      - RebootstrapRequiredException
      - NOT_CONTROLLER
      - NotControllerException
      - "[Error 41] NotControllerError"
      - "Broker: Not controller for cluster"
      - STALE_CONTROLLER_EPOCH
      - ControllerMovedException
      - "[Error 11] StaleControllerEpochError"
      - "Broker: StaleControllerEpochCode"
      - STALE_BROKER_EPOCH
      - StaleBrokerEpochException
      - "[Error 77] StaleBrokerEpochError"
      - "Broker: Broker epoch has changed"
    fault: normal
    en: Leadership moved to another broker, and clients follow by themselves.
    ja: リーダーが別のブローカーに移りました。クライアントは自動的に追従します。
  - codes: ["UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID", "INVALID_TOPIC_EXCEPTION"]
    says:
      - This server does not host this topic-partition
      - topic or partition that does not exist on this broker
      - Topic * not present in metadata after
      - Subscribed topic not available
      - UNKNOWN_TOPIC_OR_PART
      - UNKNOWN_TOPIC_OR_PARTITION
      - UnknownTopicOrPartitionException
      - "[Error 3] UnknownTopicOrPartitionError"
      - "Broker: Unknown topic or partition"
      - UNKNOWN_TOPIC_ID
      - UnknownTopicIdException
      - "[Error 100] UnknownTopicIdError"
      - "Broker: Unknown topic id"
      - INVALID_TOPIC_EXCEPTION
      - InvalidTopicException
    fault: configuration
    en: The client finds no such topic or partition; it may be misspelt, deleted or never created.
    ja: トピックまたはパーティションが見つかりません。名前の誤り、削除済み、未作成が考えられます。
    next: kafka-topics.sh --bootstrap-server BROKER --list
  - codes: ["OFFSET_OUT_OF_RANGE"]
    says:
      - Fetch position * is out of range for partition
      - requested offset is outside the range of offsets
      - NoOffsetForPartitionException
      - LogTruncationException
      - kafka.common.errors.OffsetOutOfRangeException
      - "[Error 1] OffsetOutOfRangeError"
      - "Broker: Offset out of range"
    fault: server
    en: The consumer's offset is not in the log, often because retention deleted messages before they were read.
    ja: コンシューマーのオフセットがログ内にありません。未読のメッセージが保持期限で削除された可能性があります。
    next: kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP
  - codes: ["MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE", "INVALID_FETCH_SIZE", "OFFSET_METADATA_TOO_LARGE", "INVALID_COMMIT_OFFSET_SIZE"]
    says:
      - MSG_SIZE_TOO_LARGE
      - MessageSizeTooLargeError
      - larger than the max message size the server will accept
      - Message was too large, server rejected it
      - when serialized which is larger than
      - kafka.common.errors.RecordTooLargeException
      - kafka*MESSAGE_TOO_LARGE
      - RECORD_LIST_TOO_LARGE
      - RecordBatchTooLargeException
      - "[Error 18] RecordListTooLargeError"
      - "Broker: Message batch larger than configured server segment size"
      - INVALID_FETCH_SIZE
      - InvalidFetchSizeException
      - "[Error 4] InvalidFetchRequestError"
      - "Broker: Invalid message size"
      - OFFSET_METADATA_TOO_LARGE
      - OffsetMetadataTooLarge
      - "[Error 12] OffsetMetadataTooLargeError"
      - "Broker: Offset metadata string too large"
      - INVALID_COMMIT_OFFSET_SIZE
      - InvalidCommitOffsetSizeException
      - "[Error 28] InvalidCommitOffsetSizeError"
      - "Broker: Commit offset data size is not valid"
    fault: configuration
    en: A message is larger than the producer, the topic or the broker allows.
    ja: メッセージが、プロデューサー、トピック、またはブローカーのサイズ上限を超えています。
    next: kafka-configs.sh --bootstrap-server BROKER --describe --entity-type brokers --all
  - codes: ["CORRUPT_MESSAGE"]
    says:
      - This message has failed its CRC checksum
      - Found a corrupted index file
      - Record is corrupt (stored crc
      - kafka.common.errors.CorruptRecordException
      - kafka*CORRUPT_MESSAGE
      - "[Error 2] CorruptRecordError"
      - "Broker: Invalid message"
    fault: server
    en: A Kafka record or log segment failed its integrity check.
    ja: Kafka のレコードまたはログセグメントが整合性チェックに失敗しました。
    next: kubectl logs POD --previous
  - codes: ["INVALID_RECORD", "INVALID_TIMESTAMP"]
    says:
      - Compacted topic cannot accept message without key
      - kafka.common.errors.InvalidRecordException
      - "[Error 87] InvalidRecordError"
      - "Broker: Broker failed to validate record"
      - kafka.common.errors.InvalidTimestampException
      - "[Error 32] InvalidTimestampError"
      - "Broker: Invalid timestamp"
    fault: input
    en: The broker refused one record as invalid.
    ja: ブローカーが不正なレコードを 1 件拒否しました。
  - codes: ["KAFKA_STORAGE_ERROR", "LOG_DIR_NOT_FOUND"]
    says:
      - Disk error when trying to access log file
      - Shutdown broker because all log dirs
      - Stopping serving logs in dir
      - Error while appending records to * in dir
      - is not in the form of topic-partition
      - KAFKA_STORAGE_ERROR
      - KafkaStorageException
      - "[Error 56] KafkaStorageError"
      - "Broker: Disk error when trying to access log file on disk"
      - LOG_DIR_NOT_FOUND
      - LogDirNotFoundException
      - "[Error 57] LogDirNotFoundError"
      - "Broker: The user-specified log directory is not found in the broker"
    fault: volume
    en: A broker cannot use its log directory; the volume may be full, failing or holding stray files.
    ja: ブローカーがログディレクトリを使用できません。ボリュームの容量不足、障害、不要なファイルの混入が考えられます。
    next: kafka-log-dirs.sh --bootstrap-server BROKER --describe
  - codes: ["log-dir-locked"]
    says:
      - A Kafka instance in another process or thread is using this directory
    fault: server
    en: The broker will not start because another one holds its log directory.
    ja: 別のブローカーがログディレクトリを使用中のため、起動できません。
    next: kubectl logs POD --previous
  - codes: ["SASL_AUTHENTICATION_FAILED", "DELEGATION_TOKEN_EXPIRED", "DELEGATION_TOKEN_NOT_FOUND"]
    says:
      - Authentication failed during authentication due to invalid credentials with SASL mechanism
      - KafkaJSSASLAuthenticationError
      - "SASL authentication error:"
      - Connection to node * failed authentication due to
      - SASL_AUTHENTICATION_FAILED
      - SaslAuthenticationException
      - "[Error 58] SaslAuthenticationFailedError"
      - "Broker: SASL Authentication failed"
      - DELEGATION_TOKEN_EXPIRED
      - DelegationTokenExpiredException
      - "[Error 66] DelegationTokenExpiredError"
      - "Broker: Delegation Token is expired"
      - DELEGATION_TOKEN_NOT_FOUND
      - DelegationTokenNotFoundException
      - "[Error 62] DelegationTokenNotFoundError"
      - "Broker: Delegation Token is not found on server"
    fault: credentials
    en: Kafka rejected the client's credentials.
    ja: Kafka がクライアントの認証情報を拒否しました。
    next: kafka-configs.sh --bootstrap-server BROKER --describe --entity-type users
  - codes: ["UNSUPPORTED_SASL_MECHANISM", "ILLEGAL_SASL_STATE", "SECURITY_DISABLED", "LISTENER_NOT_FOUND", "MISMATCHED_ENDPOINT_TYPE", "UNSUPPORTED_ENDPOINT_TYPE", "PRINCIPAL_DESERIALIZATION_FAILURE"]
    says:
      - Unexpected Kafka request of type * during SASL handshake
      - InvalidReceiveException
      - Could not find a 'KafkaClient' entry in the JAAS
      - broker might require SASL authentication
      - connecting to a SSL listener?
      - UNSUPPORTED_SASL_MECHANISM
      - UnsupportedSaslMechanismException
      - "[Error 33] UnsupportedSaslMechanismError"
      - "Broker: Unsupported SASL mechanism"
      - ILLEGAL_SASL_STATE
      - IllegalSaslStateException
      - "[Error 34] IllegalSaslStateError"
      - "Broker: Request not valid in current SASL state"
      - kafka.common.errors.SecurityDisabledException
      - "[Error 54] SecurityDisabledError"
      - "Broker: Security features are disabled"
      - kafka.common.errors.ListenerNotFoundException
      - "[Error 72] ListenerNotFoundError"
      - "Broker: No matching listener"
      - MISMATCHED_ENDPOINT_TYPE
      - MismatchedEndpointTypeException
      - "[Error 114] MismatchedEndpointTypeError"
      - "Broker: The request was sent to an endpoint of the wrong"
      - UNSUPPORTED_ENDPOINT_TYPE
      - UnsupportedEndpointTypeException
      - "[Error 115] UnsupportedEndpointTypeError"
      - "Broker: This endpoint type is not supported yet"
      - PRINCIPAL_DESERIALIZATION_FAILURE
      - PrincipalDeserializationException
      - "[Error 97] PrincipalDeserializationFailureError"
      - "Broker: Request principal deserialization failed during forwarding"
    fault: configuration
    en: The client's security protocol, SASL mechanism or port does not match the broker's listener.
    ja: クライアントのセキュリティプロトコル、SASL メカニズム、ポートが、ブローカーのリスナーと一致していません。
    next: kafka-configs.sh --bootstrap-server BROKER --describe --entity-type brokers --all
  - codes: ["tls-handshake"]
    says:
      - SslAuthenticationException
      - "Connection to node * failed authentication due to: SSL handshake failed"
    fault: certificate
    en: The TLS handshake between the client and the broker failed.
    ja: クライアントとブローカーの TLS ハンドシェイクに失敗しました。
    next: openssl s_client -connect BROKER
  - codes: ["TOPIC_AUTHORIZATION_FAILED", "GROUP_AUTHORIZATION_FAILED", "CLUSTER_AUTHORIZATION_FAILED", "TRANSACTIONAL_ID_AUTHORIZATION_FAILED", "DELEGATION_TOKEN_AUTHORIZATION_FAILED"]
    says:
      - Not authorized to access topics
      - Not authorized to access group
      - The client is not authorized to access this topic
      - TOPIC_AUTHORIZATION_FAILED
      - TopicAuthorizationException
      - "[Error 29] TopicAuthorizationFailedError"
      - "Broker: Topic authorization failed"
      - GROUP_AUTHORIZATION_FAILED
      - GroupAuthorizationException
      - "[Error 30] GroupAuthorizationFailedError"
      - "Broker: Group authorization failed"
      - CLUSTER_AUTHORIZATION_FAILED
      - ClusterAuthorizationException
      - "[Error 31] ClusterAuthorizationFailedError"
      - "Broker: Cluster authorization failed"
      - TRANSACTIONAL_ID_AUTHORIZATION_FAILED
      - TransactionalIdAuthorizationException
      - "[Error 53] TransactionalIdAuthorizationFailedError"
      - "Broker: Transactional Id authorization failed"
      - DELEGATION_TOKEN_AUTHORIZATION_FAILED
      - DelegationTokenAuthorizationException
      - "[Error 65] DelegationTokenAuthorizationFailedError"
      - "Broker: Delegation Token authorization failed"
    fault: caller
    en: Kafka's ACLs do not allow this client to use the topic, group or cluster operation.
    ja: Kafka の ACL で、このクライアントによるトピック、グループ、クラスターの操作が許可されていません。
    next: kafka-acls.sh --bootstrap-server BROKER --list
  - codes: ["COORDINATOR_NOT_AVAILABLE"]
    says:
      - The coordinator is not available
      - The group coordinator is not available
      - COORDINATOR_NOT_AVAILABLE
      - CoordinatorNotAvailableException
      - "[Error 15] CoordinatorNotAvailableError"
      - "Broker: Coordinator not available"
    fault: server
    symptom: true
    en: No broker coordinates the group; if this lasts, the internal offsets topic is unavailable.
    ja: グループのコーディネーターがいません。続く場合は、内部のオフセットトピックが利用できない状態です。
    next: kafka-topics.sh --bootstrap-server BROKER --describe --topic __consumer_offsets
  - codes: ["REBALANCE_IN_PROGRESS", "MEMBER_ID_REQUIRED", "NOT_COORDINATOR", "COORDINATOR_LOAD_IN_PROGRESS", "STALE_MEMBER_EPOCH", "UNSTABLE_OFFSET_COMMIT", "CONCURRENT_TRANSACTIONS"]
    says:
      - The group is rebalancing, so a rejoin is needed
      - This is not the correct coordinator
      - REBALANCE_IN_PROGRESS
      - RebalanceInProgressException
      - "[Error 27] RebalanceInProgressError"
      - "Broker: Group rebalance in progress"
      - kafka.common.errors.MemberIdRequiredException
      - "[Error 79] MemberIdRequiredError"
      - "Broker: Group member needs a valid member ID"
      - NOT_COORDINATOR
      - NotCoordinatorException
      - "[Error 16] NotCoordinatorError"
      - "Broker: Not coordinator"
      - COORDINATOR_LOAD_IN_PROGRESS
      - CoordinatorLoadInProgressException
      - "[Error 14] CoordinatorLoadInProgressError"
      - "Broker: Coordinator load in progress"
      - STALE_MEMBER_EPOCH
      - StaleMemberEpochException
      - "[Error 113] StaleMemberEpochError"
      - "Broker: The member epoch is stale"
      - UNSTABLE_OFFSET_COMMIT
      - UnstableOffsetCommitException
      - "[Error 88] UnstableOffsetCommitError"
      - "Broker: There are unstable offsets that need to be cleared"
      - CONCURRENT_TRANSACTIONS
      - ConcurrentTransactionsException
      - "[Error 51] ConcurrentTransactionsError"
      - "Broker: Producer attempted to update a transaction while another concurrent operation"
    fault: normal
    en: A group is rebalancing or its coordinator is busy, and the client retries.
    ja: グループのリバランス中かコーディネーターの処理中です。クライアントが再試行します。
  - codes: ["poll-interval"]
    says:
      - consumer poll timeout has expired
      - Application maximum poll interval
      - time between subsequent calls to poll() was longer than
    fault: caller
    en: The consumer takes longer per batch than max.poll.interval.ms, so it is removed from its group.
    ja: コンシューマーの処理時間が max.poll.interval.ms を超え、グループから除外されています。
    next: kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP
  - codes: ["UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "FENCED_MEMBER_EPOCH"]
    says:
      - The coordinator is not aware of this member
      - Specified group generation id is not valid
      - kafka.clients.consumer.CommitFailedException
      - Offset commit cannot be completed since the consumer is not part of an active group
      - kafka.common.errors.UnknownMemberIdException
      - "[Error 25] UnknownMemberIdError"
      - "Broker: Unknown member"
      - ILLEGAL_GENERATION
      - IllegalGenerationException
      - "[Error 22] IllegalGenerationError"
      - "Broker: Specified group generation id is not valid"
      - FENCED_MEMBER_EPOCH
      - FencedMemberEpochException
      - "[Error 110] FencedMemberEpochError"
      - "Broker: The member epoch is fenced by the group coordinator"
    fault: server
    symptom: true
    en: The consumer lost its place in the group, so its commits fail and messages may be processed twice.
    ja: コンシューマーがグループから外れたため、コミットに失敗しています。メッセージが重複処理される可能性があります。
    next: kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP
  - codes: ["INCONSISTENT_GROUP_PROTOCOL", "INVALID_GROUP_ID", "INVALID_SESSION_TIMEOUT", "GROUP_MAX_SIZE_REACHED", "UNSUPPORTED_ASSIGNOR", "INVALID_REGULAR_EXPRESSION", "STREAMS_INVALID_TOPOLOGY", "STREAMS_INVALID_TOPOLOGY_EPOCH", "STREAMS_TOPOLOGY_FENCED"]
    says:
      - supported protocols are incompatible with those of existing members
      - session timeout is not within the range allowed by the broker
      - INCONSISTENT_GROUP_PROTOCOL
      - InconsistentGroupProtocolException
      - "[Error 23] InconsistentGroupProtocolError"
      - "Broker: Inconsistent group protocol"
      - kafka.common.errors.InvalidGroupIdException
      - "[Error 24] InvalidGroupIdError"
      - "Broker: Invalid group.id"
      - INVALID_SESSION_TIMEOUT
      - InvalidSessionTimeoutException
      - "[Error 26] InvalidSessionTimeoutError"
      - "Broker: Invalid session timeout"
      - GROUP_MAX_SIZE_REACHED
      - GroupMaxSizeReachedException
      - "[Error 81] GroupMaxSizeReachedError"
      - "Broker: Consumer group has reached maximum size"
      - UNSUPPORTED_ASSIGNOR
      - UnsupportedAssignorException
      - "[Error 112] UnsupportedAssignorError"
      - "Broker: The assignor or its version range is not supported by"
      - kafka.common.errors.InvalidRegularExpressionException
      - STREAMS_INVALID_TOPOLOGY
      - StreamsInvalidTopologyException
      - STREAMS_INVALID_TOPOLOGY_EPOCH
      - StreamsInvalidTopologyEpochException
      - STREAMS_TOPOLOGY_FENCED
      - StreamsTopologyFencedException
    fault: configuration
    en: The consumer cannot join because its settings do not fit the group or the broker's limits.
    ja: 設定がグループやブローカーの制限と合わないため、コンシューマーが参加できません。
    next: kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP
  - codes: ["FENCED_INSTANCE_ID", "UNRELEASED_INSTANCE_ID"]
    says:
      - another consumer with the same group.instance.id
      - FENCED_INSTANCE_ID
      - FencedInstanceIdException
      - "[Error 82] FencedInstanceIdError"
      - "Broker: Static consumer fenced by other consumer with same group.instance.id"
      - UNRELEASED_INSTANCE_ID
      - UnreleasedInstanceIdException
      - "[Error 111] UnreleasedInstanceIdError"
      - "Broker: The instance ID is still used by another member in"
    fault: configuration
    en: Two consumers use the same group.instance.id.
    ja: 複数のコンシューマーが同じ group.instance.id を使用しています。
    next: kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP
  - codes: ["PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH", "TRANSACTION_COORDINATOR_FENCED"]
    says:
      - There is a newer producer with the same transactionalId
      - Producer attempted * with an old epoch
      - PRODUCER_FENCED
      - ProducerFencedException
      - "[Error 90] ProducerFencedError"
      - "Broker: There is a newer producer with the same transactionalId which"
      - INVALID_PRODUCER_EPOCH
      - InvalidProducerEpochException
      - "[Error 47] InvalidProducerEpochError"
      - "Broker: Producer attempted an operation with an old epoch"
      - TRANSACTION_COORDINATOR_FENCED
      - TransactionCoordinatorFencedException
      - "[Error 52] TransactionCoordinatorFencedError"
      - "Broker: Indicates that the transaction coordinator sending a WriteTxnMarker is no"
    fault: caller
    en: The producer was fenced because another uses its transactional.id or its transaction timed out.
    ja: 同じ transactional.id の別のプロデューサーがあるか、トランザクションが時間切れとなり、プロデューサーが無効化されました。
    next: kafka-transactions.sh --bootstrap-server BROKER list
  - codes: ["INVALID_TXN_STATE", "INVALID_PRODUCER_ID_MAPPING", "TRANSACTION_ABORTABLE", "TRANSACTIONAL_ID_NOT_FOUND", "OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID"]
    says:
      - The broker received an out of order sequence number
      - INVALID_TXN_STATE
      - InvalidTxnStateException
      - "[Error 48] InvalidTxnStateError"
      - "Broker: Producer attempted a transactional operation in an invalid state"
      - INVALID_PRODUCER_ID_MAPPING
      - InvalidPidMappingException
      - "[Error 49] InvalidProducerIdMappingError"
      - "Broker: Producer attempted to use a producer id which is not"
      - TRANSACTION_ABORTABLE
      - TransactionAbortableException
      - "[Error 120] TransactionAbortableError"
      - "Broker: The server encountered an error with the transaction"
      - TRANSACTIONAL_ID_NOT_FOUND
      - TransactionalIdNotFoundException
      - "[Error 105] TransactionalIdNotFoundError"
      - OUT_OF_ORDER_SEQUENCE_NUMBER
      - OutOfOrderSequenceException
      - "[Error 45] OutOfOrderSequenceNumberError"
      - "Broker: Broker received an out of order sequence number"
      - UNKNOWN_PRODUCER_ID
      - UnknownProducerIdException
      - "[Error 59] UnknownProducerIdError"
      - "Broker: Unknown Producer Id"
    fault: server
    symptom: true
    en: The producer and the broker disagree about its sequence or transaction, often after lost writes or a long pause.
    ja: シーケンスやトランザクションの状態がプロデューサーとブローカーで食い違っています。書き込みの消失や長い停止の後に発生します。
    next: kafka-transactions.sh --bootstrap-server BROKER list
  - codes: ["INVALID_REPLICATION_FACTOR", "INVALID_PARTITIONS", "INVALID_REPLICA_ASSIGNMENT", "INVALID_CONFIG", "POLICY_VIOLATION", "INVALID_REQUIRED_ACKS", "INVALID_TRANSACTION_TIMEOUT", "TOPIC_DELETION_DISABLED"]
    says:
      - "Replication factor: * larger than available brokers"
      - target replication factor of * cannot be reached
      - does not meet the required replication factor
      - INVALID_REPLICATION_FACTOR
      - InvalidReplicationFactorException
      - "[Error 38] InvalidReplicationFactorError"
      - "Broker: Invalid replication factor"
      - INVALID_PARTITIONS
      - InvalidPartitionsException
      - "[Error 37] InvalidPartitionsError"
      - "Broker: Invalid number of partitions"
      - INVALID_REPLICA_ASSIGNMENT
      - InvalidReplicaAssignmentException
      - kafka.common.errors.InvalidConfigurationException
      - "[Error 40] InvalidConfigurationError"
      - "Broker: Configuration is invalid"
      - kafka.common.errors.PolicyViolationException
      - "[Error 44] PolicyViolationError"
      - "Broker: Policy violation"
      - INVALID_REQUIRED_ACKS
      - InvalidRequiredAcksException
      - "[Error 21] InvalidRequiredAcksError"
      - "Broker: Invalid required acks value"
      - INVALID_TRANSACTION_TIMEOUT
      - InvalidTxnTimeoutException
      - "[Error 50] InvalidTransactionTimeoutError"
      - "Broker: Transaction timeout is larger than the maximum value allowed by"
      - TOPIC_DELETION_DISABLED
      - TopicDeletionDisabledException
      - "[Error 73] TopicDeletionDisabledError"
      - "Broker: Topic deletion is disabled"
    fault: configuration
    en: The cluster refuses a topic or producer setting, such as more replicas than there are brokers.
    ja: ブローカー数を超えるレプリカ数など、トピックまたはプロデューサーの設定をクラスターが拒否しています。
    next: kafka-configs.sh --bootstrap-server BROKER --describe --entity-type brokers --all
  - codes: ["UNSUPPORTED_VERSION", "UNSUPPORTED_FOR_MESSAGE_FORMAT", "UNSUPPORTED_COMPRESSION_TYPE", "INVALID_REQUEST", "INVALID_UPDATE_VERSION", "FEATURE_UPDATE_FAILED"]
    says:
      - The version of API is not supported
      - UnrecognizedBrokerVersion
      - kafka.common.errors.UnsupportedVersionException
      - "[Error 35] IncompatibleBrokerVersion"
      - "Broker: API version not supported"
      - UNSUPPORTED_FOR_MESSAGE_FORMAT
      - UnsupportedForMessageFormatException
      - "[Error 43] UnsupportedForMessageFormatError"
      - "Broker: Message format on broker does not support request"
      - kafka.common.errors.UnsupportedCompressionTypeException
      - "[Error 76] UnsupportedCompressionTypeError"
      - "Broker: Unsupported compression type"
      - kafka.common.errors.InvalidRequestException
      - "[Error 42] InvalidRequestError"
      - "Broker: Invalid request"
      - INVALID_UPDATE_VERSION
      - InvalidUpdateVersionException
      - "[Error 95] InvalidUpdateVersionError"
      - "Broker: Invalid update version"
      - kafka.common.errors.FeatureUpdateFailedException
      - "[Error 96] FeatureUpdateFailedError"
      - "Broker: Unable to update finalized features due to server error"
    fault: configuration
    en: The client and the broker do not support the same protocol version or feature.
    ja: クライアントとブローカーで、対応するプロトコルのバージョンや機能が一致していません。
    next: kafka-broker-api-versions.sh --bootstrap-server BROKER
  - codes: ["NON_EMPTY_GROUP", "GROUP_ID_NOT_FOUND", "GROUP_SUBSCRIBED_TO_TOPIC", "REASSIGNMENT_IN_PROGRESS", "RESOURCE_NOT_FOUND", "DUPLICATE_RESOURCE", "UNACCEPTABLE_CREDENTIAL", "INVALID_PRINCIPAL_TYPE", "DELEGATION_TOKEN_AUTH_DISABLED", "DELEGATION_TOKEN_OWNER_MISMATCH", "DELEGATION_TOKEN_REQUEST_NOT_ALLOWED", "OPERATION_NOT_ATTEMPTED", "DUPLICATE_VOTER", "VOTER_NOT_FOUND"]
    says:
      - NON_EMPTY_GROUP
      - GroupNotEmptyException
      - "[Error 68] NonEmptyGroupError"
      - "Broker: The group is not empty"
      - kafka.common.errors.GroupIdNotFoundException
      - "[Error 69] GroupIdNotFoundError"
      - "Broker: The group id does not exist"
      - GROUP_SUBSCRIBED_TO_TOPIC
      - GroupSubscribedToTopicException
      - "[Error 86] GroupSubscribedToTopicError"
      - "Broker: Deleting offsets of a topic while the consumer group is"
      - REASSIGNMENT_IN_PROGRESS
      - ReassignmentInProgressException
      - "[Error 60] ReassignmentInProgressError"
      - "Broker: Partition reassignment is in progress"
      - kafka.common.errors.ResourceNotFoundException
      - "[Error 91] ResourceNotFoundError"
      - "Broker: Request illegally referred to resource that does not exist"
      - kafka.common.errors.DuplicateResourceException
      - "[Error 92] DuplicateResourceError"
      - "Broker: Request illegally referred to the same resource twice"
      - UNACCEPTABLE_CREDENTIAL
      - UnacceptableCredentialException
      - "[Error 93] UnacceptableCredentialError"
      - "Broker: Requested credential would not meet criteria for acceptability"
      - kafka.common.errors.InvalidPrincipalTypeException
      - "[Error 67] InvalidPrincipalTypeError"
      - "Broker: Supplied principalType is not supported"
      - DELEGATION_TOKEN_AUTH_DISABLED
      - DelegationTokenDisabledException
      - "[Error 61] DelegationTokenAuthDisabledError"
      - "Broker: Delegation Token feature is not enabled"
      - DELEGATION_TOKEN_OWNER_MISMATCH
      - DelegationTokenOwnerMismatchException
      - "[Error 63] DelegationTokenOwnerMismatchError"
      - "Broker: Specified Principal is not valid Owner/Renewer"
      - DELEGATION_TOKEN_REQUEST_NOT_ALLOWED
      - UnsupportedByAuthenticationException
      - "[Error 64] DelegationTokenRequestNotAllowedError"
      - "Broker: Delegation Token requests are not allowed on this connection"
      - OPERATION_NOT_ATTEMPTED
      - OperationNotAttemptedException
      - "[Error 55] OperationNotAttemptedError"
      - "Broker: Operation not attempted"
      - DUPLICATE_VOTER
      - DuplicateVoterException
      - "[Error 126] DuplicateVoterError"
      - "Broker: The voter is already part of the set of voters"
      - VOTER_NOT_FOUND
      - VoterNotFoundException
      - "[Error 127] VoterNotFoundError"
      - "Broker: The voter is not part of the set of voters"
    fault: input
    en: Kafka refused one administrative request.
    ja: Kafka が管理リクエストを 1 件拒否しました。
  - codes: ["THROTTLING_QUOTA_EXCEEDED", "SHARE_SESSION_LIMIT_REACHED"]
    says:
      - The throttling quota has been exceeded
      - THROTTLING_QUOTA_EXCEEDED
      - ThrottlingQuotaExceededException
      - "[Error 89] ThrottlingQuotaExceededError"
      - "Broker: Throttling quota has been exceeded"
      - SHARE_SESSION_LIMIT_REACHED
      - ShareSessionLimitReachedException
    fault: server
    en: The client has exceeded a quota or session limit of the broker.
    ja: クライアントがブローカーのクォータまたはセッション数の上限を超えました。
    next: kafka-configs.sh --bootstrap-server BROKER --describe --entity-type clients
  - codes: ["connection-limit"]
    says:
      - Rejected connection from *, address already has the configured maximum of
      - kafka.network.TooManyConnectionsException
    fault: connections
    en: The broker has reached its connection limit for the client's address.
    ja: ブローカーが、このクライアントのアドレスに対する接続数上限に達しています。
    next: kafka-configs.sh --bootstrap-server BROKER --describe --entity-type brokers --all
  - codes: ["INCONSISTENT_CLUSTER_ID", "INCONSISTENT_TOPIC_ID", "DUPLICATE_BROKER_REGISTRATION", "BROKER_ID_NOT_REGISTERED", "INVALID_REGISTRATION", "INCONSISTENT_VOTER_SET", "INVALID_VOTER_KEY", "UNKNOWN_CONTROLLER_ID"]
    says:
      - doesn't match stored clusterId
      - Invalid cluster.id in
      - InconsistentBrokerIdException
      - No readable meta.properties files found
      - INCONSISTENT_CLUSTER_ID
      - InconsistentClusterIdException
      - "[Error 104] InconsistentClusterIdError"
      - INCONSISTENT_TOPIC_ID
      - InconsistentTopicIdException
      - "[Error 103] InconsistentTopicIdError"
      - "Broker: The log's topic ID did not match the topic ID"
      - DUPLICATE_BROKER_REGISTRATION
      - DuplicateBrokerRegistrationException
      - "[Error 101] DuplicateBrokerRegistrationError"
      - BROKER_ID_NOT_REGISTERED
      - BrokerIdNotRegisteredException
      - "[Error 102] BrokerIdNotRegisteredError"
      - kafka.common.errors.InvalidRegistrationException
      - "[Error 119] InvalidRegistrationError"
      - "Broker: The controller has considered the broker registration to be invalid"
      - INCONSISTENT_VOTER_SET
      - InconsistentVoterSetException
      - "[Error 94] InconsistentVoterSetError"
      - "Broker: Indicates that the either the sender or recipient of a"
      - INVALID_VOTER_KEY
      - InvalidVoterKeyException
      - "[Error 125] InvalidVoterKeyError"
      - "Broker: The voter key doesn't match the receiving replica's key"
      - UNKNOWN_CONTROLLER_ID
      - UnknownControllerIdException
      - "[Error 116] UnknownControllerIdError"
      - "Broker: This controller ID is not known"
    fault: configuration
    en: The IDs in a broker's settings or on its volume do not match the cluster's.
    ja: ブローカーの設定またはボリューム上の ID が、クラスターのものと一致していません。
    next: cat LOG_DIR/meta.properties
  - codes: ["no-controller"]
    says:
      - unable to register with the controller quorum
      - Unable to send a heartbeat because the RPC got timed out
      - kafka.zookeeper.ZooKeeperClientTimeoutException
    fault: server
    en: The broker cannot reach a working controller quorum or ZooKeeper.
    ja: ブローカーが、正常なコントローラークォーラムまたは ZooKeeper に到達できません。
    next: kafka-metadata-quorum.sh --bootstrap-server BROKER describe --status
  - codes: ["isr-shrinks"]
    says:
      - Shrinking ISR from
    fault: server
    symptom: true
    en: A replica fell behind its leader; its broker may be down or slow.
    ja: レプリカがリーダーから遅れています。ブローカーの停止や性能低下が考えられます。
    next: kafka-topics.sh --bootstrap-server BROKER --describe --under-replicated-partitions
  - codes: ["bad-config"]
    says:
      - kafka.common.config.ConfigException
      - No resolvable bootstrap urls given in bootstrap.servers
      - advertised.listeners cannot use the nonroutable meta-address
    fault: configuration
    en: A Kafka client or broker will not start because a setting is missing or invalid.
    ja: 設定が不足しているか不正なため、Kafka のクライアントまたはブローカーを起動できません。
    next: kubectl logs POD --previous
  - codes: ["serialization"]
    says:
      - RecordDeserializationException
      - kafka.common.errors.SerializationException
      - Error deserializing key/value for partition
      - Unknown magic byte!
      - Schema being registered is incompatible with an earlier schema
    fault: caller
    en: A record does not fit the serializer or schema, and a consumer can be stuck on it.
    ja: レコードがシリアライザーやスキーマと一致しません。コンシューマーがこのレコードで停止する場合があります。
    next: kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP
  - codes: ["REQUEST_TIMED_OUT"]
    says:
      - kafka.common.errors.TimeoutException
      - Expiring * record(s) for
      - KafkaTimeoutError
      - "Local: Message timed out"
      - "Local: Queue full"
      - BufferExhaustedException
      - kafka*REQUEST_TIMED_OUT
      - "[Error 7] RequestTimedOutError"
      - "Broker: Request timed out"
    fault: server
    symptom: true
    en: Kafka did not take the client's requests in time, so messages pile up or expire.
    ja: Kafka がリクエストを時間内に処理できず、メッセージが滞留または期限切れになっています。
    next: kafka-topics.sh --bootstrap-server BROKER --describe --under-replicated-partitions
  - codes: ["NETWORK_EXCEPTION"]
    says:
      - Broker may not be available
      - "Error: NETWORK_EXCEPTION"
      - could not be established. Node may not be available
      - Bootstrap broker * disconnected
      - NoBrokersAvailable
      - client has run out of available brokers
      - "Local: All broker connections are down"
      - "Local: Broker transport failure"
      - KafkaJSConnectionError
      - The server disconnected before a response was received
      - kafka.common.errors.NetworkException
      - kafka*NETWORK_EXCEPTION
      - "[Error 13] NetworkExceptionError"
      - "Broker: Broker disconnected before response received"
    fault: network
    en: The client cannot reach a broker; it may be down or advertise an address that the client cannot use.
    ja: クライアントがブローカーに到達できません。ブローカーの停止や、通知されるアドレスの誤りが考えられます。
    next: kafka-broker-api-versions.sh --bootstrap-server BROKER
  - codes: ["UNKNOWN_SERVER_ERROR"]
    says:
      - The server experienced an unexpected error when processing the request
      - kafka.common.errors.UnknownServerException
    fault: server
    symptom: true
    en: A broker hit an unexpected error; its log has the details.
    ja: ブローカーで予期しないエラーが発生しました。詳細はブローカーのログにあります。
    next: kubectl logs POD --previous
  - codes: ["TOPIC_ALREADY_EXISTS", "ELECTION_NOT_NEEDED", "NO_REASSIGNMENT_IN_PROGRESS", "DUPLICATE_SEQUENCE_NUMBER"]
    says:
      - TOPIC_ALREADY_EXISTS
      - TopicExistsException
      - "[Error 36] TopicAlreadyExistsError"
      - "Broker: Topic already exists"
      - ELECTION_NOT_NEEDED
      - ElectionNotNeededException
      - "[Error 84] ElectionNotNeededError"
      - "Broker: Leader election not needed for topic partition"
      - NO_REASSIGNMENT_IN_PROGRESS
      - NoReassignmentInProgressException
      - "[Error 85] NoReassignmentInProgressError"
      - "Broker: No partition reassignment is in progress"
      - DUPLICATE_SEQUENCE_NUMBER
      - DuplicateSequenceException
      - "[Error 46] DuplicateSequenceNumberError"
      - "Broker: Broker received a duplicate sequence number"
    fault: normal
    en: Kafka reports that the request had already been carried out.
    ja: 要求された処理が既に完了していることを示す Kafka の応答です。
  - codes: ["FETCH_SESSION_ID_NOT_FOUND", "INVALID_FETCH_SESSION_EPOCH", "FETCH_SESSION_TOPIC_ID_ERROR", "SNAPSHOT_NOT_FOUND", "POSITION_OUT_OF_RANGE", "OFFSET_MOVED_TO_TIERED_STORAGE", "UNKNOWN_SUBSCRIPTION_ID", "TELEMETRY_TOO_LARGE", "INVALID_RECORD_STATE", "SHARE_SESSION_NOT_FOUND", "INVALID_SHARE_SESSION_EPOCH", "FENCED_STATE_EPOCH"]
    says:
      - FETCH_SESSION_ID_NOT_FOUND
      - FetchSessionIdNotFoundException
      - "[Error 70] FetchSessionIdNotFoundError"
      - "Broker: The fetch session ID was not found"
      - INVALID_FETCH_SESSION_EPOCH
      - InvalidFetchSessionEpochException
      - "[Error 71] InvalidFetchSessionEpochError"
      - "Broker: The fetch session epoch is invalid"
      - FETCH_SESSION_TOPIC_ID_ERROR
      - FetchSessionTopicIdException
      - "[Error 106] FetchSessionTopicIdError"
      - kafka.common.errors.SnapshotNotFoundException
      - "[Error 98] SnapshotNotFoundError"
      - kafka.common.errors.PositionOutOfRangeException
      - "[Error 99] PositionOutOfRangeError"
      - OFFSET_MOVED_TO_TIERED_STORAGE
      - OffsetMovedToTieredStorageException
      - "[Error 109] OffsetMovedToTieredStorageError"
      - kafka.common.errors.UnknownSubscriptionIdException
      - "[Error 117] UnknownSubscriptionIdError"
      - "Broker: Client sent a push telemetry request with an invalid or"
      - TELEMETRY_TOO_LARGE
      - TelemetryTooLargeException
      - "[Error 118] TelemetryTooLargeError"
      - "Broker: Client sent a push telemetry request larger than the maximum"
      - kafka.common.errors.InvalidRecordStateException
      - "[Error 121] InvalidRecordStateError"
      - "Broker: The record state is invalid"
      - SHARE_SESSION_NOT_FOUND
      - ShareSessionNotFoundException
      - "[Error 122] ShareSessionNotFoundError"
      - "Broker: The share session was not found"
      - INVALID_SHARE_SESSION_EPOCH
      - InvalidShareSessionEpochException
      - "[Error 123] InvalidShareSessionEpochError"
      - "Broker: The share session epoch is invalid"
      - FENCED_STATE_EPOCH
      - FencedStateEpochException
      - "[Error 124] FencedStateEpochError"
      - "Broker: The share-group state epoch did not match"
    fault: normal
    en: Session or fetch state is out of date, and Kafka renews it by itself.
    ja: セッションやフェッチの状態が古くなりました。Kafka が自動的に更新します。
