# The codes are the code names of MongoDB's error_codes.yml. Left out are those that are obsolete, for tests,
# or only passed inside and between servers, since no client gets them; those of administration typed by hand
# (zones, role edits, repair, dbCheck, auditing), since whoever types it sees the answer; and those of Atlas
# Stream Processing, the replay client and Windows counters, since they do not run in a cluster's pods.
software: MongoDB
ports: [27017, 27018, 27019]
code-forms: ["codeName={}", "codeName: '{}'", "'codeName': '{}'", "\"codeName\":\"{}\"", "\"codeName\": \"{}\"", "errName={}", "\"errName\":\"{}\"", "failed with error * ({}): '"]
rows:
  - codes: ["NotWritablePrimary", "NotMaster", "NotPrimaryNoSecondaryOk", "NotMasterNoSlaveOk", "NotPrimaryOrSecondary", "LegacyNotPrimary"]
    says:
      - NotPrimaryError
      - MongoNotPrimaryException
      - "MongoServerError: not primary"
      - not primary and secondaryOk=false
      - not master and slaveOk=false
      - node is not in primary or recovering state
      - (NotWritablePrimary)
      - MongoNodeIsRecoveringException
    fault: server
    en: The client talks to a MongoDB member that is not the primary, as after a failover or with a direct connection.
    ja: クライアントがプライマリではない MongoDB メンバーに接続しています。フェイルオーバー後や直接接続の場合に発生します。
    next: mongosh --eval 'rs.status()'
  - codes: ["FailedToSatisfyReadPreference", "NoConfigPrimary"]
    says:
      - ReplicaSetNoPrimary
      - No replica set members match selector
      - No primary available for writes
      - Could not find host matching read preference
      - Can't see a majority of the set
      - cannot see a majority
    fault: server
    en: The client finds no primary in the MongoDB replica set; too few members may be up or reachable.
    ja: MongoDB のレプリカセットにプライマリが見つかりません。稼働中または到達可能なメンバーの不足が考えられます。
    next: mongosh --eval 'rs.status()'
  - codes: ["PrimarySteppedDown", "InterruptedDueToReplStateChange", "ShutdownInProgress", "InterruptedAtShutdown", "TransactionCoordinatorSteppingDown"]
    says:
      - The server is in quiesce mode
      - interrupted at shutdown
      - Primary stepped down while waiting for replication
    fault: server
    symptom: true
    en: An operation was interrupted because the MongoDB member stepped down or is shutting down.
    ja: MongoDB メンバーの降格またはシャットダウンにより、操作が中断されました。
    next: mongosh --eval 'rs.status()'
  - codes: [
      "InvalidReplicaSetConfig", "NewReplicaSetConfigurationIncompatible", "InconsistentReplicaSetNames",
      "NoReplicationEnabled", "ReplicaSetNotFound", "NotAReplicaSet", "IncompatibleElectionProtocol",
      "CannotInitializeNodeWithData", "RepairedReplicaSetNode"]
    says:
      - Our replica set config is invalid or we are not a member of it
      - replica set IDs do not match
      - replica set names do not match
      - Transaction numbers are only allowed on a replica set member
      - $changeStream stage is only supported on replica sets
      - This MongoDB deployment does not support retryable writes
    fault: configuration
    en: The replica set's configuration is wrong, or the client needs a replica set and the server is not one.
    ja: レプリカセットの設定が誤っているか、レプリカセットが必要な機能を非対応のサーバーで使用しています。
    next: mongosh --eval 'rs.conf()'
  - codes: ["WriteConcernFailed", "WriteConcernTimeout", "UnsatisfiableWriteConcern", "UnknownReplWriteConcern", "UnsatisfiableCommitQuorum"]
    says:
      - waiting for replication timed out
      - Not enough data-bearing nodes
      - MongoWriteConcernException
      - MongoWriteConcernError
    fault: server
    en: Too few MongoDB members confirm writes, because secondaries are down or behind.
    ja: セカンダリの停止または遅延により、書き込みを確認できる MongoDB メンバーが不足しています。
    next: mongosh --eval 'rs.status()'
  - codes: [
      "ReadConcernMajorityNotAvailableYet", "LinearizableReadConcernError", "InitialSyncActive", "ElectionInProgress",
      "ConfigurationInProgress", "CurrentConfigNotCommittedYet", "NotSecondary", "NodeNotElectable",
      "InitialSyncOplogSourceMissing"]
    fault: server
    symptom: true
    en: The MongoDB member cannot serve this read or command yet, because it is still syncing, electing or waiting for a majority.
    ja: 同期中、選出中、または過半数の応答待ちのため、この MongoDB メンバーはまだ読み取りやコマンドを処理できません。
    next: mongosh --eval 'rs.status()'
  - codes: ["TooStaleToSyncFromSource", "OplogStartMissing", "InitialSyncFailure", "UnrecoverableRollbackError", "OplogOutOfOrder"]
    says:
      - too stale to catch up
      - Initial sync attempt failed
      - Initial sync failed, shutting down
    fault: server
    en: A MongoDB secondary cannot catch up with the primary and needs a new initial sync.
    ja: MongoDB のセカンダリがプライマリに追いつけず、初期同期のやり直しが必要です。
    next: mongosh --eval 'rs.printSecondaryReplicationInfo()'
  - codes: ["ChangeStreamHistoryLost", "ChangeStreamFatalError", "CappedPositionLost", "InvalidResumeToken", "OplogQueryMinTsMissing"]
    says:
      - resume point may no longer be in the oplog
      - CollectionScan died due to position in capped collection being deleted
    fault: server
    en: A change stream or tailing cursor cannot resume because its position is no longer in the oplog.
    ja: 再開位置が oplog に残っていないため、変更ストリームまたはカーソルを再開できません。
    next: mongosh --eval 'rs.printReplicationInfo()'
  - codes: ["ChangeStreamInvalidated", "ChangeStreamTopologyChange", "CloseChangeStream", "RetryChangeStream"]
    fault: server
    symptom: true
    en: A change stream ended because its collection was dropped or renamed, or the shards changed, so the client must open it again.
    ja: コレクションの削除や名前の変更、またはシャード構成の変更により、変更ストリームが終了しました。クライアントで開き直す必要があります。
    next: mongosh --eval 'db.getCollectionInfos()'
  - codes: ["ClusterTimeFailsRateLimiter", "TimeProofMismatch", "DistributedClockSkewed", "CannotVerifyAndSignLogicalTime"]
    fault: server
    en: MongoDB rejects a cluster time because the clocks or the signing keys of its members and clients do not agree.
    ja: メンバーやクライアントの間で時刻または署名鍵が一致しないため、MongoDB がクラスター時刻を拒否しています。
    next: mongosh --eval 'db.serverStatus().localTime'
  - codes: ["AuthenticationFailed", "UserNotFound", "MechanismUnavailable", "AuthenticationRestrictionUnmet"]
    says:
      - "MongoServerError: Authentication failed"
      - "MongoServerError: bad auth"
      - "OperationFailure: Authentication failed"
      - MongoSecurityException
      - (AuthenticationFailed)*SCRAM
      - unable to authenticate using mechanism "SCRAM
      - SCRAM authentication failed, storedKey mismatch
      - "UserNotFound: Could not find user"
    fault: credentials
    en: MongoDB rejected the login because the user, the password or the authSource is wrong.
    ja: ユーザー、パスワード、authSource のいずれかが誤っているため、MongoDB がログインを拒否しました。
    next: mongosh --eval 'db.getSiblingDB("admin").getUsers()'
  - codes: ["not-logged-in"]
    says:
      - Command * requires authentication, full error
      - "MongoServerError: command * requires authentication"
      - (Unauthorized)*command * requires authentication
      - errmsg*Command * requires authentication*Unauthorized
    fault: credentials
    en: MongoDB requires a login, and the client sent no credentials.
    ja: MongoDB は認証を要求していますが、クライアントが認証情報を送信していません。
    next: "mongosh --eval 'db.runCommand({connectionStatus: 1})'"
  - codes: ["InvalidJWT", "InvalidSignature"]
    fault: credentials
    en: MongoDB rejected the client's token because it is malformed or its signature is wrong.
    ja: トークンの形式または署名が不正なため、MongoDB がクライアントの認証を拒否しました。
    next: "mongosh --eval 'db.runCommand({connectionStatus: 1})'"
  - codes: ["Unauthorized"]
    says:
      - not authorized on * to execute command
      - user is not allowed to do action [
    fault: caller
    en: The MongoDB user lacks a role that the command needs.
    ja: MongoDB のユーザーに、このコマンドに必要なロールがありません。
    next: "mongosh --eval 'db.runCommand({connectionStatus: 1, showPrivileges: true})'"
  - codes: ["RoleNotFound", "UserDataInconsistent", "RoleDataInconsistent", "UserModificationFailed", "RoleModificationFailed", "AuthSchemaIncompatible", "LDAPRoleAcquisitionError"]
    fault: configuration
    en: A MongoDB role is missing, or the stored users and roles cannot be read or changed.
    ja: MongoDB のロールが存在しないか、保存されているユーザーやロールの読み取りまたは変更に失敗しました。
    next: "mongosh --eval 'db.getRoles({showBuiltinRoles: true})'"
  - codes: ["SSLHandshakeFailed", "InvalidSSLConfiguration", "OCSPCertificateStatusRevoked", "OCSPCertificateStatusUnknown"]
    fault: certificate
    symptom: true
    en: A TLS connection to or between MongoDB servers failed because of a certificate or the TLS settings.
    ja: 証明書または TLS の設定が原因で、MongoDB への接続またはサーバー間の TLS 接続に失敗しました。
    next: openssl s_client -connect HOST:27017
  - codes: ["connection-limit"]
    says:
      - connection refused because * too many open connections
      - connection refused because too many open connections
    fault: connections
    en: MongoDB has reached its connection limit, so new clients are refused.
    ja: MongoDB が接続数の上限に達し、新しい接続を拒否しています。
    next: mongosh --eval 'db.serverStatus().connections'
  - codes: ["TooManyLogicalSessions", "TooManyLocks", "TooManyFilesOpen"]
    fault: server
    en: MongoDB holds as many sessions, locks or open files as it may; a client may not be closing its sessions.
    ja: MongoDB のセッション数、ロック数、またはオープンファイル数が上限に達しています。クライアントのセッションの解放漏れなどが考えられます。
    next: mongosh --eval 'db.serverStatus().logicalSessionRecordCache'
  - codes: ["OutOfDiskSpace"]
    says:
      - WiredTiger*No space left on device
      - you are over your space quota
    fault: volume
    en: MongoDB has no room left for its data or journal.
    ja: MongoDB のデータまたはジャーナルを書き込む空き容量がありません。
    next: df -h DBPATH
  - codes: ["NonExistentPath"]
    says:
      - Attempted to create a lock file on a read-only directory
      - "NonExistentPath: Data directory"
      - WiredTiger*Permission denied
      - WiredTiger*Operation not permitted
    fault: volume
    en: MongoDB's data directory is missing or is not writable.
    ja: MongoDB のデータディレクトリが存在しないか、書き込みできません。
    next: ls -ld DBPATH
  - codes: ["FileStreamFailed", "FileOpenFailed", "FileNotOpen", "FileRenameFailed", "LogWriteFailed"]
    fault: volume
    symptom: true
    en: MongoDB could not open, write or rename one of its files.
    ja: MongoDB がファイルのオープン、書き込み、または名前の変更に失敗しました。
    next: df -h DBPATH
  - codes: ["DBPathInUse"]
    says:
      - DBPathInUse
      - Another mongod instance is already running
    fault: server
    en: MongoDB will not start because another server holds its data directory.
    ja: 別のサーバーがデータディレクトリを使用中のため、MongoDB を起動できません。
    next: kubectl logs POD --previous
  - codes: ["DataCorruptionDetected"]
    says:
      - WT_PANIC
      - WT_TRY_SALVAGE
      - WiredTiger metadata corruption detected
      - WiredTiger*read checksum error
    fault: server
    en: MongoDB's storage engine stopped because its files are corrupt or unreadable.
    ja: ファイルの破損または読み取り失敗により、MongoDB のストレージエンジンが停止しました。
    next: kubectl logs POD --previous
  - codes: ["crash"]
    says:
      - aborting after fassert() failure
      - aborting after invariant() failure
      - Detected unclean shutdown - Lock file is not empty
    fault: server
    en: MongoDB crashed or was killed.
    ja: MongoDB がクラッシュしたか、強制終了されました。
    next: kubectl logs POD --previous
  - codes: [
      "IncompatibleServerVersion", "UnsupportedOpQueryCommand", "UnsupportedFormat", "OutdatedClient",
      "RPCProtocolNegotiationFailed", "MustUpgrade", "MustDowngrade", "CanRepairToDowngrade", "CannotUpgrade",
      "CannotDowngrade", "IncompatibleWithUpgradedServer", "UnknownFeatureCompatibilityVersion",
      "IncompatibleCollationVersion", "IncompatibleShardingConfigVersion", "APIVersionError"]
    says:
      - Wrong mongod version
      - Invalid featureCompatibilityVersion
      - This version of MongoDB is too recent to start up
      - reports maximum wire version
      - reports wire version *, but this version of
      - Unsupported OP_QUERY command
      - requires a CPU with AVX support
    fault: configuration
    en: The MongoDB version does not fit its data files, the driver or the node's CPU.
    ja: MongoDB のバージョンが、データファイル、ドライバー、またはノードの CPU に対応していません。
    next: mongod --version
  - codes: [
      "bad-config", "InvalidSeedList", "InvalidTopologyType", "InvalidHeartBeatFrequency", "TopologySetNameRequired",
      "MaxStalenessOutOfRange", "LoadBalancerSupportMismatch", "InvalidPath", "InvalidTenantId"]
    says:
      - try 'mongod --help' for more information
      - security.keyFile is required when authorization is enabled
      - Read security file failed
      - MongoParseError
      - pymongo.errors.InvalidURI
    fault: configuration
    en: A MongoDB option, key file or connection string is invalid.
    ja: MongoDB のオプション、キーファイル、または接続文字列が不正です。
    next: kubectl logs POD --previous
  - codes: ["SearchNotEnabled", "ChangeStreamNotEnabled", "ReadConcernMajorityNotEnabled", "QueryFeatureNotAllowed", "QueryRejectedBySettings", "InternalErrorNotSupported"]
    fault: configuration
    en: The request needs a feature that is not enabled on this MongoDB deployment, or that its settings forbid.
    ja: リクエストに必要な機能がこの MongoDB で有効になっていないか、設定で禁止されています。
    next: mongosh --eval 'db.serverCmdLineOpts()'
  - codes: ["QueryExceededMemoryLimitNoDiskUseAllowed", "ExceededMemoryLimit"]
    says:
      - Sort exceeded memory limit of
      - Exceeded memory limit for $group
      - Sort operation used more than the maximum
    fault: caller
    en: A query sorts or groups more data than MongoDB allows in memory; an index may be missing.
    ja: ソートまたは集計が MongoDB のメモリ上限を超えました。インデックスの不足が考えられます。
    next: mongosh --eval 'db.COLLECTION.getIndexes()'
  - codes: [
      "TemporarilyUnavailable", "TransactionTooLargeForCache", "IngressRequestRateLimitExceeded",
      "AdmissionQueueOverflow", "RateLimitExceeded", "PooledConnectionAcquisitionRejected", "ResourceExhausted"]
    says:
      - oldest pinned transaction ID rolled back for eviction
      - transaction is too large and will not fit in the storage engine cache
    fault: server
    en: MongoDB is under cache pressure or overloaded and turns operations away.
    ja: キャッシュの逼迫または過負荷により、MongoDB が操作を拒否しています。
    next: mongosh --eval 'db.serverStatus().wiredTiger.cache'
  - codes: ["MaxTimeMSExpired", "ExceededTimeLimit", "PooledConnectionAcquisitionExceededTimeLimit"]
    says:
      - operation exceeded time limit
      - MongoExecutionTimeoutException
    fault: server
    symptom: true
    en: A MongoDB operation ran past its time limit; load or a missing index may be the cause.
    ja: MongoDB の操作が制限時間を超えました。高負荷やインデックスの不足が考えられます。
    next: "mongosh --eval 'db.currentOp({active: true})'"
  - codes: ["Interrupted", "ClientMarkedKilled", "InterruptedDueToStorageChange", "InterruptedDueToFCVChange", "InterruptedDueToReshardingCriticalSection"]
    fault: server
    symptom: true
    en: A MongoDB operation was killed, or was interrupted by maintenance such as resharding or a version change.
    ja: MongoDB の操作が強制終了されたか、リシャーディングやバージョン変更などの保守作業により中断されました。
    next: "mongosh --eval 'db.currentOp({active: true})'"
  - codes: [
      "LockTimeout", "LockBusy", "ConflictingOperationInProgress", "BackgroundOperationInProgressForNamespace",
      "LockFailed", "BackgroundOperationInProgressForDatabase", "DatabaseDropPending", "MovePrimaryInProgress",
      "ReshardCollectionInProgress", "AddOrRemoveShardInProgress", "PreparedTransactionInProgress",
      "RetryableTransactionInProgress"]
    says:
      - Unable to acquire * lock on '*' within
    fault: server
    en: A MongoDB operation is blocked by another one, such as an index build or a long transaction.
    ja: インデックスの構築や長いトランザクションなどにより、MongoDB の操作がブロックされています。
    next: "mongosh --eval 'db.currentOp({active: true})'"
  - codes: [
      "NoSuchTransaction", "TransactionExceededLifetimeLimitSeconds", "TransactionTooOld", "SnapshotTooOld",
      "SnapshotUnavailable", "StaleChunkHistory", "MigrationConflict", "TransactionCoordinatorReachedAbortDecision",
      "TransactionParticipantFailedUnyield", "TxnRetryCounterTooOld", "IncompleteTransactionHistory",
      "FLETransactionAbort"]
    says:
      - "Transaction with { txnNumber: * } has been aborted"
    fault: server
    symptom: true
    en: A MongoDB transaction was aborted after a conflict, a failover or running too long.
    ja: 競合、フェイルオーバー、または時間超過により、MongoDB のトランザクションが中断されました。
    next: "mongosh --eval 'db.currentOp({active: true})'"
  - codes: ["TransactionCommitted", "CursorInUse", "NoSuchSession", "DuplicateSession", "APIMismatchError", "NotARetryableWriteCommand"]
    fault: caller
    en: The client misuses a MongoDB session, transaction or cursor, for example by sharing it between threads or using it after its end.
    ja: クライアントによる MongoDB のセッション、トランザクション、またはカーソルの使い方が不正です。スレッド間での共有や終了後の使用などが考えられます。
    next: "mongosh --eval 'db.currentOp({active: true})'"
  - codes: ["CursorNotFound", "CursorKilled", "QueryPlanKilled"]
    says:
      - cursor id * not found
      - MongoCursorNotFoundException
    fault: caller
    en: A cursor is gone because the client read it too slowly or the server dropped it.
    ja: クライアントの読み取りが遅いか、サーバーが破棄したため、カーソルが失われました。
    next: mongosh --eval 'db.serverStatus().metrics.cursor'
  - codes: [
      "BadValue", "FailedToParse", "TypeMismatch", "InvalidOptions", "InvalidNamespace", "InvalidPipelineOperator",
      "ConflictingUpdateOperators", "PathNotViable", "ImmutableField", "DollarPrefixedFieldName",
      "OperationNotSupportedInTransaction", "APIStrictError", "IllegalOperation", "InvalidLength",
      "EmptyArrayOperation", "CannotBackfillArray", "InvalidIdField", "NotSingleValueField", "NotExactValueField",
      "InvalidDBRef", "EmptyFieldName", "DottedFieldName", "InvalidUUID", "InvalidBSONType", "IDLFailedToParse",
      "IDLUnknownField", "IDLDuplicateField", "APIDeprecationError", "MaxSubPipelineDepthExceeded",
      "TransactionTooLarge"]
    says:
      - "unknown operator: $"
      - "unknown top level operator: $"
      - Unrecognized pipeline stage name
      - would modify the immutable field
      - Cannot apply $inc to a value of non-numeric type
    fault: caller
    en: The application sends a query or update that MongoDB cannot apply.
    ja: アプリケーションが、MongoDB で実行できないクエリまたは更新を送信しています。
    next: mongosh --eval 'db.version()'
  - codes: ["JSInterpreterFailure", "JSInterpreterFailureWithStack", "JSUncatchableError"]
    fault: caller
    en: JavaScript that the application runs on the MongoDB server failed.
    ja: アプリケーションが MongoDB サーバー上で実行した JavaScript が失敗しました。
    next: kubectl logs POD
  - codes: ["CommandNotFound", "CommandNotSupported", "NotImplemented"]
    says:
      - "MongoServerError: no such command"
    fault: caller
    en: The client uses a command that this MongoDB version does not have.
    ja: クライアントが、このバージョンの MongoDB にないコマンドを使用しています。
    next: mongosh --eval 'db.version()'
  - codes: [
      "InvalidBSON", "NonConformantBSON", "ProtocolError", "IllegalOpMsgFlag", "TooManyDocumentSequences",
      "ChecksumMismatch", "ClientMetadataMissingField", "ClientMetadataAppNameTooLarge",
      "ClientMetadataDocumentTooLarge", "ClientMetadataCannotBeMutated"]
    fault: caller
    en: MongoDB received a message or handshake that is malformed; the driver or a proxy may be at fault.
    ja: MongoDB が形式の不正なメッセージまたはハンドシェイクを受信しました。ドライバーやプロキシの問題が考えられます。
    next: mongosh --eval 'db.version()'
  - codes: [
      "CommandNotSupportedOnView", "OptionNotSupportedOnView", "InvalidViewDefinition", "ViewDepthLimitExceeded",
      "ViewPipelineMaxSizeExceeded", "GraphContainsCycle", "CannotCreateCollection", "CannotImplicitlyCreateCollection",
      "CollectionUUIDMismatch", "DatabaseDifferCase", "NamespaceNotSharded", "NamespaceCannotBeSharded",
      "CannotInsertTimeseriesBucketsWithMixedSchema"]
    fault: caller
    en: The collection or view is not what the request expects, or cannot be created as requested.
    ja: コレクションやビューがリクエストの想定と異なるか、指定された内容では作成できません。
    next: mongosh --eval 'db.getCollectionInfos()'
  - codes: ["IndexNotFound", "IndexOptionsConflict", "IndexKeySpecsConflict", "CannotCreateIndex", "NoQueryExecutionPlans", "AmbiguousIndexKeyPattern", "InvalidIndexSpecificationOption"]
    says:
      - hint provided does not correspond to an existing index
      - text index required for $text query
      - An existing index has the same name as the requested index
      - Index already exists with a different name
      - unable to find index for $geoNear query
    fault: caller
    en: An index that the code needs is missing or is defined differently.
    ja: コードが必要とするインデックスが存在しないか、定義が異なります。
    next: mongosh --eval 'db.COLLECTION.getIndexes()'
  - codes: ["IndexBuildAborted", "CannotConvertIndexToUnique", "IndexInformationTooLarge"]
    fault: server
    symptom: true
    en: MongoDB gave up building or converting an index; the rest of the message says why.
    ja: MongoDB がインデックスの構築または変換を中止しました。原因はメッセージの続きを確認してください。
    next: "mongosh --eval 'db.currentOp({active: true})'"
  - codes: ["LibmongocryptError", "FLEMaxTagLimitExceeded", "IDLUnknownFieldPossibleMongocryptd"]
    fault: caller
    en: An operation on encrypted fields failed because of its keys, its schema or a limit of MongoDB's field encryption.
    ja: 鍵、スキーマ、または MongoDB のフィールド暗号化の制限により、暗号化フィールドに対する操作が失敗しました。
    next: mongosh --eval 'db.getCollectionInfos()'
  - codes: ["ShardNotFound", "ShardKeyNotFound"]
    says:
      - Query for sharded findAndModify must contain the shard key
    fault: configuration
    en: A request names a shard that does not exist or lacks the shard key.
    ja: 存在しないシャードを指定しているか、リクエストにシャードキーがありません。
    next: mongosh --eval 'sh.status()'
  - codes: ["ShardingStateNotInitialized", "IncompatibleShardingMetadata", "InconsistentShardIdentity", "ChunkMetadataInconsistency"]
    fault: server
    symptom: true
    en: A shard's metadata is not loaded yet or does not agree with the config servers.
    ja: シャードのメタデータが未読み込みか、コンフィグサーバーの内容と一致していません。
    next: mongosh --eval 'sh.status()'
  - codes: ["ChunkTooBig", "CannotSplit", "ChunkRangeCleanupPending", "OrphanedRangeCleanUpFailed", "ReshardCollectionAborted", "ReshardingCriticalSectionTimeout", "ReshardCollectionTruncatedError"]
    fault: server
    symptom: true
    en: MongoDB could not split, move or reshard data, so the shards may be unevenly loaded.
    ja: MongoDB がデータの分割、移動、またはリシャーディングに失敗しました。シャード間で負荷が偏るおそれがあります。
    next: mongosh --eval 'sh.status()'
  - codes: ["UserWritesBlocked"]
    says:
      - "MongoServerError: User writes blocked"
    fault: server
    en: Writes are blocked on this MongoDB cluster, as during a migration or when a disk is nearly full.
    ja: この MongoDB クラスターでは書き込みがブロックされています。移行中やディスクの逼迫時などに発生します。
    next: "mongosh --eval 'db.currentOp({active: true})'"
  - codes: [
      "InternalError", "UnknownError", "OperationFailed", "CommandFailed", "OperationIncomplete",
      "MultipleErrorsOccurred", "NoProgressMade", "RemoteResultsUnavailable", "UpdateOperationFailed",
      "ManualInterventionRequired", "RetriableRemoteCommandFailure", "TimeseriesBucketCompressionFailed", "ZLibError"]
    fault: server
    symptom: true
    en: A MongoDB operation failed with a general error; the rest of the message or the server's log says why.
    ja: MongoDB の操作が汎用のエラーで失敗しました。原因はメッセージの続きかサーバーのログを確認してください。
    next: kubectl logs POD
  - codes: ["DuplicateKey"]
    says:
      - E11000 duplicate key
    fault: input
    en: One write was refused because its key already exists.
    ja: キーが重複しているため、書き込みが 1 件拒否されました。
  - codes: [
      "DocumentValidationFailure", "BSONObjectTooLarge", "KeyTooLong", "DocTooLargeForCapped",
      "CannotGrowDocumentInCappedNamespace", "CannotIndexParallelArrays", "CannotBuildIndexKeys", "Overflow"]
    says:
      - Document failed validation
      - BSON document too large
      - Resulting document after update is larger than
      - BsonMaximumSizeExceededException
    fault: input
    en: One document was refused as invalid or too large.
    ja: 不正または大きすぎるドキュメントが 1 件拒否されました。
  - codes: ["ConversionFailure", "DurationOverflow", "NoMatchingDocument", "TooManyMatchingDocuments", "MergeStageNoMatchingDocument", "NoSuchKey"]
    fault: input
    en: One operation met a value that it could not convert, or did not find exactly the document that it expected.
    ja: 変換できない値があったか、想定どおりのドキュメントが見つからなかった操作が 1 件ありました。
  - codes: ["WriteConflict"]
    says:
      - Write conflict during plan execution
      - "WriteConflict error: this operation conflicted"
    fault: input
    en: One write conflicted with another and can be retried.
    ja: 書き込みが競合しました。再試行できます。
  - codes: [
      "HostUnreachable", "HostNotFound", "NetworkTimeout", "SocketException", "NetworkInterfaceExceededTimeLimit",
      "DNSHostNotFound", "DNSProtocolError", "DNSRecordTypeMismatch", "ConfigServerUnreachable"]
    says:
      - MongoServerSelectionError
      - MongooseServerSelectionError
      - ServerSelectionTimeoutError
      - MongoTimeoutException
      - MongoSocketOpenException
      - "server selection error: server selection timeout"
      - "server selection error: context deadline exceeded"
      - Mongo::Error::NoServerAvailable
    fault: network
    en: A client or member cannot reach a MongoDB server.
    ja: クライアントまたはメンバーが MongoDB サーバーに到達できません。
    next: mongosh --eval 'rs.status()'
  - codes: ["connection-lost", "PooledConnectionsDropped", "TransportSessionClosed", "StreamTerminated", "SplitHorizonChange"]
    says:
      - MongoNetworkError
      - MongoNetworkTimeoutError
      - MongoSocketReadException
      - MongoSocketReadTimeoutException
      - pymongo.errors.AutoReconnect
      - MongoPoolClearedError
    fault: network
    symptom: true
    en: The connection to MongoDB broke, as it does after a restart, a failover or a network fault.
    ja: MongoDB との接続が切れました。再起動、フェイルオーバー、ネットワーク障害などで発生します。
    next: mongosh --eval 'rs.status()'
  - codes: [
      "NamespaceNotFound", "NamespaceExists", "NotYetInitialized", "AlreadyInitialized", "StaleConfig", "StaleEpoch",
      "StaleDbVersion", "ClientDisconnect", "CallbackCanceled", "IndexAlreadyExists", "IndexBuildAlreadyInProgress"]
    says:
      - Interrupted operation as its client disconnected
    fault: normal
    en: MongoDB reports this routinely at start-up, during set-up or when a client goes away.
    ja: 起動時、初期設定時、クライアントの切断時に MongoDB が通常出力するメッセージです。
  - codes: [
      "KeyNotFound", "NodeNotFound", "InvalidSyncSource", "RemoteOplogStale", "StaleTerm", "StaleClusterTime",
      "ReplicaSetMonitorRemoved", "BalancerInterrupted", "PeriodicJobIsStopped", "ObjectIsBusy",
      "ShardCannotRefreshDueToLocksHeld", "BackupCursorOpenConflictWithCheckpoint"]
    fault: normal
    en: MongoDB reports this while members start, choose a sync source or refresh their state, and it usually passes by itself.
    ja: メンバーの起動、同期元の選択、状態の更新の際に MongoDB が出力するメッセージで、通常は自然に解消します。
  - codes: ["ReauthenticationRequired"]
    fault: normal
    en: The client's token expired, and MongoDB asks the driver to log in again.
    ja: クライアントのトークンが期限切れになり、MongoDB がドライバーに再認証を求めています。
  - codes: ["start-up-warning"]
    says:
      - Using the XFS filesystem is strongly recommended
      - Access control is not enabled for the database
    fault: normal
    en: This is a routine start-up warning from MongoDB.
    ja: MongoDB の起動時の通常の警告です。
