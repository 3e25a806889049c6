# The error codes of Node.js (doc/api/errors.md) and undici, and the built-in and fatal errors of V8.
software: Node.js
code-forms: ["{}"]
rows:
  - codes: ["heap-full"]
    says:
      - "JavaScript heap out of memory"
      - "Reached heap limit"
      - "ERR_WORKER_OUT_OF_MEMORY"
      - "Array buffer allocation failed"
    fault: program
    en: Node.js has run out of memory, because of a leak, a large request or too low a limit.
    ja: Node.js のメモリが不足しています。メモリリーク、大きなリクエスト、または上限の不足が考えられます。
    next: kubectl top pod POD --containers
  - codes: ["undefined-value"]
    says:
      - "Cannot read properties of"
      - "Cannot read property"
      - "Cannot set properties of"
      - "Cannot destructure property"
      - "Cannot convert undefined or null to object"
    fault: program
    en: The code uses a value that is undefined or null.
    ja: コードが undefined または null の値を参照しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["wrong-type"]
    says:
      - "TypeError: * is not a function"
      - "TypeError: * is not iterable"
      - "TypeError: * is not a constructor"
      - "Assignment to constant variable"
      - "Converting circular structure to JSON"
    fault: program
    en: A value has another type or shape than the code assumes.
    ja: 値の型または構造がコードの想定と異なります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["undefined-name"]
    says:
      - "ReferenceError"
    fault: program
    en: The code uses a name that is not defined.
    ja: コードが未定義の名前を参照しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["stack-overflow"]
    says:
      - "Maximum call stack size exceeded"
    fault: program
    en: The code recurses too deeply or without end.
    ja: 再帰呼び出しが深すぎるか、終了しません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["ERR_STRING_TOO_LONG", "ERR_BUFFER_TOO_LARGE", "ERR_FS_FILE_TOO_LARGE"]
    says:
      - "Invalid string length"
      - "Invalid array length"
    fault: program
    en: The code builds a string, array or buffer of a size that Node.js does not allow.
    ja: Node.js が扱えないサイズの文字列、配列、またはバッファーを作ろうとしています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["MODULE_NOT_FOUND", "ERR_MODULE_NOT_FOUND"]
    says:
      - "Cannot find module"
      - "Cannot find package"
    fault: program
    en: A module that the code imports is not in the image.
    ja: コードが読み込むモジュールがイメージにありません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["ERR_REQUIRE_ESM", "ERR_PACKAGE_PATH_NOT_EXPORTED", "ERR_UNKNOWN_FILE_EXTENSION", "ERR_UNSUPPORTED_DIR_IMPORT", "ERR_UNKNOWN_BUILTIN_MODULE"]
    says:
      - "Cannot use import statement outside a module"
      - "does not provide an export named"
    fault: program
    en: A module's format or exports do not fit the way it is imported.
    ja: モジュールの形式またはエクスポートが、読み込み方と合っていません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["ERR_DLOPEN_FAILED"]
    says:
      - "was compiled against a different Node.js version"
    fault: program
    en: A native module was built for another Node.js version or platform.
    ja: ネイティブモジュールが、別の Node.js バージョンまたは環境向けにビルドされています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["not-json"]
    says:
      - "Unexpected token '<'"
      - "Unexpected token < in JSON"
    fault: server
    symptom: true
    en: The program expected JSON and got HTML, usually the error page of a proxy.
    ja: JSON ではなく HTML を受け取りました。多くの場合、プロキシのエラーページです。
    next: kubectl logs POD --tail=200
  - codes: ["ERR_INVALID_ARG_TYPE", "ERR_INVALID_ARG_VALUE", "ERR_OUT_OF_RANGE", "ERR_ASSERTION", "ERR_HTTP_INVALID_HEADER_VALUE", "ERR_HTTP_INVALID_STATUS_CODE"]
    fault: program
    en: The code passes an invalid value to Node.js, often one that is undefined.
    ja: コードが Node.js に不正な値を渡しています。多くの場合、値が undefined です。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["ERR_INVALID_URL", "ERR_SOCKET_BAD_PORT", "ERR_INVALID_PROTOCOL"]
    says:
      - "TypeError: Invalid URL"
      - "Failed to parse URL from"
    fault: configuration
    en: A URL or port is empty or malformed, usually because of a missing or wrong setting.
    ja: URL またはポートが空か、形式が誤っています。多くの場合、設定の漏れや誤りが原因です。
    next: kubectl describe pod POD
  - codes: ["ERR_HTTP_HEADERS_SENT", "ERR_STREAM_WRITE_AFTER_END", "ERR_STREAM_DESTROYED"]
    says:
      - "Cannot set headers after they are sent"
    fault: program
    en: The code writes to a response or stream that is already finished.
    ja: 終了済みのレスポンスまたはストリームに書き込んでいます。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["ERR_UNHANDLED_REJECTION", "ERR_UNHANDLED_ERROR"]
    says:
      - "UnhandledPromiseRejectionWarning"
      - "Unhandled 'error' event"
    fault: program
    symptom: true
    en: An error was not handled by the code, which usually ends the process.
    ja: コードがエラーを処理していません。通常、プロセスは終了します。
    next: kubectl logs POD --previous --tail=100
  - codes: ["listener-leak"]
    says:
      - "MaxListenersExceededWarning"
    fault: program
    symptom: true
    en: The code keeps adding event listeners, which may leak memory.
    ja: イベントリスナーが増え続けており、メモリリークの可能性があります。
    next: kubectl top pod POD --containers
  - codes: ["UND_ERR_SOCKET", "ERR_HTTP2_GOAWAY_SESSION", "ERR_HTTP2_STREAM_ERROR"]
    says:
      - "socket hang up"
      - "other side closed"
    fault: network
    en: The other side closed the connection before it answered.
    ja: 応答の前に、接続先が接続を閉じました。
    next: kubectl get pods -o wide
  - codes: ["UND_ERR_CONNECT_TIMEOUT", "ERR_SOCKET_CONNECTION_TIMEOUT"]
    says:
      - "Connect Timeout Error"
    fault: network
    en: The other side does not answer connection attempts.
    ja: 接続先が接続要求に応答しません。
    next: kubectl get networkpolicies
  - codes: ["UND_ERR_HEADERS_TIMEOUT", "UND_ERR_BODY_TIMEOUT", "ESOCKETTIMEDOUT"]
    says:
      - "timeout of *ms exceeded"
      - "aborted due to timeout"
      - "Headers Timeout Error"
    fault: network
    symptom: true
    en: A request did not finish within its timeout.
    ja: リクエストがタイムアウトまでに完了しませんでした。
    next: kubectl top pods
  - codes: ["fetch-failed"]
    says:
      - "TypeError: fetch failed"
    fault: network
    symptom: true
    en: An outgoing request failed; the error's cause says why.
    ja: 外部へのリクエストが失敗しました。原因はエラーの cause に出ています。
    next: kubectl logs POD --tail=200
  - codes: ["HPE_HEADER_OVERFLOW", "UND_ERR_HEADERS_OVERFLOW"]
    says:
      - "PayloadTooLargeError"
      - "Parse Error: Header overflow"
    fault: configuration
    en: Headers or a body exceed a size limit of the program.
    ja: ヘッダーまたはボディが、プログラムのサイズ上限を超えています。
    next: kubectl logs POD --tail=200
  - codes: ["HPE_INVALID_CONSTANT"]
    says:
      - "Parse Error: Expected HTTP/"
    fault: configuration
    en: The other side does not speak HTTP on that port.
    ja: 接続先のポートが HTTP で応答していません。
    next: kubectl get services
  - codes: ["ERR_OSSL_EVP_UNSUPPORTED"]
    says:
      - "digital envelope routines::unsupported"
    fault: configuration
    en: The code uses an algorithm that this version of OpenSSL has turned off.
    ja: このバージョンの OpenSSL で無効になっているアルゴリズムを使っています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["bad-start"]
    says:
      - "node: bad option"
      - "is not allowed in NODE_OPTIONS"
      - "npm error Missing script"
      - "npm ERR! Missing script"
    fault: configuration
    en: The start command or NODE_OPTIONS is wrong.
    ja: 起動コマンドまたは NODE_OPTIONS に誤りがあります。
    next: kubectl describe pod POD
