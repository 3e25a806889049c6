# The codes are the prefixes of the error replies of Redis and Valkey.
software: Redis
ports: [6379, 26379]
rows:
  - codes: ["OOM"]
    says:
      - command not allowed when used memory
      - OOM command not allowed
      - redis.exceptions.OutOfMemoryError
    fault: server
    en: Redis has reached maxmemory and cannot evict keys, so it refuses writes.
    ja: Redis が maxmemory に達し、キーを削除して空きを作れないため、書き込みを拒否しています。
    next: redis-cli info memory
  - codes: ["READONLY"]
    says:
      - You can't write against a read only
      - RedisReadOnlyException
      - Redis::ReadOnlyError
    fault: server
    en: The client writes to a Redis replica, as happens when it keeps its old connection after a failover.
    ja: クライアントが Redis のレプリカに書き込んでいます。フェイルオーバー後も古い接続を使い続けた場合などに発生します。
    next: redis-cli role
  - codes: ["MISCONF"]
    says:
      - is configured to save RDB snapshots, but
      - Errors writing to the AOF file
      - Error writing to the AOF file
      - Background saving error
      - Failed opening the*RDB file
      - Write error saving DB on disk
      - Write error while saving DB to the disk
      - Can't open the append-only file
      - Can't open or create append-only dir
    fault: volume
    en: Redis cannot save to its volume, and by default refuses writes until it can.
    ja: Redis がボリュームに保存できません。既定の設定では、保存できるまで書き込みを拒否します。
    next: redis-cli info persistence
  - codes: ["fork-failed"]
    says:
      - "Can't save in background: fork"
      - "Can't rewrite append only file in background: fork"
      - Background saving terminated by signal
    fault: server
    en: Redis cannot run its background save, usually for lack of memory.
    ja: Redis がバックグラウンド保存を実行できません。多くの場合、メモリ不足が原因です。
    next: redis-cli info memory
  - codes: ["slow-fsync"]
    says:
      - Asynchronous AOF fsync is taking too long
    fault: volume
    en: The volume is too slow for the append-only file, which stalls Redis.
    ja: AOF の書き込みに対してボリュームが遅く、Redis の応答が遅延しています。
    next: redis-cli info persistence
  - codes: ["corrupt-file"]
    says:
      - Bad file format reading the append only file
      - Wrong signature trying to load DB
      - Short read or OOM loading DB
      - Wrong RDB checksum
      - Fatal error loading the DB
      - Unexpected end of file reading the append only file
      - corrupted cluster config file
    fault: server
    en: Redis will not start because it cannot read its saved files.
    ja: 保存済みのファイルを読み込めないため、Redis を起動できません。
    next: kubectl logs POD --previous
  - codes: ["rdb-version"]
    says:
      - Can't handle RDB format version
    fault: configuration
    en: The snapshot was written by a newer or different Redis than this one.
    ja: スナップショットが、より新しいか別系統の Redis で作成されています。
    next: redis-server --version
  - codes: ["LOADING"]
    says:
      - is loading the dataset in memory
      - BusyLoadingError
      - RedisLoadingException
    fault: server
    en: Redis is loading its data after a start or a resync, and answers no commands until it is done.
    ja: Redis が起動後または再同期後のデータを読み込み中で、完了までコマンドに応答できません。
    next: redis-cli info persistence
  - codes: ["BUSY", "UNKILLABLE"]
    says:
      - is busy running a script
      - BUSY * is busy running a
      - Slow script detected
      - Lua slow script detected
      - RedisBusyException
      - JedisBusyException
      - Sorry the script already executed write commands
    fault: server
    en: A long-running script blocks Redis for all other clients.
    ja: 実行時間の長いスクリプトが、他のすべてのクライアントの処理を止めています。
    next: kubectl logs POD --previous
  - codes: ["max-clients"]
    says:
      - max number of clients reached
      - max number of clients + cluster connections reached
    fault: connections
    en: Redis has reached maxclients, so new clients are refused.
    ja: Redis が maxclients に達し、新しい接続を拒否しています。
    next: redis-cli info clients
  - codes: ["NOAUTH"]
    says:
      - NOAUTH Authentication required
      - NOAUTH HELLO must be called
      - HELLO must be called with the client already authenticated
      - "redis.exceptions.AuthenticationError: Authentication required"
    fault: credentials
    en: Redis requires a password, and the client sent none.
    ja: Redis はパスワードを要求していますが、クライアントが送信していません。
    next: redis-cli acl whoami
  - codes: ["WRONGPASS"]
    says:
      - invalid username-password pair
      - ERR invalid password
    fault: credentials
    en: Redis rejected the user name or password, or the user is disabled.
    ja: ユーザー名またはパスワードが誤っているか、ユーザーが無効なため、Redis が認証を拒否しました。
    next: redis-cli acl log
  - codes: ["no-password-set"]
    says:
      - called without any password configured for the default user
      - Client sent AUTH, but no password is set
    fault: configuration
    en: The client sends a password, but this Redis has none configured.
    ja: クライアントはパスワードを送信していますが、この Redis にはパスワードが設定されていません。
    next: redis-cli acl users
  - codes: ["NOPERM"]
    says:
      - NOPERM * no permissions
      - has no permissions to run the '
      - has no permissions to access
      - No permissions to access a key
      - No permissions to access a channel
    fault: caller
    en: The Redis user's ACL does not allow this command, key or channel.
    ja: Redis ユーザーの ACL で、このコマンド、キー、チャネルが許可されていません。
    next: redis-cli acl log
  - codes: ["DENIED"]
    says:
      - is running in protected mode because
    fault: configuration
    en: Redis is in protected mode without a password, so it refuses clients from other hosts.
    ja: Redis がパスワードなしの保護モードで動作しており、他のホストからの接続を拒否しています。
    next: redis-cli config get protected-mode
  - codes: ["WRONGTYPE"]
    says:
      - Operation against a key holding the wrong kind of value
      - Key is not a valid HyperLogLog string value
    fault: caller
    en: The code uses a key as another data type than Redis holds under it.
    ja: コードが、Redis に保存されているものとは異なるデータ型としてキーを操作しています。
    next: redis-cli type KEY
  - codes: ["unknown-command"]
    says:
      - ERR unknown command
      - unknown command *, with args beginning with
      - ERR unknown subcommand
      - wrong number of arguments for '*' command
      - ERR syntax error
      - invalid expire time in
    fault: caller
    en: The client sends a command that is malformed, disabled or unknown to this Redis version.
    ja: クライアントが、形式が不正、無効化済み、またはこのバージョンの Redis にないコマンドを送信しています。
    next: redis-cli info server
  - codes: ["NOPROTO"]
    says:
      - NOPROTO unsupported protocol version
      - NOPROTO sorry
    fault: configuration
    en: The client asks for a protocol version that this Redis does not speak.
    ja: クライアントが、この Redis では使えないプロトコルバージョンを要求しています。
    next: redis-cli info server
  - codes: ["protocol-error"]
    says:
      - "Protocol error: invalid bulk length"
      - "Protocol error: invalid multibulk length"
      - "Protocol error: too big inline request"
      - Closing client that reached max query buffer length
      - string exceeds maximum allowed size (proto-max-bulk-len)
    fault: caller
    en: A client sends Redis a request that is too large or is not in its protocol.
    ja: クライアントが、大きすぎるかプロトコルに合わないリクエストを Redis に送信しています。
    next: redis-cli client list
  - codes: ["script-error"]
    says:
      - Error compiling script
      - Error running script (call to
      - "on @user_script:"
      - Script attempted to access
    fault: caller
    en: A Lua script failed inside Redis.
    ja: Redis 内で Lua スクリプトが失敗しました。
    next: redis-cli info errorstats
  - codes: ["NOSCRIPT"]
    says:
      - No matching script. Please use EVAL
      - NOSCRIPT No matching script
      - NoScriptError
    fault: normal
    en: A script was not cached, and clients normally send it again.
    ja: スクリプトがキャッシュにありません。通常はクライアントが再送します。
  - codes: ["EXECABORT"]
    says:
      - Transaction discarded because of previous errors
    fault: caller
    symptom: true
    en: Redis discarded a transaction because one of its commands was refused.
    ja: 含まれるコマンドが拒否されたため、Redis がトランザクションを破棄しました。
    next: redis-cli info errorstats
  - codes: ["NOGROUP"]
    says:
      - NOGROUP No such
      - NOGROUP the consumer group
    fault: caller
    en: The stream or its consumer group does not exist, as after a restart without persistence.
    ja: ストリームまたはコンシューマーグループが存在しません。永続化なしで再起動した場合などに発生します。
    next: redis-cli xinfo groups KEY
  - codes: ["BUSYGROUP", "NOTBUSY", "INPROG", "UNBLOCKED"]
    says:
      - Consumer Group name already exists
      - No scripts in execution right now
      - Background save already in progress
      - INPROG Failover already in progress
      - UNBLOCKED client unblocked
      - UNBLOCKED force unblock
    fault: normal
    en: Redis reports that an operation was not needed or was ended on purpose.
    ja: 操作が不要だったか、意図的に終了されたことを示す Redis の応答です。
  - codes: ["bad-value", "BUSYKEY", "INVALIDOBJ"]
    says:
      - value is not an integer or out of range
      - ERR value is not a valid float
      - increment or decrement would overflow
      - Target key name already exists
      - Corrupted HLL object detected
      - Watched variable changed
      - "redis: transaction failed"
    fault: input
    en: Redis refused one command because of its data.
    ja: データが原因で、Redis がコマンドを 1 件拒否しました。
  - codes: ["db-index"]
    says:
      - DB index is out of range
      - SELECT is not allowed in cluster mode
    fault: configuration
    en: The client selects a database number that this Redis does not have.
    ja: クライアントが、この Redis に存在しないデータベース番号を指定しています。
    next: redis-cli config get databases
  - codes: ["cluster-disabled"]
    says:
      - This instance has cluster support disabled
      - Cluster mode is not enabled on this node
    fault: configuration
    en: The client expects Redis Cluster, but the server runs standalone.
    ja: クライアントは Redis Cluster を想定していますが、サーバーはスタンドアロンです。
    next: redis-cli info cluster
  - codes: ["MOVED", "ASK", "REDIRECT"]
    says:
      - "ReplyError: MOVED"
      - "ResponseError: MOVED"
      - "CommandError: MOVED"
      - "RedisCommandExecutionException: MOVED"
      - JedisMovedDataException
      - JedisAskDataException
      - redis.exceptions.MovedError
      - (error) MOVED
      - Too many Cluster redirections
      - "ReplyError: ASK"
      - (error) REDIRECT
    fault: configuration
    en: The client does not follow Redis redirections; it may not be in cluster mode, or its slot map is out of date.
    ja: クライアントが Redis のリダイレクトに追従していません。クラスターモードでないか、スロット情報が古い可能性があります。
    next: redis-cli cluster nodes
  - codes: ["CLUSTERDOWN"]
    says:
      - CLUSTERDOWN The cluster is down
      - ClusterDownError
      - Hash slot not served
      - "Cluster state changed: fail"
      - Marking node * as failing (quorum reached)
    fault: server
    en: Redis Cluster has lost a node or has slots that no primary serves.
    ja: Redis Cluster でノードが停止しているか、担当するプライマリのないスロットがあります。
    next: redis-cli cluster info
  - codes: ["CROSSSLOT"]
    says:
      - Keys in request don't hash to the same slot
      - ClusterCrossSlotError
    fault: caller
    en: One command uses keys from several slots, which Redis Cluster does not allow.
    ja: 1 つのコマンドで複数スロットのキーを操作しています。Redis Cluster では実行できません。
    next: redis-cli cluster keyslot KEY
  - codes: ["TRYAGAIN", "IOERR"]
    says:
      - Multiple keys request during rehashing of slot
      - IOERR error or timeout
    fault: server
    en: A slot is being moved between Redis nodes, and the move has not finished.
    ja: Redis ノード間でのスロットの移動が完了していません。
    next: redis-cli cluster nodes
  - codes: ["MASTERDOWN", "NOMASTERLINK"]
    says:
      - Link with MASTER is down
      - Can't SYNC while not connected with my master
      - MasterDownError
    fault: server
    en: The Redis replica has lost its primary and refuses to serve old data.
    ja: Redis のレプリカがプライマリとの接続を失い、古いデータの提供を拒否しています。
    next: redis-cli info replication
  - codes: ["NOREPLICAS"]
    says:
      - Not enough good replicas to write
      - Not enough good slaves to write
    fault: server
    en: Redis refuses writes because fewer replicas are in sync than min-replicas-to-write demands.
    ja: 同期中のレプリカが min-replicas-to-write より少ないため、Redis が書き込みを拒否しています。
    next: redis-cli info replication
  - codes: ["replication-link"]
    says:
      - Error condition on socket for SYNC
      - "MASTER timeout: no data nor PING received"
      - "PRIMARY timeout: no data nor PING received"
      - Timeout connecting to the MASTER
      - Timeout receiving bulk data from MASTER
      - Disconnecting timedout replica
      - I/O error trying to sync with MASTER
    fault: network
    en: A Redis replica cannot keep its connection to the primary.
    ja: Redis のレプリカがプライマリとの接続を維持できません。
    next: redis-cli info replication
  - codes: ["replication-auth"]
    says:
      - Unable to AUTH to MASTER
      - Unable to AUTH to PRIMARY
      - "Unexpected reply to PSYNC from master: -NOAUTH Authentication required"
      - "MASTER aborted replication with an error: NOAUTH Authentication required"
    fault: credentials
    en: The replica's password for its primary is wrong or missing.
    ja: レプリカに設定されたプライマリのパスワードが誤っているか、未設定です。
    next: redis-cli info replication
  - codes: ["output-buffer"]
    says:
      - for overcoming of output buffer limits
    fault: server
    en: Redis disconnected a client or replica that read its replies too slowly or asked for too much.
    ja: 応答の読み取りが遅いか応答が大きすぎるため、Redis がクライアントまたはレプリカを切断しました。
    next: redis-cli client list
  - codes: ["NOGOODSLAVE", "NOQUORUM"]
    says:
      - No suitable replica to promote
      - NOQUORUM * usable Sentinels
      - -failover-abort-
      - +odown master
      - MasterNotFoundError
      - All sentinels are unreachable
      - all sentinels specified in configuration are unreachable
      - All sentinels down
    fault: server
    en: Sentinel sees no healthy Redis primary or cannot complete a failover.
    ja: Sentinel が正常なプライマリを見つけられないか、フェイルオーバーを完了できません。
    next: redis-cli -p 26379 sentinel masters
  - codes: ["sentinel-name"]
    says:
      - No such master with that name
    fault: configuration
    en: Sentinel does not monitor a primary under the name that the client uses.
    ja: クライアントが指定した名前のプライマリを、Sentinel が監視していません。
    next: redis-cli -p 26379 sentinel masters
  - codes: ["bad-config"]
    says:
      - FATAL CONFIG FILE ERROR
      - Bad directive or wrong number of arguments
      - Fatal error, can't open config file
    fault: configuration
    en: Redis will not start because its configuration is invalid or unreadable.
    ja: 設定が不正か読み取れないため、Redis を起動できません。
    next: kubectl logs POD --previous
  - codes: ["crash"]
    says:
      - REDIS BUG REPORT START
      - VALKEY BUG REPORT START
      - Redis * crashed by signal
      - Valkey * crashed by signal
    fault: server
    en: Redis crashed.
    ja: Redis がクラッシュしました。
    next: kubectl logs POD --previous
  - codes: ["unreachable"]
    says:
      - Could not connect to Redis at
      - Could not connect to Valkey at
      - Unable to connect to Redis
      - Error connecting to Redis on
      - Redis::CannotConnectError
      - It was not possible to connect to the redis server
      - Failed to refresh slots cache
    fault: network
    en: The client cannot open a connection to Redis.
    ja: クライアントが Redis に接続できません。
    next: redis-cli -h HOST ping
  - codes: ["connection-lost"]
    says:
      - redis.exceptions.ConnectionError
      - redis.exceptions.TimeoutError
      - RedisCommandTimeoutException
      - RedisTimeoutException
      - JedisConnectionException
      - MaxRetriesPerRequestError
      - Redis::TimeoutError
    fault: network
    symptom: true
    en: The connection to Redis broke, or a command got no answer in time.
    ja: Redis との接続が切れたか、コマンドが時間内に応答しませんでした。
    next: redis-cli slowlog get 10
  - codes: ["start-up-warning"]
    says:
      - Memory overcommit must be enabled
      - overcommit_memory is set to 0
      - The TCP backlog setting of
      - you have Transparent Huge Pages
      - no config file specified, using the default config
      - Partial resynchronization not possible
    fault: normal
    en: This is a routine start-up message from Redis.
    ja: Redis の起動時の通常のメッセージです。
