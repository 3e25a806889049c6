# Messages of connection pools, thread pools and circuit breakers, as each library words them. They have no common codes.
software: connection and thread pools
rows:
  - codes: ["hikari-timeout"]
    says:
      - "Connection is not available, request timed out after"
    fault: program
    symptom: true
    en: "HikariCP had no connection to give in time: queries are slow, connections leak or the database is unreachable."
    ja: HikariCP から接続を取得できません。クエリの遅延、接続リーク、またはデータベースへの接続不可が考えられます。
    next: kubectl logs POD --tail=200
  - codes: ["hikari-leak"]
    says:
      - "Connection leak detection triggered"
      - "Apparent connection leak detected"
    fault: program
    en: Code holds a connection for longer than HikariCP's leak threshold.
    ja: HikariCP のリーク検出のしきい値を超えて、接続が保持されています。
    next: kubectl logs POD --tail=200
  - codes: ["hikari-stale"]
    says:
      - "Failed to validate connection * Possibly consider using a shorter maxLifetime"
      - "marked as broken because of SQLSTATE"
    fault: network
    symptom: true
    en: Connections in the pool were closed by the database or the network.
    ja: プール内の接続が、データベースまたはネットワーク側で切断されました。
    next: kubectl get endpointslices
  - codes: ["hikari-start"]
    says:
      - "PoolInitializationException"
      - "Exception during pool initialization"
    fault: network
    symptom: true
    en: HikariCP could not open its first connection to the database.
    ja: HikariCP がデータベースへの最初の接続を開けませんでした。
    next: kubectl get endpointslices
  - codes: ["hikari-starvation"]
    says:
      - "Thread starvation or clock leap detected"
    fault: program
    symptom: true
    en: The JVM stood still for a long time, as under CPU throttling or long garbage collections.
    ja: JVM が長時間停止しました。CPU スロットリングや長い GC が考えられます。
    next: kubectl top pods
  - codes: ["jdbc-no-connection"]
    says:
      - "CannotGetJdbcConnectionException"
      - "Unable to acquire JDBC Connection"
      - "Pool empty. Unable to fetch a connection"
      - "Timeout waiting for idle object"
      - "R2dbcTimeoutException: Connection acquisition timed out"
    fault: program
    symptom: true
    en: The program could not get a connection from its pool.
    ja: プログラムがプールから接続を取得できませんでした。
    next: kubectl logs POD --tail=200
  - codes: ["sqlalchemy-timeout"]
    says:
      - "QueuePool limit of size * overflow * reached"
    fault: program
    symptom: true
    en: All connections of SQLAlchemy's pool are in use, because queries are slow or sessions are not closed.
    ja: SQLAlchemy のプールの接続がすべて使用中です。クエリの遅延かセッションの閉じ忘れが考えられます。
    next: kubectl logs POD --tail=200
  - codes: ["sqlalchemy-leak"]
    says:
      - "garbage collector is trying to clean up non-checked-in connection"
    fault: program
    en: Code drops SQLAlchemy connections without returning them to the pool.
    ja: SQLAlchemy の接続がプールに返却されないまま破棄されています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["sqlalchemy-rollback"]
    says:
      - "PendingRollbackError"
      - "Can't reconnect until invalid transaction is rolled back"
    fault: program
    symptom: true
    en: A SQLAlchemy session is used again after an error without a rollback.
    ja: エラーのあと、SQLAlchemy のセッションがロールバックされずに再利用されています。
    next: kubectl logs POD --tail=200
  - codes: ["psycopg-timeout"]
    says:
      - "couldn't get a connection after * sec"
      - "psycopg_pool.TooManyRequests"
      - "PoolError: connection pool exhausted"
    fault: program
    symptom: true
    en: The psycopg pool, which Django also uses, has no free connection.
    ja: psycopg のプール (Django も使用) に空き接続がありません。
    next: kubectl logs POD --tail=200
  - codes: ["node-postgres-timeout"]
    says:
      - "timeout exceeded when trying to connect"
      - "Connection terminated due to connection timeout"
    fault: program
    symptom: true
    en: The node-postgres pool could not provide a connection in time.
    ja: node-postgres のプールから、時間内に接続を取得できませんでした。
    next: kubectl logs POD --tail=200
  - codes: ["knex-timeout"]
    says:
      - "Knex: Timeout acquiring a connection"
      - "KnexTimeoutError"
    fault: program
    symptom: true
    en: Knex timed out, usually because its pool is full of slow or unfinished transactions.
    ja: Knex がタイムアウトしました。多くの場合、遅いか未完了のトランザクションがプールを占有しています。
    next: kubectl logs POD --tail=200
  - codes: ["sequelize-timeout"]
    says:
      - "SequelizeConnectionAcquireTimeoutError"
      - "ConnectionAcquireTimeoutError"
    fault: program
    symptom: true
    en: Sequelize's pool could not provide a connection in time.
    ja: Sequelize のプールから、時間内に接続を取得できませんでした。
    next: kubectl logs POD --tail=200
  - codes: ["P2024"]
    says:
      - "Timed out fetching a new connection from the connection pool"
      - "Unable to start a transaction in the given time"
    fault: program
    symptom: true
    en: Prisma's pool could not provide a connection in time.
    ja: Prisma のプールから、時間内に接続を取得できませんでした。
    next: kubectl logs POD --tail=200
  - codes: ["activerecord-timeout"]
    says:
      - "ActiveRecord::ConnectionTimeoutError"
      - "could not obtain a connection from the pool within"
      - "ConnectionPool::TimeoutError"
    fault: program
    symptom: true
    en: The Ruby pool has no free connection; it may be smaller than the number of threads.
    ja: Ruby のプールに空き接続がありません。プールサイズがスレッド数より小さい可能性があります。
    next: kubectl logs POD --tail=200
  - codes: ["dotnet-timeout"]
    says:
      - "timeout period elapsed prior to obtaining a connection from the pool"
      - "The connection pool has been exhausted"
    fault: program
    symptom: true
    en: All connections of the .NET database pool are in use.
    ja: ".NET のデータベース接続プールがすべて使用中です。"
    next: kubectl logs POD --tail=200
  - codes: ["http-client-timeout"]
    says:
      - "Timeout waiting for connection from pool"
      - "ConnectionPoolTimeoutException"
      - "ConnectionRequestTimeoutException"
      - "PoolAcquireTimeoutException"
      - "Pending acquire queue has reached its maximum size"
      - "Acquire operation took longer than the configured maximum time"
      - "httpx.PoolTimeout"
      - "EmptyPoolError"
    fault: program
    symptom: true
    en: All connections of the HTTP client are in use, because the other side is slow or responses are not closed.
    ja: HTTP クライアントの接続がすべて使用中です。接続先の遅延かレスポンスの閉じ忘れが考えられます。
    next: kubectl logs POD --tail=200
  - codes: ["go-redis-timeout"]
    says:
      - "redis: connection pool timeout"
      - "redis: connection pool exhausted"
      - "redigo: connection pool exhausted"
    fault: program
    symptom: true
    en: The Redis client's pool has no free connection, because commands are slow or the pool is too small.
    ja: Redis クライアントのプールに空き接続がありません。コマンドの遅延かプールサイズの不足が考えられます。
    next: kubectl logs POD --tail=200
  - codes: ["jedis-exhausted"]
    says:
      - "Could not get a resource from the pool"
      - "JedisExhaustedPoolException"
      - "NoSuchElementException: Pool exhausted"
    fault: program
    symptom: true
    en: The Redis client's pool is full or cannot open a connection.
    ja: Redis クライアントのプールに空きがないか、接続を開けません。
    next: kubectl logs POD --tail=200
  - codes: ["pool-closed"]
    says:
      - "HikariDataSource * has been closed"
      - "Connection pool shut down"
      - "Cannot use a pool after calling end on the pool"
      - "sql: database is closed"
      - "redis: client is closed"
      - "psycopg_pool.PoolClosed"
    fault: program
    en: The program uses a pool that it has already closed.
    ja: プログラムが、すでに閉じたプールを使用しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["executor-full"]
    says:
      - "RejectedExecutionException"
      - "TaskRejectedException"
      - "Thread pool is EXHAUSTED"
    fault: program
    symptom: true
    en: A thread pool rejects tasks because its threads and queue are full.
    ja: スレッドとキューに空きがなく、スレッドプールがタスクを拒否しています。
    next: kubectl top pods
  - codes: ["executor-stopped"]
    says:
      - "rejected from *ThreadPoolExecutor*[Terminated, pool size"
      - "rejected from *ThreadPoolExecutor*[Shutting down, pool size"
      - "cannot schedule new futures after"
    fault: program
    symptom: true
    en: Tasks are given to a thread pool that has been shut down.
    ja: 停止済みのスレッドプールにタスクが投入されています。
    next: kubectl describe pod POD
  - codes: ["workers-busy"]
    says:
      - "server reached pm.max_children"
      - "server reached MaxRequestWorkers"
      - "thread pool starvation"
    fault: program
    symptom: true
    en: All workers of the server are busy, so requests wait.
    ja: サーバーのワーカーがすべて使用中で、リクエストが待たされています。
    next: kubectl top pods
  - codes: ["circuit-open"]
    says:
      - "CallNotPermittedException"
      - "does not permit further calls"
      - "circuit breaker is open"
      - "Breaker is open"
      - "hystrix: circuit open"
      - "Hystrix circuit short-circuited"
      - "BrokenCircuitException"
      - "CircuitBreakerError"
    fault: network
    symptom: true
    en: A circuit breaker has stopped calls to a dependency that kept failing.
    ja: 依存先の失敗が続いたため、サーキットブレーカーが呼び出しを止めています。
    next: kubectl get pods -o wide
  - codes: ["bulkhead-full"]
    says:
      - "BulkheadFullException"
      - "BulkheadRejectedException"
      - "hystrix: max concurrency"
    fault: program
    symptom: true
    en: The limit of concurrent calls to a dependency is reached, usually because it is slow.
    ja: 依存先への同時呼び出し数が上限に達しています。多くの場合、依存先の遅延が原因です。
    next: kubectl top pods
  - codes: ["rate-limiter"]
    says:
      - "RequestNotPermitted"
      - "client rate limiter Wait returned an error"
    fault: configuration
    symptom: true
    en: The program's own rate limiter refuses calls.
    ja: プログラム自身のレートリミッターが呼び出しを拒否しています。
    next: kubectl logs POD --tail=200
