# Messages of nginx's error log (core, http, upstream, limit and resolver modules). nginx has no error codes.
software: nginx
rows:
  - codes: ["bad-configuration"]
    says:
      - "[emerg] *unknown directive"
      - "[emerg] *directive is not allowed here"
      - "[emerg] *directive is duplicate"
      - "[emerg] *invalid number of arguments"
      - "[emerg] *unexpected end of file"
      - "[emerg] *unexpected \"*\" in"
      - "[emerg] *is not terminated by"
      - "[emerg] *duplicate location"
      - "[emerg] *duplicate default server"
      - "[emerg] *invalid parameter"
      - "[emerg] *invalid value"
      - "[emerg] *unknown \"*\" variable"
      - "nginx: configuration file * test failed"
    fault: configuration
    en: nginx rejects its configuration, so it cannot start or reload.
    ja: 設定に誤りがあり、nginx を起動またはリロードできません。
    next: kubectl logs POD --tail=50
  - codes: ["missing-include"]
    says:
      - "[emerg] *open() \"*\" failed (2: No such file or directory)"
    fault: configuration
    en: A file that nginx's configuration names does not exist.
    ja: nginx の設定で指定されたファイルが存在しません。
    next: kubectl describe pod POD
  - codes: ["upstream-name-unknown"]
    says:
      - "host not found in upstream"
      - "host not found in resolver"
    fault: configuration
    en: nginx cannot load its configuration because a host name in it does not resolve.
    ja: 設定内のホスト名を解決できず、nginx が設定を読み込めません。
    next: kubectl get services
  - codes: ["no-resolver"]
    says:
      - "no resolver defined to resolve"
    fault: configuration
    en: nginx must resolve a name at run time but has no resolver directive.
    ja: 実行時の名前解決に必要な resolver が nginx に設定されていません。
    next: kubectl exec POD -- nginx -T
  - codes: ["resolve-failed"]
    says:
      - "could not be resolved (*)"
    fault: network
    en: nginx cannot resolve the name of its upstream.
    ja: nginx がアップストリームの名前を解決できません。
    next: kubectl get services
  - codes: ["bind-failed"]
    says:
      - "[emerg] *bind() to * failed"
      - "still could not bind()"
    fault: configuration
    en: nginx cannot listen on its port, which is taken or needs privileges.
    ja: ポートが使用中か権限が足りないため、nginx が待ち受けできません。
    next: kubectl describe pod POD
  - codes: ["certificate-not-loaded"]
    says:
      - "[emerg] *cannot load certificate"
      - "SSL_CTX_use_PrivateKey(*) failed"
      - "no \"ssl_certificate\" is defined"
    fault: certificate
    en: nginx cannot load its certificate or private key.
    ja: nginx が証明書または秘密鍵を読み込めません。
    next: kubectl describe pod POD
  - codes: ["hash-too-small"]
    says:
      - "could not build server_names_hash"
      - "could not build map_hash"
      - "could not build types_hash"
    fault: configuration
    en: A hash table size in nginx's configuration is too small for its entries.
    ja: nginx のハッシュテーブルのサイズ設定が、登録数に対して小さすぎます。
    next: kubectl logs POD --tail=200
  - codes: ["upstream-connect-failed"]
    says:
      - "connect() *failed (*) while connecting to upstream"
    fault: network
    en: nginx cannot connect to its upstream.
    ja: nginx がアップストリームに接続できません。
    next: kubectl get endpointslices
  - codes: ["upstream-connect-timeout"]
    says:
      - "upstream timed out (*) while connecting to upstream"
    fault: network
    en: The upstream does not answer nginx's connection attempts.
    ja: nginx からの接続にアップストリームが応答しません。
    next: kubectl get networkpolicies
  - codes: ["upstream-timeout"]
    says:
      - "upstream timed out"
      - "upstream timed out (*) while reading"
    fault: network
    symptom: true
    en: The upstream took the request but did not answer within nginx's timeout.
    ja: アップストリームが nginx のタイムアウトまでに応答を返していません。
    next: kubectl get endpointslices
  - codes: ["no-live-upstreams"]
    says:
      - "no live upstreams"
    fault: network
    en: nginx has marked every server of the upstream as failed.
    ja: nginx がアップストリームの全サーバーを異常と判定しています。
    next: kubectl get endpointslices
  - codes: ["upstream-closed"]
    says:
      - "upstream prematurely closed"
      - "recv() failed (*) while reading response header from upstream"
    fault: network
    en: The upstream closed the connection before it finished answering, as after a crash or restart.
    ja: 応答の途中でアップストリームが接続を閉じました。クラッシュや再起動の可能性があります。
    next: kubectl get pods -o wide
  - codes: ["upstream-header-too-big"]
    says:
      - "upstream sent too big header"
    fault: configuration
    en: The upstream's response headers do not fit in nginx's buffer (proxy_buffer_size).
    ja: レスポンスヘッダーが nginx のバッファー (proxy_buffer_size) に収まりません。
    next: kubectl exec POD -- nginx -T
  - codes: ["upstream-bad-response"]
    says:
      - "upstream sent invalid"
      - "upstream sent no valid HTTP"
      - "upstream sent duplicate header line"
      - "upstream sent unsupported FastCGI"
      - "upstream sent too large http2 frame"
    fault: configuration
    en: The upstream's answer is not valid in the protocol that nginx expects on that port.
    ja: アップストリームの応答が、nginx の想定するプロトコルに合っていません。
    next: kubectl exec POD -- nginx -T
  - codes: ["upstream-certificate"]
    says:
      - "upstream SSL certificate verify error"
      - "upstream SSL certificate does not match"
    fault: certificate
    en: nginx does not accept the certificate of its upstream.
    ja: nginx がアップストリームの証明書の検証に失敗しています。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["upstream-handshake"]
    says:
      - "while SSL handshaking to upstream"
    fault: network
    en: The TLS handshake between nginx and its upstream fails.
    ja: nginx とアップストリームの TLS ハンドシェイクが失敗しています。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["body-too-large"]
    says:
      - "client intended to send too large"
    fault: configuration
    en: nginx rejects request bodies that are larger than client_max_body_size.
    ja: client_max_body_size を超えるリクエストを nginx が拒否しています。
    next: kubectl exec POD -- nginx -T
  - codes: ["header-too-large"]
    says:
      - "client sent too long header line"
      - "client sent too large request"
      - "client sent too long URI"
      - "Request Header Or Cookie Too Large"
    fault: configuration
    en: nginx rejects requests whose headers or URI exceed large_client_header_buffers.
    ja: ヘッダーまたは URI が large_client_header_buffers を超え、nginx が拒否しています。
    next: kubectl exec POD -- nginx -T
  - codes: ["rate-limited"]
    says:
      - "limiting requests, excess"
      - "limiting connections by zone"
    fault: configuration
    en: nginx rejects requests that exceed its limit_req or limit_conn setting.
    ja: limit_req または limit_conn の上限を超えたリクエストを nginx が拒否しています。
    next: kubectl exec POD -- nginx -T
  - codes: ["worker-connections"]
    says:
      - "worker_connections are not enough"
    fault: configuration
    en: nginx has used all of its worker_connections and drops new connections.
    ja: nginx が worker_connections を使い切り、新しい接続を処理できません。
    next: kubectl exec POD -- nginx -T
  - codes: ["redirect-cycle"]
    says:
      - "rewrite or internal redirection cycle"
    fault: configuration
    en: A rewrite or try_files rule loops, often because its fallback file is missing.
    ja: rewrite または try_files がループしています。フォールバック先のファイルがない可能性があります。
    next: kubectl exec POD -- nginx -T
  - codes: ["worker-died"]
    says:
      - "[alert] *worker process * exited on signal"
      - "exited with fatal code * and cannot be respawned"
    fault: program
    en: An nginx worker crashed or was killed; signal 9 usually means the memory limit.
    ja: nginx のワーカーが異常終了しました。シグナル 9 の場合、多くはメモリ上限が原因です。
    next: kubectl describe pod POD
  - codes: ["zone-full"]
    says:
      - "ngx_slab_alloc() failed"
      - "could not allocate node in"
      - "could not allocate new session in SSL session shared cache"
    fault: configuration
    en: A shared memory zone of nginx is full.
    ja: nginx の共有メモリゾーンに空きがありません。
    next: kubectl exec POD -- nginx -T
  - codes: ["script-unknown"]
    says:
      - "Primary script unknown"
    fault: input
    en: A client asked for a PHP script that does not exist.
    ja: 存在しない PHP スクリプトが要求されました。
  - codes: ["file-not-found"]
    says:
      - "open() \"*\" failed (2: No such file or directory), client:"
      - "is not found (2: No such file or directory), client:"
      - "open() \"*\" failed (20: Not a directory), client:"
    fault: input
    en: A client asked for a file that does not exist.
    ja: 存在しないファイルが要求されました。
  - codes: ["forbidden"]
    says:
      - "access forbidden by rule"
      - "directory index of * is forbidden"
    fault: input
    en: A client asked for a path that is not served.
    ja: 公開していないパスが要求されました。
  - codes: ["basic-auth"]
    says:
      - "user \"*\": password mismatch"
      - "no user/password was provided for basic authentication"
    fault: input
    en: A client failed basic authentication.
    ja: クライアントが Basic 認証に失敗しました。
  - codes: ["bad-request"]
    says:
      - "client sent invalid"
      - "client sent plain HTTP request to HTTPS port"
      - "client sent duplicate header line"
    fault: input
    en: A client sent a malformed request.
    ja: クライアントが不正な形式のリクエストを送りました。
  - codes: ["buffered"]
    says:
      - "is buffered to a temporary file"
    fault: normal
    en: nginx kept a large body in a temporary file.
    ja: nginx が大きなボディを一時ファイルに保存しました。
