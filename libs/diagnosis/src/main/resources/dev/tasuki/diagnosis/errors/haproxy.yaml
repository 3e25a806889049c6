# Termination states of HAProxy's manual ("Session state at disconnection"), as HTTP logs write them, and its alerts.
software: HAProxy
code-forms: ["- - {}--", "- - {}NN", "- - {}VN", "- - {}NI", "termination_state={}--"]
rows:
  - codes: ["SC"]
    says:
      - "Layer4 connection problem"
    fault: network
    en: HAProxy has no server that accepts its connection.
    ja: HAProxy の接続を受け付けるサーバーがありません。
    next: kubectl get endpointslices
  - codes: ["connect-timeout"]
    says:
      - "Layer4 timeout"
      - "Layer6 timeout"
    fault: network
    en: A server does not answer HAProxy's connection attempts.
    ja: HAProxy からの接続にサーバーが応答しません。
    next: kubectl get networkpolicies
  - codes: ["SH"]
    says:
      - "Layer7 timeout"
    fault: network
    symptom: true
    en: The server timed out (sH) or closed the connection (SH) before it sent response headers.
    ja: レスポンスヘッダーを返す前に、サーバーがタイムアウト (sH) または切断 (SH) しました。
    next: kubectl get endpointslices
  - codes: ["SD", "SL"]
    fault: network
    symptom: true
    en: The server stalled or broke the connection while it was sending data.
    ja: データの転送中に、サーバーが応答しなくなったか接続を切りました。
    next: kubectl get pods -o wide
  - codes: ["sQ"]
    fault: server
    symptom: true
    en: Requests time out in HAProxy's queue because every server is at its maxconn.
    ja: 全サーバーが maxconn に達し、リクエストが HAProxy のキューでタイムアウトしています。
    next: kubectl top pods
  - codes: ["PH"]
    fault: server
    en: HAProxy blocked the server's response as invalid or against a rule.
    ja: サーバーの応答が不正かルールに反するため、HAProxy が遮断しました。
    next: kubectl logs POD --tail=200
  - codes: ["PC"]
    fault: configuration
    en: HAProxy has reached its socket limit and cannot connect to the server.
    ja: HAProxy がソケット数の上限に達し、サーバーに接続できません。
    next: kubectl exec POD -- sh -c 'ls /proc/1/fd | wc -l; ulimit -n'
  - codes: ["RC", "RH", "RR", "RD"]
    fault: program
    en: HAProxy has run out of a local resource, such as memory, sockets or source ports.
    ja: HAProxy のメモリ、ソケット、送信元ポートなどが不足しています。
    next: kubectl exec POD -- sh -c 'ls /proc/1/fd | wc -l; ulimit -n'
  - codes: ["IC", "IH", "IR", "ID"]
    says:
      - "A bogus STREAM"
      - "is about to kill the process"
    fault: program
    en: HAProxy detected an internal error of its own.
    ja: HAProxy が内部エラーを検出しました。
    next: kubectl logs POD --previous --tail=100
  - codes: ["DH", "DD", "DC"]
    fault: network
    symptom: true
    en: HAProxy ended the session because its server was marked down.
    ja: サーバーが異常と判定されたため、HAProxy がセッションを終了しました。
    next: kubectl get endpointslices
  - codes: ["PR", "PT", "PD"]
    fault: input
    en: HAProxy refused a request that is invalid or denied by a rule.
    ja: 不正な、またはルールで禁止されたリクエストを HAProxy が拒否しました。
  - codes: ["CR", "CD", "CH", "CC", "CQ", "CL", "CT"]
    fault: input
    en: The client went away or stalled before the exchange ended.
    ja: 通信が終わる前に、クライアントが切断したか応答しなくなりました。
  - codes: ["no-server"]
    says:
      - "backend * has no server available"
      - "proxy * has no server available"
    fault: network
    en: No server of a HAProxy backend passes its health check.
    ja: HAProxy のバックエンドに、ヘルスチェックに通るサーバーがありません。
    next: kubectl get endpointslices
  - codes: ["check-failed"]
    says:
      - "is DOWN, reason: Layer7 wrong status"
      - "is DOWN, reason: Layer7 invalid response"
    fault: server
    symptom: true
    en: A server answers HAProxy's health check with an error.
    ja: サーバーが HAProxy のヘルスチェックにエラーを返しています。
    next: kubectl get pods -o wide
  - codes: ["check-handshake"]
    says:
      - "is DOWN, reason: Layer6 invalid response"
    fault: certificate
    en: The TLS handshake of HAProxy's health check fails.
    ja: HAProxy のヘルスチェックで TLS ハンドシェイクが失敗しています。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["name-not-resolved"]
    says:
      - "[ALERT] *could not resolve address"
      - "is going DOWN for maintenance (DNS"
    fault: network
    en: HAProxy cannot resolve the name of a server.
    ja: HAProxy がサーバーの名前を解決できません。
    next: kubectl get services
  - codes: ["bad-configuration"]
    says:
      - "Fatal errors found in configuration"
      - "Error(s) found in configuration file"
      - "[ALERT] *parsing ["
      - "Cannot open configuration file"
    fault: configuration
    en: HAProxy rejects its configuration, so it cannot start or reload.
    ja: 設定に誤りがあり、HAProxy を起動またはリロードできません。
    next: kubectl logs POD --tail=200
  - codes: ["bind-failed"]
    says:
      - "cannot bind socket"
      - "Some protocols failed to start their listeners"
    fault: configuration
    en: HAProxy cannot listen on its port, which is taken or needs privileges.
    ja: ポートが使用中か権限が足りないため、HAProxy が待ち受けできません。
    next: kubectl describe pod POD
  - codes: ["certificate-not-loaded"]
    says:
      - "unable to load SSL certificate"
      - "unable to load SSL private key"
      - "unable to stat SSL certificate from file"
      - "inconsistencies between private key and certificate"
    fault: certificate
    en: HAProxy cannot load its certificate or private key.
    ja: HAProxy が証明書または秘密鍵を読み込めません。
    next: kubectl describe pod POD
  - codes: ["descriptor-limit"]
    says:
      - "Cannot raise FD limit to"
      - "reached process FD limit"
      - "reached system FD limit"
    fault: configuration
    en: HAProxy needs more file descriptors than its limit allows.
    ja: HAProxy に必要なファイルディスクリプター数が上限を超えています。
    next: kubectl exec POD -- sh -c 'ls /proc/1/fd | wc -l; ulimit -n'
  - codes: ["worker-died"]
    says:
      - "exit-on-failure: killing every"
    fault: program
    en: A HAProxy worker exited unexpectedly, and the master stopped with it.
    ja: HAProxy のワーカーが異常終了し、マスターも停止しました。
    next: kubectl logs POD --previous --tail=100
