# The codes are the SQLSTATEs of PostgreSQL's errcodes.txt.
software: PostgreSQL
ports: [5432, 6432]
code-forms: ["sqlstate {}", "sqlstate: {}", "sqlstate={}", "sqlstate[{}]", "sql state [{}]", "sql_state_code={}", "state_code={}", "PostgresException*: {}:"]
rows:
  - codes: ["25006"]
    says:
      - cannot execute * in a read-only transaction
      - ReadOnlySqlTransaction
      - cannot execute * during recovery
      - cannot set transaction read-write mode during recovery
      - session is read-only
      - リードオンリーのトランザクションでは
      - リカバリ中は * を実行できません
    fault: server
    en: The database is read-only, as a standby is after a failover, so it refuses every write.
    ja: データベースが読み取り専用のため、書き込みをすべて拒否しています。フェイルオーバー後のスタンバイなどが該当します。
    next: psql -c "select pg_is_in_recovery(), current_setting('default_transaction_read_only')"
  - codes: ["53300"]
    says:
      - sorry, too many clients already
      - remaining connection slots are reserved
      - too many connections for role
      - too many connections for database
      - errors.TooManyConnections
      - TooManyConnectionsError
      - 現在クライアント数が多すぎます
      - 残りの接続スロットは
      - からの接続が多すぎます
      - への接続が多すぎます
    fault: connections
    en: PostgreSQL has reached the connection limit of the server, the database or the role, so new clients are refused.
    ja: PostgreSQL がサーバー、データベース、ロールのいずれかの接続数上限に達し、新しい接続を拒否しています。
    next: psql -c 'select usename, state, count(*) from pg_stat_activity group by 1, 2 order by 3 desc'
  - codes: ["28P01"]
    says:
      - password authentication failed for user
      - "fe_sendauth: no password supplied"
      - asyncpg.exceptions.InvalidPasswordError
      - failed SASL auth
      - client password must be a string
      - The server requested * authentication, but no password was provided
      - FATAL:*SASL authentication failed
      - password authentication failed
      - のパスワード認証に失敗しました
    fault: credentials
    en: PostgreSQL rejected the login because the password is wrong, missing or expired.
    ja: パスワードが誤っている、未設定、または期限切れのため、PostgreSQL がログインを拒否しました。
    next: psql -c 'select rolname, rolcanlogin, rolvaliduntil from pg_roles'
  - codes: ["28000"]
    says:
      - FATAL:*role "*" does not exist
      - "pq: role \"*\" does not exist"
      - role "*" is not permitted to log in
      - Peer authentication failed for user
      - Ident authentication failed for user
      - PAM authentication failed for user
      - LDAP authentication failed for user
      - certificate authentication failed for user
      - "\"trust\" authentication failed"
      - InvalidAuthorizationSpecification
      - はログインが許可されません
      - FATAL:*ロール"*"は存在しません
    fault: credentials
    en: PostgreSQL rejected the login because the role is missing, may not log in, or failed external authentication.
    ja: ロールが存在しない、ログイン権限がない、または外部認証に失敗したため、PostgreSQL がログインを拒否しました。
    next: psql -c 'select rolname, rolcanlogin from pg_roles'
  - codes: ["pg-hba"]
    says:
      - no pg_hba.conf entry for
      - pg_hba.conf rejects
      - pg_hba.conf にホスト
    fault: configuration
    en: No rule in pg_hba.conf admits this client's address, user, database and use of TLS.
    ja: このクライアントのアドレス、ユーザー、データベース、TLS の有無を許可するルールが pg_hba.conf にありません。
    next: psql -c 'select * from pg_hba_file_rules'
  - codes: ["3D000", "57P04"]
    says:
      - FATAL:*database "*" does not exist
      - "pq: database \"*\" does not exist"
      - "error: database \"*\" does not exist"
      - InvalidCatalogName
      - InvalidCatalogNameError
      - database "*" is not currently accepting connections
      - データベース"*"は存在しません
    fault: configuration
    en: The database that the client names does not exist on this server or is closed to connections.
    ja: クライアントが指定したデータベースがこのサーバーに存在しないか、接続を受け付けない設定です。
    next: psql -l
  - codes: ["42P01", "3F000"]
    says:
      - relation "*" does not exist
      - schema "*" does not exist
      - UndefinedTable
      - UndefinedTableError
      - no schema has been selected to create in
      - missing FROM-clause entry for table
      - リレーション"*"は存在しません
      - スキーマ"*"は存在しません
    fault: caller
    en: A query uses a table or schema that does not exist; a migration may be missing or the search path wrong.
    ja: クエリが存在しないテーブルまたはスキーマを参照しています。マイグレーションの未適用や search_path の誤りが考えられます。
    next: psql -c 'select schemaname, tablename from pg_tables'
  - codes: ["42703"]
    says:
      - column "*" does not exist
      - ERROR:*column *.* does not exist
      - column "*" of relation "*" does not exist
      - UndefinedColumn
      - UndefinedColumnError
      - 列"*"は存在しません
      - リレーション"*"の列"*"は存在しません
    fault: caller
    en: A query uses a column that does not exist, so the code and the schema are at different versions.
    ja: クエリが存在しない列を参照しています。コードとスキーマのバージョンが一致していません。
    next: psql -c '\d TABLE'
  - codes: ["42883", "42704", "42P02"]
    says:
      - function *(*) does not exist
      - "operator does not exist:"
      - type "*" does not exist
      - errors.UndefinedFunction
      - PG::UndefinedFunction
      - PG::UndefinedObject
      - errors.UndefinedObject
      - 演算子が存在しません
      - 関数*(*)は存在しません
    fault: caller
    en: A query uses a function, operator or type that does not exist; an extension or a cast may be missing.
    ja: クエリが存在しない関数、演算子、型を参照しています。拡張機能やキャストの不足が考えられます。
    next: psql -c '\dx'
  - codes: ["42501", "0L000", "0LP01", "0P000"]
    says:
      - permission denied for table
      - permission denied for relation
      - permission denied for schema
      - permission denied for sequence
      - permission denied for database
      - permission denied for function
      - permission denied for view
      - permission denied to create extension
      - must be owner of table
      - violates row-level security policy
      - InsufficientPrivilege
      - InsufficientPrivilegeError
      - テーブル * へのアクセスが拒否されました
      - スキーマ * へのアクセスが拒否されました
      - シーケンス * へのアクセスが拒否されました
    fault: caller
    en: The database role lacks a privilege that the statement needs.
    ja: データベースのロールに、この SQL の実行に必要な権限がありません。
    next: psql -c '\dp TABLE'
  - codes: ["42601", "42000", "42602", "42622", "42939", "42803", "42P20", "42P19", "42702", "42725", "42P08", "42P09", "42P10", "42712", "03000"]
    says:
      - syntax error at or near
      - syntax error at end of input
      - PG::SyntaxError
      - PostgresSyntaxError
      - must appear in the GROUP BY clause
      - column reference "*" is ambiguous
      - no unique or exclusion constraint matching the ON CONFLICT
      - またはその近辺で構文エラー
    fault: caller
    en: The application sends SQL that PostgreSQL cannot parse or resolve.
    ja: アプリケーションが、PostgreSQL で解釈できない SQL を送信しています。
    next: psql -c 'select query from pg_stat_activity'
  - codes: ["42804", "42846", "42P18", "42P21", "42P22", "42809", "428C9"]
    says:
      - is of type * but expression is of type
      - could not determine data type of parameter
      - cannot cast type * to
      - DatatypeMismatch
      - cached plan must not change result type
      - cannot insert a non-DEFAULT value into column
    fault: caller
    en: The types in a statement do not fit the schema, as happens when a migration changes a column.
    ja: SQL の型がスキーマと一致していません。マイグレーションで列を変更した場合などに発生します。
    next: psql -c '\d TABLE'
  - codes: ["42P07", "42701", "42P03", "42P04", "42723", "42P06", "42710"]
    says:
      - relation "*" already exists
      - column "*" of relation "*" already exists
      - errors.DuplicateTable
      - PG::DuplicateTable
      - PG::DuplicateColumn
      - リレーション"*"はすでに存在します
    fault: caller
    en: A statement creates an object that already exists, as when a migration runs twice.
    ja: 既存のオブジェクトを作成しようとしています。マイグレーションの二重実行などが考えられます。
    next: psql -c '\d TABLE'
  - codes: ["2BP01", "2B000", "42830", "42611", "42P11", "42P12", "42P13", "42P14", "42P15", "42P16", "42P17", "55P04"]
    says:
      - because other objects depend on it
      - DependentObjectsStillExist
      - no unique constraint matching given keys
      - unsafe use of new value
      - multiple primary keys for table
    fault: caller
    en: A schema change was refused because its definition is invalid or other objects depend on the target.
    ja: 定義が不正か、対象に依存するオブジェクトがあるため、スキーマ変更が拒否されました。
    next: psql -c '\d TABLE'
  - codes: ["26000", "42P05"]
    says:
      - prepared statement "*" does not exist
      - prepared statement "*" already exists
      - unnamed prepared statement does not exist
      - DuplicatePreparedStatementError
      - 準備された文"*"は
    fault: configuration
    en: Client and server disagree about prepared statements, which is typical behind a pooler in transaction mode.
    ja: クライアントとサーバーでプリペアドステートメントの状態が食い違っています。トランザクションモードのプーラー経由でよく発生します。
    next: psql -p 6432 -d pgbouncer -c 'SHOW CONFIG'
  - codes: ["25000", "25001", "25002", "25003", "25004", "25005", "25007", "25008", "25P01", "2D000", "0B000", "3B000", "3B001", "24000", "34000"]
    says:
      - cannot run inside a transaction block
      - can only be used in transaction blocks
      - ActiveSqlTransaction
      - savepoint "*" does not exist
      - cursor "*" does not exist
    fault: caller
    en: The client uses a transaction, savepoint or cursor in a state that does not allow the statement.
    ja: クライアントが、トランザクション、セーブポイント、カーソルの現在の状態では実行できない SQL を送信しています。
    next: psql -c 'select pid, state, wait_event, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["25P02"]
    says:
      - current transaction is aborted
      - InFailedSqlTransaction
      - 現在のトランザクションがアボートしました
    fault: caller
    symptom: true
    en: An earlier statement of this transaction failed and the client has not rolled back; look for the first error.
    ja: 同じトランザクション内の先行する SQL が失敗し、ロールバックされていません。最初のエラーを確認してください。
    next: psql -c 'select pid, state, wait_event, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["0A000"]
    says:
      - errors.FeatureNotSupported
      - PG::FeatureNotSupported
      - extension "*" is not available
      - could not open extension control file
    fault: caller
    en: The statement needs a feature or an extension that this server does not have.
    ja: この SQL には、サーバーが対応していない機能または拡張機能が必要です。
    next: psql -c 'select version()'
  - codes: ["P0000", "P0002", "P0003", "P0004", "09000", "0F000", "0F001", "0Z000", "0Z002", "20000", "21000", "27000", "2F000", "2F002", "2F003", "2F004", "2F005", "38000", "38001", "38002", "38003", "38004", "39000", "39001", "39004", "39P01", "39P02", "39P03"]
    says:
      - more than one row returned by a subquery
      - query returned more than one row
      - control reached end of function without RETURN
      - command cannot affect row a second time
    fault: caller
    en: A function, trigger or subquery failed inside the database, often because it found an unexpected number of rows.
    ja: データベース内の関数、トリガー、サブクエリが失敗しました。行数が想定と異なる場合によく発生します。
    next: psql -c '\sf FUNCTION'
  - codes: ["P0001"]
    says:
      - PG::RaiseException
      - errors.RaiseException
    fault: input
    en: A database function refused one request.
    ja: データベースの関数がリクエストを 1 件拒否しました。
  - codes: ["23505"]
    says:
      - duplicate key value violates unique constraint
      - UniqueViolation
      - 重複したキー値は一意性制約
    fault: input
    en: One write was refused because its key already exists.
    ja: キーが重複しているため、書き込みが 1 件拒否されました。
  - codes: ["23503", "23001"]
    says:
      - violates foreign key constraint
      - ForeignKeyViolation
      - は外部キー制約"*"に違反
    fault: input
    en: One write was refused by a foreign key.
    ja: 外部キー制約により、書き込みが 1 件拒否されました。
  - codes: ["23502", "23514", "23P01", "23000", "44000", "40002"]
    says:
      - violates not-null constraint
      - violates check constraint
      - violates exclusion constraint
      - violates check option for view
      - NotNullViolation
      - 非NULL制約に違反しています
      - 検査制約"*"に違反しています
    fault: input
    en: One write was refused by a constraint.
    ja: 制約違反により、書き込みが 1 件拒否されました。
  - codes: ["no-partition"]
    says:
      - no partition of relation "*" found for row
    fault: server
    en: The table has no partition for new rows; the job that creates partitions may have stopped.
    ja: 新しい行を格納するパーティションがありません。パーティションを作成するジョブの停止が考えられます。
    next: psql -c '\d+ TABLE'
  - codes: ["22P02", "22000", "2202E", "22021", "22008", "22012", "22005", "2200B", "22022", "22015", "2201E", "22014", "22016", "2201F", "2201G", "22018", "22007", "22019", "2200D", "22025", "22P06", "22010", "22023", "22013", "2201B", "2201W", "2201X", "2202H", "2202G", "22009", "2200C", "2200G", "22004", "22002", "22026", "22001", "22011", "22027", "22024", "2200F", "22P01", "22P03", "22P04", "22P05", "2200L", "2200M", "2200N", "2200S", "2200T", "22030", "22031", "22032", "22033", "22034", "22035", "22036", "22037", "22038", "22039", "2203A", "2203B", "2203C", "2203D", "2203E", "2203F", "2203G"]
    says:
      - invalid input syntax for
      - value too long for type
      - invalid input value for enum
      - invalid byte sequence for encoding
      - date/time field value out of range
      - numeric field overflow
      - StringDataRightTruncation
      - errors.DivisionByZero
      - PG::DivisionByZero
      - "ERROR:  division by zero"
      - 型の入力構文が不正です
      - 値は型*としては長すぎます
    fault: input
    en: One value did not fit its type or operation.
    ja: 型や演算に合わない値が 1 件拒否されました。
  - codes: ["22003"]
    says:
      - ERROR:*integer out of range
      - NumericValueOutOfRange
      - is out of range for type integer
      - integerの範囲外です
    fault: input
    en: A number did not fit its column; if every insert fails, the ID column may be exhausted.
    ja: 数値が列の範囲を超えました。すべての INSERT が失敗する場合は ID の枯渇が考えられます。
  - codes: ["2200H"]
    says:
      - reached maximum value of sequence
      - reached minimum value of sequence
      - SequenceGeneratorLimitExceeded
      - シーケンス"*"の最大値
    fault: server
    en: A sequence has run out of values, so every insert that needs a new ID fails.
    ja: シーケンスが上限に達したため、新しい ID を必要とする INSERT がすべて失敗します。
    next: psql -c 'select sequencename, last_value, max_value from pg_sequences'
  - codes: ["40001", "40000"]
    says:
      - could not serialize access due to
      - errors.SerializationFailure
      - アクセスの直列化ができませんでした
    fault: input
    en: One transaction conflicted with another and can be retried.
    ja: トランザクションが競合しました。再試行できます。
  - codes: ["40P01"]
    says:
      - ERROR:*deadlock detected
      - "pq: deadlock detected"
      - DeadlockDetected
      - TRDeadlockDetected
      - "40P01: deadlock detected"
      - process * detected deadlock while waiting for
      - ERROR:*デッドロックを検出しました
    fault: server
    en: Transactions waited for each other's locks, and PostgreSQL aborted one of them.
    ja: トランザクション同士が互いのロックを待ち、PostgreSQL が一方を中断しました。
    next: psql -c 'select pid, pg_blocking_pids(pid), state, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["55P03"]
    says:
      - canceling statement due to lock timeout
      - could not obtain lock on
      - process * still waiting for * on * after
      - LockNotAvailable
      - ロックのタイムアウトのためステートメント
      - リレーション"*ロックを取得できませんでした
      - プロセス*で待機しています。*ミリ秒後
    fault: server
    en: Statements are waiting for a lock that another transaction holds, such as a migration or a transaction left open.
    ja: マイグレーションや開いたままのトランザクションなどがロックを保持しており、SQL が待たされています。
    next: psql -c 'select pid, pg_blocking_pids(pid), state, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["57014", "57000"]
    says:
      - canceling statement due to statement timeout
      - canceling statement due to user request
      - PG::QueryCanceled
      - errors.QueryCanceled
      - ステートメントのタイムアウトのため
      - ユーザーからの要求により文をキャンセル
    fault: server
    symptom: true
    en: A statement ran too long and was cancelled; locks, load or a bad plan may be the cause.
    ja: SQL の実行が長引き、キャンセルされました。ロック、高負荷、実行計画の悪化が考えられます。
    next: psql -c 'select pid, state, wait_event, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["25P03", "25P04"]
    says:
      - terminating connection due to idle-in-transaction timeout
      - terminating connection due to transaction timeout
      - トランザクション中アイドルタイムアウト
    fault: caller
    en: The client kept a transaction open too long, so PostgreSQL closed its connection.
    ja: クライアントがトランザクションを長時間開いたままにしたため、PostgreSQL が接続を切断しました。
    next: psql -c 'select pid, state, wait_event, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["recovery-conflict"]
    says:
      - due to conflict with recovery
      - リカバリで競合が発生したため
    fault: server
    en: The standby cancelled a query because it stood in the way of replication.
    ja: レプリケーションの適用と競合したため、スタンバイがクエリをキャンセルしました。
    next: psql -c 'select * from pg_stat_database_conflicts'
  - codes: ["57P03"]
    says:
      - the database system is starting up
      - the database system is shutting down
      - the database system is in recovery mode
      - the database system is not yet accepting connections
      - the database system is not accepting connections
      - CannotConnectNowError
      - データベースシステムは起動処理中です
      - データベースシステムはリカバリモードです
      - データベースシステムはシャットダウンしています
      - データベースシステムは*接続を受け付けていません
    fault: server
    en: PostgreSQL is starting, stopping or recovering, and accepts no connections for now.
    ja: PostgreSQL が起動中、停止中、またはリカバリ中のため、現在は接続できません。
    next: pg_isready
  - codes: ["57P02"]
    says:
      - because of crash of another server process
      - process (PID *) was terminated by signal
      - backend (PID *) was terminated by signal
      - all server processes terminated; reinitializing
      - database system was not properly shut down
      - due to unexpected postmaster exit
      - 他のサーバープロセスがクラッシュしたため
      - データベースシステムは正しくシャットダウンされていません
    fault: server
    en: A PostgreSQL process crashed or was killed, often for lack of memory, so the server dropped all connections to recover.
    ja: PostgreSQL のプロセスがクラッシュまたは強制終了され、全接続を切断してリカバリを行いました。メモリ不足がよくある原因です。
    next: kubectl logs POD --previous
  - codes: ["53100"]
    says:
      - could not extend file
      - "could not extend file \"*\": No space left on device"
      - could not write to file "pg_wal
      - "could not write to file \"*\": No space left on device"
      - could not write lock file "postmaster.pid"
      - could not write to file "*pgsql_tmp
      - PG::DiskFull
      - errors.DiskFull
      - ファイル"*"を拡張できませんでした
    fault: volume
    en: PostgreSQL cannot grow its data, WAL or temporary files, usually because the volume is full.
    ja: PostgreSQL がデータ、WAL、一時ファイルを拡張できません。多くの場合、ボリュームの容量不足が原因です。
    next: df -h PGDATA
  - codes: ["shared-memory-segment"]
    says:
      - could not resize shared memory segment
      - "could not resize shared memory segment \"*\" to * bytes: No space left on device"
      - could not map anonymous shared memory
    fault: configuration
    en: The container has too little shared memory for PostgreSQL; /dev/shm is only 64 MB by default.
    ja: コンテナの共有メモリが PostgreSQL に対して不足しています。/dev/shm は既定で 64 MB です。
    next: df -h /dev/shm
  - codes: ["53200", "53000"]
    says:
      - out of shared memory
      - "ERROR:  out of memory"
      - "FATAL:  out of memory"
      - Failed on request of size * in memory context
      - PG::OutOfMemory
      - could not fork new process for connection
      - 共有メモリが足りません
    fault: server
    en: PostgreSQL ran out of memory, processes or room in its lock table.
    ja: PostgreSQL のメモリ、プロセス数、またはロックテーブルの空きが不足しています。
    next: psql -c 'select pid, state, wait_event, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["53400"]
    says:
      - temporary file size exceeds temp_file_limit
      - all replication slots are in use
      - exceeds max_wal_senders
      - out of background worker slots
      - 一時ファイルのサイズがtemp_file_limit
    fault: configuration
    en: A configured limit on temporary files, replication slots or background workers was reached.
    ja: 一時ファイル、レプリケーションスロット、バックグラウンドワーカーのいずれかが設定上限に達しました。
    next: psql -c "select name, setting from pg_settings where source <> 'default'"
  - codes: ["54000", "54001", "54011", "54023"]
    says:
      - stack depth limit exceeded
      - index row size * exceeds
      - tables can have at most * columns
      - extended protocol limited to 65535 parameters
    fault: caller
    en: A statement or row exceeds a fixed limit of PostgreSQL.
    ja: SQL または行が PostgreSQL の固定上限を超えています。
    next: psql -c 'select pid, state, wait_event, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["wraparound"]
    says:
      - to avoid wraparound data loss
      - must be vacuumed within * transactions
      - 周回によるデータ損失を防ぐために
      - トランザクション以内にVACUUM
    fault: server
    en: Transaction IDs are running out because vacuum is behind, and PostgreSQL stops writes when they do.
    ja: VACUUM の遅れでトランザクション ID が枯渇しかけています。枯渇すると書き込みが停止します。
    next: psql -c 'select datname, age(datfrozenxid) from pg_database'
  - codes: ["55000", "55006", "55P02", "72000"]
    says:
      - is being accessed by other users
      - ObjectNotInPrerequisiteState
      - replication slot "*" is active for PID
      - materialized view "*" has not been populated
      - does not have a replica identity and publishes
      - "ERROR:  snapshot too old"
    fault: server
    en: A database object is in use or is not in the state that the statement needs.
    ja: データベースのオブジェクトが使用中か、SQL の実行に必要な状態になっていません。
    next: psql -c 'select pid, state, wait_event, xact_start, query from pg_stat_activity order by xact_start'
  - codes: ["XX001", "XX002"]
    says:
      - invalid page in block
      - page verification failed, calculated checksum
      - could not locate a valid checkpoint record
      - missing chunk number * for toast value
      - contains unexpected zero page at block
      - could not access status of transaction
      - のブロック*に不正なページ
      - 有効なチェックポイントが見つかりませんでした
    fault: server
    en: PostgreSQL found corrupt data, index or WAL files.
    ja: PostgreSQL がデータ、インデックス、または WAL の破損を検出しました。
    next: psql -c 'select datname, checksum_failures from pg_stat_database'
  - codes: ["XX000"]
    says:
      - cache lookup failed for
      - tuple concurrently updated
      - PG::InternalError
    fault: server
    symptom: true
    en: PostgreSQL reported an internal error; the server's log has the details.
    ja: PostgreSQL が内部エラーを報告しました。詳細はサーバーのログにあります。
    next: kubectl logs POD --previous
  - codes: ["58030", "58000", "58P01", "58P02", "58P03"]
    says:
      - could not fsync file
      - could not fdatasync file
      - could not read block * in file
      - could not write block * in file
      - could not open file "base/
      - could not open file "global/
      - data directory "*" has invalid permissions
      - data directory "*" has wrong ownership
      - "initdb: error: directory \"*\" exists but is not empty"
      - "initdb: error: could not change permissions"
      - データディレクトリ"*"の権限設定が不正です
    fault: volume
    en: PostgreSQL cannot use its data directory because of an I/O error, missing or stray files, or wrong permissions.
    ja: I/O エラー、ファイルの欠落や混入、権限の誤りにより、PostgreSQL がデータディレクトリを使用できません。
    next: ls -ld PGDATA
  - codes: ["F0000"]
    says:
      - configuration file "*.conf" contains errors
      - unrecognized configuration parameter
      - could not load*pg_hba.conf
      - Database is uninitialized and superuser password is not specified
      - recovery aborted because of insufficient parameter settings
      - 設定ファイル"*"にはエラーがあります
      - 設定パラメータ"*"は不明です
    fault: configuration
    en: A PostgreSQL setting is unknown, invalid or missing.
    ja: PostgreSQL の設定に、不明な項目、不正な値、または不足があります。
    next: psql -c 'select * from pg_file_settings where error is not null'
  - codes: ["F0001"]
    says:
      - lock file "postmaster.pid" already exists
      - lock file "postmaster.pid" is empty
      - ロックファイル"postmaster.pid"はすでに存在します
    fault: server
    en: PostgreSQL will not start because another server seems to be using its data directory.
    ja: 別のサーバーがデータディレクトリを使用中と判断され、PostgreSQL を起動できません。
    next: kubectl logs POD --previous
  - codes: ["data-version"]
    says:
      - database files are incompatible with server
      - データベースファイルがサーバーと互換性がありません
    fault: configuration
    en: The data directory belongs to another major version of PostgreSQL than the image runs.
    ja: データディレクトリとイメージで、PostgreSQL のメジャーバージョンが異なります。
    next: cat PGDATA/PG_VERSION
  - codes: ["server-certificate"]
    says:
      - could not load server certificate file
      - private key file "*" has group or world access
      - connection requires a valid client certificate
      - サーバー証明書ファイル"*"をロードできませんでした
    fault: certificate
    en: A certificate or key that PostgreSQL needs is missing, invalid or has wrong permissions.
    ja: PostgreSQL に必要な証明書または鍵が存在しないか、内容や権限が不正です。
    next: ls -l KEY_FILE CERTIFICATE_FILE
  - codes: ["ssl-off"]
    says:
      - server does not support SSL, but SSL was required
      - SSL is not enabled on the server
      - The server does not support SSL connections
    fault: configuration
    en: The client requires TLS, but PostgreSQL does not offer it.
    ja: クライアントは TLS を必須としていますが、PostgreSQL で TLS が無効です。
    next: psql -c 'show ssl'
  - codes: ["replication-broken"]
    says:
      - requested WAL segment * has already been removed
      - could not receive data from WAL stream
      - could not start WAL streaming
      - could not connect to the primary server
      - replication slot "*" does not exist
      - exceeds max_slot_wal_keep_size
      - invalidating obsolete replication slot
      - due to replication timeout
      - is not a child of this server's history
      - 要求された WAL セグメント
      - プライマリサーバーへの接続ができませんでした
    fault: server
    en: A standby or subscriber cannot get WAL from the primary, so it is falling behind.
    ja: スタンバイまたはサブスクライバーがプライマリから WAL を取得できず、遅延が拡大しています。
    next: psql -c 'select slot_name, active, wal_status from pg_replication_slots'
  - codes: ["archive-failed"]
    says:
      - archive command failed with exit code
      - archiving write-ahead log file "*" failed too many times
      - アーカイブコマンドがリターンコード
    fault: server
    en: WAL archiving fails, so backups are incomplete and WAL piles up on the volume.
    ja: WAL のアーカイブに失敗しています。バックアップが不完全になり、WAL がボリュームに蓄積します。
    next: psql -c 'select * from pg_stat_archiver'
  - codes: ["HV000", "HV005", "HV002", "HV010", "HV021", "HV024", "HV007", "HV008", "HV004", "HV006", "HV091", "HV00B", "HV00C", "HV00D", "HV090", "HV00A", "HV009", "HV014", "HV001", "HV00P", "HV00J", "HV00K", "HV00Q", "HV00R", "HV00L", "HV00M", "HV00N"]
    says:
      - could not connect to server "
      - user mapping not found for
    fault: server
    en: A query on a foreign table failed at the remote server or in its wrapper.
    ja: 外部テーブルへのクエリが、接続先サーバーまたは外部データラッパーで失敗しました。
    next: psql -c '\des+'
  - codes: ["08001", "08004"]
    says:
      - Check that the hostname and port are correct and that the postmaster
      - Is the server running on that host and accepting TCP/IP connections
      - Is the server running locally and accepting connections
      - Could not find a server with specified targetServerType
    fault: network
    en: The client cannot open a connection to a suitable PostgreSQL server.
    ja: クライアントが、条件に合う PostgreSQL サーバーに接続できません。
    next: pg_isready -h HOST
  - codes: ["08006", "08000", "08003", "08007", "40003"]
    says:
      - server closed the connection unexpectedly
      - An I/O error occurred while sending to the backend
      - Connection terminated unexpectedly
      - "SSL SYSCALL error: EOF detected"
      - PG::UnableToSend
      - server conn crashed?
    fault: network
    symptom: true
    en: The connection to PostgreSQL broke, as it does after a restart, a failover or a network fault.
    ja: PostgreSQL との接続が切れました。再起動、フェイルオーバー、ネットワーク障害などで発生します。
    next: pg_isready -h HOST
  - codes: ["08P01"]
    says:
      - bind message supplies * parameters
      - protocol synchronization was lost
      - invalid frontend message type
    fault: caller
    symptom: true
    en: The client broke the PostgreSQL protocol, or a pooler reported an error of its own under this code.
    ja: クライアントが PostgreSQL のプロトコルに違反したか、プーラーが独自のエラーをこのコードで返しました。
    next: psql -p 6432 -d pgbouncer -c 'SHOW POOLS'
  - codes: ["pgbouncer-clients"]
    says:
      - no more connections allowed (max_client_conn)
      - client connections exceeded (max_db_client_connections)
      - client connections exceeded (max_user_client_connections)
    fault: connections
    en: PgBouncer has reached its limit of client connections.
    ja: PgBouncer のクライアント接続数が上限に達しています。
    next: psql -p 6432 -d pgbouncer -c 'SHOW POOLS'
  - codes: ["pgbouncer-wait"]
    says:
      - "ProtocolViolation: query_wait_timeout"
      - "ERROR: query_wait_timeout"
      - "ERROR:  query_wait_timeout"
      - "FATAL: query_wait_timeout"
      - "FATAL:  query_wait_timeout"
      - "pq: query_wait_timeout"
      - "closing because: query_wait_timeout"
      - "08P01: query_wait_timeout"
      - query_wait_timeout (SQLSTATE 08P01)
    fault: connections
    en: Clients gave up waiting for a free server connection in PgBouncer's pool.
    ja: PgBouncer のプールに空きがなく、サーバー接続の待機がタイムアウトしました。
    next: psql -p 6432 -d pgbouncer -c 'SHOW POOLS'
  - codes: ["pgbouncer-server"]
    says:
      - pgbouncer cannot connect to server
      - server login has been failing
      - "closing because: connect failed"
      - client_login_timeout (server down)
    fault: network
    en: PgBouncer cannot connect or log in to the PostgreSQL server behind it.
    ja: PgBouncer が背後の PostgreSQL に接続またはログインできません。
    next: psql -p 6432 -d pgbouncer -c 'SHOW SERVERS'
  - codes: ["pgbouncer-settings"]
    says:
      - "FATAL:*no such database:"
      - "pooler error: no such database"
      - "closing because: no such database"
      - unsupported startup parameter
      - "cannot do SCRAM authentication: wrong password type"
    fault: configuration
    en: PgBouncer's configuration does not cover the database, start-up parameter or password type in use.
    ja: 使用中のデータベース、起動パラメータ、またはパスワード形式に PgBouncer の設定が対応していません。
    next: psql -p 6432 -d pgbouncer -c 'SHOW DATABASES'
  - codes: ["57P01", "57P05"]
    says:
      - terminating connection due to administrator command
      - terminating connection due to idle-session timeout
      - 管理者コマンドにより接続を終了しています
      - アイドルセッションタイムアウトにより
    fault: normal
    en: A connection was closed by an administrator, a shutdown or an idle limit.
    ja: 管理者の操作、シャットダウン、アイドル上限のいずれかで接続が閉じられました。
  - codes: ["client-left"]
    says:
      - could not receive data from client
      - could not send data to client
      - unexpected EOF on client connection
      - connection to client lost
      - incomplete startup packet
      - invalid length of startup packet
      - "closing because: client unexpected eof"
      - クライアントからデータを受信できませんでした
      - クライアント接続で想定外のEOF
    fault: normal
    en: A client or a probe went away without closing its connection.
    ja: クライアントまたはプローブが、終了処理をせずに切断しました。
  - codes: ["routine-notice"]
    says:
      - canceling autovacuum task
      - checkpoints are occurring too frequently
      - relation "*" already exists, skipping
      - column "*" of relation "*" already exists, skipping
      - relation "*" does not exist, skipping
      - column "*" of relation "*" does not exist, skipping
      - schema "*" does not exist, skipping
      - type "*" does not exist, skipping
      - function *(*) does not exist, skipping
      - 自動VACUUM処理をキャンセル
      - リレーション"*"*存在しません、スキップします
      - リレーション"*"はすでに存在します、スキップします
      - スキーマ"*"は存在しません、スキップします
      - データベース"*"は存在しません、スキップします
    fault: normal
    en: This is a routine notice from PostgreSQL.
    ja: PostgreSQL の通常の通知です。
