# The status codes of gRPC (doc/statuscodes.md), as Go, Java, Python, Node.js and .NET write them.
software: gRPC
code-forms: ["code = {}", "StatusCode.{}", "StatusRuntimeException: {}", "StatusException: {}", "Status{code={}", "StatusCode=\"{}\"", "grpc.code={}", "grpc_code={}"]
rows:
  - codes: ["CANCELLED", "Canceled"]
    says:
      - "1 CANCELLED:"
    fault: network
    symptom: true
    en: The caller cancelled the call, often because its own caller stopped waiting.
    ja: 呼び出し元が処理をキャンセルしました。多くの場合、さらに上流が待機をやめたことが原因です。
    next: kubectl logs POD --tail=200
  - codes: ["UNKNOWN"]
    says:
      - "2 UNKNOWN:"
    fault: server
    symptom: true
    en: The called service failed with an error that it did not handle.
    ja: 呼び出し先のサービスで、処理されないエラーが発生しました。
    next: kubectl get pods -o wide
  - codes: ["INVALID_ARGUMENT", "InvalidArgument"]
    says:
      - "3 INVALID_ARGUMENT:"
    fault: input
    en: The service refused the arguments of a call.
    ja: 呼び出しの引数をサービスが拒否しました。
  - codes: ["DEADLINE_EXCEEDED", "DeadlineExceeded"]
    says:
      - "4 DEADLINE_EXCEEDED:"
    fault: network
    symptom: true
    en: The called service did not answer before the call's deadline.
    ja: 呼び出し先のサービスが期限までに応答しませんでした。
    next: kubectl top pods
  - codes: ["not-found"]
    says:
      - "rpc error: code = NotFound"
      - "StatusCode.NOT_FOUND"
      - "StatusRuntimeException: NOT_FOUND"
      - "5 NOT_FOUND:"
      - "grpc.code=NotFound"
      - "Status(StatusCode=\"NotFound\""
    fault: input
    en: A call asked for something that does not exist.
    ja: 存在しないものが要求されました。
  - codes: ["ALREADY_EXISTS", "AlreadyExists"]
    says:
      - "6 ALREADY_EXISTS:"
    fault: input
    en: A call tried to create something that exists.
    ja: すでに存在するものを作成しようとしました。
  - codes: ["PERMISSION_DENIED", "PermissionDenied"]
    says:
      - "7 PERMISSION_DENIED:"
    fault: caller
    en: The caller is not allowed to make this call.
    ja: 呼び出し元にこの操作の権限がありません。
    next: kubectl logs POD --tail=200
  - codes: ["RESOURCE_EXHAUSTED", "ResourceExhausted"]
    says:
      - "8 RESOURCE_EXHAUSTED:"
    fault: server
    en: The called service has reached a quota, a rate limit or its capacity.
    ja: 呼び出し先がクォータ、レート制限、または処理能力の上限に達しています。
    next: kubectl top pods
  - codes: ["FAILED_PRECONDITION", "FailedPrecondition"]
    says:
      - "9 FAILED_PRECONDITION:"
    fault: server
    symptom: true
    en: The called service is not in a state in which it can carry out the call.
    ja: 呼び出し先が、この操作を実行できる状態ではありません。
    next: kubectl logs POD --tail=200
  - codes: ["ABORTED"]
    says:
      - "10 ABORTED:"
    fault: server
    symptom: true
    en: The call was aborted because it conflicted with another one.
    ja: 他の処理と競合したため、呼び出しが中止されました。
    next: kubectl logs POD --tail=200
  - codes: ["OUT_OF_RANGE", "OutOfRange"]
    says:
      - "11 OUT_OF_RANGE:"
    fault: input
    en: A call asked for something past the valid range.
    ja: 有効な範囲を超える値が要求されました。
  - codes: ["UNIMPLEMENTED"]
    says:
      - "12 UNIMPLEMENTED:"
    fault: caller
    en: The service has no such method, which points to mismatched versions or a wrong address.
    ja: 呼び出し先にそのメソッドがありません。バージョンの不一致か接続先の誤りが考えられます。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["INTERNAL"]
    says:
      - "13 INTERNAL:"
    fault: server
    symptom: true
    en: The called service or the transport to it failed internally.
    ja: 呼び出し先のサービスまたは通信層で内部エラーが発生しました。
    next: kubectl get pods -o wide
  - codes: ["UNAVAILABLE"]
    says:
      - "14 UNAVAILABLE:"
    fault: network
    symptom: true
    en: The called service cannot be reached or is not serving.
    ja: 呼び出し先のサービスに到達できないか、サービスが停止しています。
    next: kubectl get endpointslices
  - codes: ["DATA_LOSS", "DataLoss"]
    says:
      - "15 DATA_LOSS:"
    fault: server
    en: The called service reports lost or corrupt data.
    ja: 呼び出し先がデータの消失または破損を報告しています。
    next: kubectl logs POD --tail=200
  - codes: ["UNAUTHENTICATED"]
    says:
      - "16 UNAUTHENTICATED:"
    fault: credentials
    en: The call has no credentials that the service accepts.
    ja: 呼び出しに有効な認証情報がありません。
    next: kubectl describe pod POD
  - codes: ["message-too-large"]
    says:
      - "message larger than max"
      - "ResourceExhausted*message larger than max"
      - "RESOURCE_EXHAUSTED*message larger than max"
      - "RESOURCE_EXHAUSTED: gRPC message exceeds maximum size"
    fault: configuration
    en: A message is larger than the gRPC size limit of the sender or the receiver.
    ja: メッセージが送信側または受信側の gRPC のサイズ上限を超えています。
    next: kubectl logs POD --tail=200
  - codes: ["too-many-pings"]
    says:
      - "too_many_pings"
    fault: configuration
    en: The client sends keep-alive pings more often than the server allows.
    ja: クライアントのキープアライブ間隔が、サーバーの許容値より短くなっています。
    next: kubectl logs POD --tail=200
  - codes: ["no-addresses"]
    says:
      - "name resolver error: produced zero addresses"
      - "DNS resolution failed for"
      - "Name resolution failed for target"
      - "UNAVAILABLE: Unable to resolve host"
    fault: network
    en: The name of the gRPC target resolves to no address.
    ja: gRPC の接続先の名前をアドレスに解決できません。
    next: kubectl get services
  - codes: ["wrong-protocol"]
    says:
      - "error reading server preface: http2: frame too large"
      - "First received frame was not SETTINGS"
      - "Trying to connect an http1.x server"
    fault: configuration
    en: The target port does not speak gRPC, or only one side uses TLS.
    ja: 接続先のポートが gRPC ではないか、片側だけが TLS を使っています。
    next: kubectl get services
