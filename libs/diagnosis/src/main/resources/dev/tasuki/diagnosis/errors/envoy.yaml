# Envoy's response flags (default and Istio access logs), response code details and local replies.
software: Envoy
code-forms: ["\" 503 {}", "\" 504 {}", "\" 502 {}", "\" 500 {}", "\" 404 {}", "\" 408 {}", "\" 429 {}", "\" 0 {}", "response_flags={}"]
rows:
  - codes: ["UH"]
    says:
      - "no healthy upstream"
      - "no_healthy_upstream"
    fault: network
    en: Envoy has no healthy endpoint to send the request to.
    ja: Envoy がリクエストを送れる正常なエンドポイントがありません。
    next: kubectl get endpointslices
  - codes: ["UF"]
    says:
      - "upstream connect error or disconnect/reset before headers"
      - "delayed connect error"
      - "delayed_connect_error"
      - "upstream_reset_before_response_started{*connection_failure"
    fault: network
    en: Envoy cannot establish or keep a connection to the upstream.
    ja: Envoy がアップストリームとの接続を確立または維持できません。
    next: kubectl get endpointslices
  - codes: ["UC"]
    says:
      - "upstream_reset_before_response_started{connection_termination"
      - "upstream connect error or disconnect/reset before headers*connection termination"
    fault: network
    en: The upstream closed the connection, as after a crash or a shorter keep-alive timeout than Envoy's.
    ja: アップストリームが接続を閉じました。クラッシュやキープアライブ時間の不一致が考えられます。
    next: kubectl get pods -o wide
  - codes: ["UR", "LR"]
    says:
      - "upstream_reset_after_response_started"
      - "upstream_reset_before_response_started{remote_reset"
    fault: network
    en: The stream between Envoy and the upstream was reset.
    ja: Envoy とアップストリームの間のストリームがリセットされました。
    next: kubectl get pods -o wide
  - codes: ["UT"]
    says:
      - "upstream request timeout"
      - "upstream_per_try_timeout"
      - "upstream_response_timeout"
    fault: network
    symptom: true
    en: The upstream did not answer within the timeout of Envoy's route.
    ja: アップストリームが Envoy のルートのタイムアウトまでに応答していません。
    next: kubectl top pods
  - codes: ["UO"]
    says:
      - "reset reason: overflow"
      - "upstream connect error or disconnect/reset before headers*reset reason: overflow"
      - "upstream_reset_before_response_started{overflow"
    fault: configuration
    symptom: true
    en: Envoy's circuit breaker rejects requests because its connection or request limit is reached.
    ja: 接続数またはリクエスト数が上限に達し、Envoy のサーキットブレーカーが拒否しています。
    next: kubectl get destinationrules -o yaml
  - codes: ["URX"]
    fault: network
    symptom: true
    en: Every retry that Envoy made to the upstream failed.
    ja: Envoy からアップストリームへのリトライがすべて失敗しました。
    next: kubectl get endpointslices
  - codes: ["NR"]
    says:
      - "NR route_not_found"
      - "route_configuration_not_found"
      - "NR filter_chain_not_found"
    fault: configuration
    en: No route or filter chain of Envoy matches the request.
    ja: リクエストに一致するルートまたはフィルターチェーンが Envoy にありません。
    next: kubectl get httproutes -o yaml
  - codes: ["NC"]
    says:
      - "NC cluster_not_found"
    fault: configuration
    en: The route points to a cluster or subset that Envoy does not know.
    ja: ルートの転送先のクラスターまたはサブセットが Envoy に存在しません。
    next: kubectl get virtualservices,destinationrules -o yaml
  - codes: ["NFCF"]
    fault: configuration
    en: Envoy did not receive the configuration of a filter in time.
    ja: Envoy がフィルターの設定を期限内に受信できませんでした。
    next: kubectl logs POD --tail=200
  - codes: ["DF"]
    says:
      - "dns_resolution_failure"
    fault: network
    en: Envoy cannot resolve the name of the upstream.
    ja: Envoy がアップストリームの名前を解決できません。
    next: kubectl get services
  - codes: ["SI", "DT", "UMSDR"]
    says:
      - "upstream_max_stream_duration_reached"
      - "request_overall_timeout"
      - "max_duration_timeout"
    fault: network
    symptom: true
    en: A stream was idle or open for longer than Envoy allows.
    ja: ストリームの無通信時間または継続時間が Envoy の上限を超えました。
    next: kubectl logs POD --tail=200
  - codes: ["RL"]
    says:
      - "local_rate_limited"
      - "request_rate_limited"
    fault: server
    en: Envoy rejects requests that exceed a rate limit.
    ja: レート制限を超えたリクエストを Envoy が拒否しています。
    next: kubectl logs POD --tail=200
  - codes: ["RLSE"]
    says:
      - "rate_limiter_error"
    fault: network
    symptom: true
    en: Envoy rejects requests because its rate limit service fails.
    ja: レート制限サービスの障害により、Envoy がリクエストを拒否しています。
    next: kubectl get pods -o wide
  - codes: ["authorization-unavailable"]
    says:
      - "ext_authz_error"
    fault: network
    symptom: true
    en: Envoy rejects requests because its authorization service fails.
    ja: 外部認可サービスの障害により、Envoy がリクエストを拒否しています。
    next: kubectl get pods -o wide
  - codes: ["authorization-denied"]
    says:
      - "ext_authz_denied"
    fault: input
    en: The authorization service refused a request.
    ja: 外部認可サービスがリクエストを拒否しました。
  - codes: ["rbac-denied"]
    says:
      - "RBAC: access denied"
      - "rbac_access_denied_matched_policy"
    fault: caller
    en: An authorization policy of the mesh does not allow this call.
    ja: メッシュの認可ポリシーがこの呼び出しを許可していません。
    next: kubectl get authorizationpolicies -o yaml
  - codes: ["jwks-unavailable"]
    says:
      - "Jwks remote fetch is failed"
      - "Jwks_remote_fetch_is_failed"
      - "Jwks doesn't have key to match kid"
    fault: credentials
    en: Envoy has no key with which to verify the tokens of requests.
    ja: リクエストのトークンを検証するための鍵が Envoy にありません。
    next: kubectl logs POD --tail=200
  - codes: ["FI"]
    says:
      - "fault filter abort"
      - "fault_filter_abort"
      - "DI via_upstream"
    fault: configuration
    en: A fault injection rule aborts or delays requests on purpose.
    ja: フォールトインジェクションのルールが、リクエストを意図的に中断または遅延させています。
    next: kubectl get virtualservices -o yaml
  - codes: ["OM", "DO", "UDO"]
    says:
      - "envoy overloaded"
      - "drop_overload"
    fault: server
    en: Envoy sheds requests because of overload.
    ja: 過負荷のため、Envoy がリクエストを破棄しています。
    next: kubectl top pods
  - codes: ["LH"]
    fault: server
    symptom: true
    en: Envoy fails its own health check, as it does while it drains.
    ja: ドレイン中などの理由で、Envoy 自身のヘルスチェックが失敗しています。
    next: kubectl describe pod POD
  - codes: ["UPE"]
    says:
      - "upstream_reset_before_response_started{protocol_error"
      - "upstream connect error or disconnect/reset before headers*protocol error"
    fault: configuration
    en: The upstream does not speak the protocol that Envoy expects on that port.
    ja: アップストリームのプロトコルが Envoy の想定と一致しません。
    next: kubectl get services -o yaml
  - codes: ["upstream-tls"]
    says:
      - "transport failure reason: TLS error"
      - "transport failure reason: TLS_error"
      - "upstream_reset_before_response_started{*TLS_error"
      - "upstream connect error*TLS_error"
    fault: certificate
    en: TLS between Envoy and the upstream fails, often because their mutual TLS settings differ.
    ja: Envoy とアップストリームの TLS が失敗しています。多くの場合、mTLS 設定の不一致が原因です。
    next: kubectl get peerauthentications,destinationrules -o yaml
  - codes: ["too-large"]
    says:
      - "request_payload_too_large"
      - "response_payload_too_large"
      - "request_payload_exceeded_retry_buffer_limit"
      - "http1.headers_too_large"
      - "http1.too_many_headers"
      - "http2.too_many_headers"
    fault: configuration
    en: A body or its headers exceed a size limit of Envoy.
    ja: ボディまたはヘッダーが Envoy のサイズ上限を超えています。
    next: kubectl logs POD --tail=200
  - codes: ["config-rejected"]
    says:
      - "gRPC config for * rejected"
      - "error initializing configuration"
      - "Error adding/updating listener"
    fault: configuration
    en: Envoy rejects the configuration that it was given.
    ja: Envoy が受け取った設定を拒否しています。
    next: kubectl logs POD --tail=200
  - codes: ["not-ready"]
    says:
      - "Envoy proxy is NOT ready"
    fault: network
    symptom: true
    en: The sidecar is not ready, usually because it has no configuration from the control plane.
    ja: サイドカーが準備できていません。多くの場合、コントロールプレーンから設定が届いていません。
    next: kubectl describe pod POD
  - codes: ["bad-request"]
    says:
      - "DPE http1."
      - "DPE http2."
      - "missing_host_header"
      - "path_normalization_failed"
      - "request_headers_failed_strict_check"
    fault: input
    en: A client sent a malformed request.
    ja: クライアントが不正な形式のリクエストを送りました。
