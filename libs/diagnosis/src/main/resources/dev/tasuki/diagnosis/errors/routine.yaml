# Lines that look like errors and that healthy systems write too. They follow no vendor's list.
software: routine
rows:
  - codes: ["telemetry-export"]
    says:
      - "Failed to export spans"
      - "Failed to export span batch"
      - "Failed to export traces"
      - "Failed to export metrics"
      - "Failed to export logs"
      - "failed to upload metrics"
      - "traces export:"
      - "exporter export timeout"
      - "encountered while exporting traces"
      - "encountered while exporting metrics"
      - "encountered while exporting logs"
      - "encountered while exporting span batch"
      - "Exception while exporting Span"
      - "Exception while exporting metrics"
      - "Failed to publish metrics to"
      - "failed to send traces"
      - "failed to send, dropping * traces"
      - "error when flushing the buffer"
      - "failed to flush Jaeger spans"
      - "failed to flush traces"
      - "failed to flush metrics"
      - "failed to flush spans"
      - "failed to flush telemetry"
      - "Dropped * spans due to"
      - "Queue is full, likely spans will be dropped"
    fault: normal
    en: Traces, metrics or logs could not be exported, which does not affect requests.
    ja: テレメトリーを送信できませんでした。リクエストの処理には影響しません。
  - codes: ["handshake-from-probe"]
    says:
      - "http: TLS handshake error from *: EOF"
      - "http: TLS handshake error from *connection reset by peer"
      - "http: TLS handshake error from *client sent an HTTP request to an HTTPS server"
      - "http: TLS handshake error from *first record does not look like a TLS handshake"
      - "http: TLS handshake error from *client offered only unsupported versions"
      - "http: TLS handshake error from *unsupported SSLv2 handshake"
      - "closed connection in SSL handshake while SSL handshaking, client:"
      - "bad key share) while SSL handshaking, client:"
      - "Connection closed during SSL handshake"
    fault: normal
    en: A probe or scanner connected without finishing a TLS handshake.
    ja: プローブまたはスキャナーが、TLS ハンドシェイクを完了せずに切断しました。
  - codes: ["favicon"]
    says:
      - "favicon.ico\" failed (2:"
      - "robots.txt\" failed (2:"
      - "Not Found: /favicon.ico"
      - "Not Found: /robots.txt"
      - "No static resource favicon.ico"
      - "No route matches [GET] \"/favicon.ico\""
    fault: normal
    en: A browser or crawler asked for an optional file.
    ja: ブラウザーまたはクローラーが、必須ではないファイルを要求しました。
  - codes: ["client-gone"]
    says:
      - "client prematurely closed connection"
      - "client closed connection while waiting for request"
      - "client * closed keepalive connection"
      - "client timed out (*) while waiting for request"
      - "client canceled stream"
      - "ClientAbortException"
      - "AsyncRequestNotUsableException"
      - "DC downstream_remote_disconnect"
      - "Ignoring EPIPE"
      - "Broken pipe from ("
      - "SIGPIPE: writing to a closed pipe"
      - "uwsgi_response_write_body_do(): Broken pipe"
      - "starlette.requests.ClientDisconnect"
      - "BadRequestError: request aborted"
    fault: normal
    en: A client went away before the exchange ended.
    ja: 通信が終わる前に、クライアントが切断しました。
  - codes: ["xds-stream"]
    says:
      - "gRPC config stream*closed: 0"
      - "gRPC config stream*closed: 13"
      - "gRPC config stream*closed: 14*max_age"
      - "xdsproxy*connected to upstream XDS server"
    fault: normal
    en: The proxy's configuration stream was closed and reopened, as happens regularly.
    ja: プロキシの設定ストリームが定期的に再接続されました。
  - codes: ["deprecation"]
    says:
      - "DeprecationWarning:"
      - "PendingDeprecationWarning:"
      - "FutureWarning:"
      - "ExperimentalWarning:"
      - "DEPRECATION WARNING:"
      - "RemovedInDjango*Warning:"
      - "npm warn deprecated"
      - "[warn] *directive is deprecated"
      - "Using deprecated option"
      - "is deprecated in v1."
      - "WARNING: A terminally deprecated method"
      - "WARNING: An illegal reflective access"
      - "WARNING: A restricted method in"
    fault: normal
    en: A feature that is in use is deprecated or experimental, and still works.
    ja: 非推奨または試験的な機能が使われていますが、動作はしています。
  - codes: ["leader-election"]
    says:
      - "attempting to acquire leader lease"
      - "successfully acquired lease"
      - "new leader elected"
      - "lock is held by * and has not yet expired"
    fault: normal
    en: Replicas are choosing their leader.
    ja: レプリカ間でリーダー選出が行われています。
  - codes: ["watch-restart"]
    says:
      - "too old resource version"
      - "resourceVersion for the provided watch is too old"
      - "watch of * ended with: very short watch"
      - "watch chan error: etcdserver: mvcc: required revision has been compacted"
    fault: normal
    en: A watch of the Kubernetes API expired and starts again.
    ja: Kubernetes API の watch が期限切れになり、再開されます。
  - codes: ["update-conflict"]
    says:
      - "the object has been modified*please apply your changes to the latest version"
    fault: normal
    en: Two updates of an object crossed, and one will be retried.
    ja: オブジェクトの更新が競合しました。通常は再試行されます。
  - codes: ["client-throttling"]
    says:
      - "due to client-side throttling, not priority and fairness"
    fault: normal
    en: A Kubernetes client spaced out its own requests.
    ja: Kubernetes クライアントがリクエストの間隔を調整しました。
  - codes: ["orderly-stop"]
    says:
      - "http: Server closed"
      - "was sent SIGTERM"
      - "Autorestarting worker after current request"
    fault: normal
    en: A server or worker stopped in an orderly way.
    ja: サーバーまたはワーカーが正常に停止しました。
  - codes: ["pool-overflow"]
    says:
      - "Connection pool is full, discarding connection"
    fault: normal
    en: An extra HTTP connection was closed after use.
    ja: 余分な HTTP 接続が、使用後に閉じられました。
  - codes: ["start-up-notice"]
    says:
      - "can not modify /etc/nginx/conf.d/default.conf"
      - "directive makes sense only if the master process runs with super-user privileges"
      - "Failed to load class \"org.slf4j.impl.StaticLoggerBinder\""
      - "No SLF4J providers were found"
      - "Sharing is only supported for boot loader classes"
      - "superfluous response.WriteHeader call"
      - "sync /dev/stderr: invalid argument"
      - "sync /dev/stdout: invalid argument"
    fault: normal
    en: A library printed a notice that needs no action.
    ja: ライブラリが、対応の不要な通知を出力しました。
