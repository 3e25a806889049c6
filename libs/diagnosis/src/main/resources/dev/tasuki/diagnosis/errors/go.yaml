# Panics and fatal errors of the Go runtime, and errors of the standard library.
software: Go
rows:
  - codes: ["nil-pointer"]
    says:
      - "nil pointer dereference"
    fault: program
    en: The code uses a pointer that is nil.
    ja: コードが nil ポインターを参照しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["out-of-range"]
    says:
      - "runtime error: index out of range"
      - "slice bounds out of range"
      - "makeslice: len out of range"
      - "makeslice: cap out of range"
    fault: program
    en: The code uses an index or length outside a slice's bounds.
    ja: コードがスライスの範囲外のインデックスまたは長さを使っています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["nil-map"]
    says:
      - "assignment to entry in nil map"
    fault: program
    en: The code writes to a map that was never created.
    ja: 初期化されていない map に書き込んでいます。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["type-assertion"]
    says:
      - "interface conversion:"
      - "hash of unhashable type"
      - "comparing uncomparable type"
    fault: program
    en: A value has another type than the code assumes.
    ja: 値の型がコードの想定と異なります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["divide-by-zero"]
    says:
      - "integer divide by zero"
    fault: program
    en: The code divides by zero, often because a count or setting is zero.
    ja: ゼロ除算が発生しました。多くの場合、件数や設定値が 0 であることが原因です。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["closed-channel"]
    says:
      - "send on closed channel"
      - "close of closed channel"
      - "close of nil channel"
    fault: program
    en: The code uses a channel that is closed or nil.
    ja: 閉じられた、または nil のチャネルを操作しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["data-race"]
    says:
      - "fatal error: concurrent map"
      - "WARNING: DATA RACE"
    fault: program
    en: Goroutines use the same data at once without a lock.
    ja: 複数の goroutine が、ロックなしで同じデータを操作しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["sync-misuse"]
    says:
      - "sync: unlock of unlocked"
      - "sync: RUnlock of unlocked"
      - "sync: negative WaitGroup counter"
      - "sync: WaitGroup is reused"
    fault: program
    en: The code misuses a mutex or a WaitGroup.
    ja: Mutex または WaitGroup の使い方に誤りがあります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["deadlock"]
    says:
      - "all goroutines are asleep"
    fault: program
    en: All goroutines wait for each other, so the program has stopped.
    ja: すべての goroutine が待機状態になり、プログラムが停止しました。
    next: kubectl logs POD --previous --tail=100
  - codes: ["out-of-memory"]
    says:
      - "runtime: out of memory"
      - "fatal error: out of memory"
      - "runtime: cannot allocate memory"
    fault: program
    en: The Go runtime cannot get more memory.
    ja: Go のランタイムがメモリを確保できません。
    next: kubectl top pod POD --containers
  - codes: ["stack-overflow"]
    says:
      - "goroutine stack exceeds"
      - "fatal error: stack overflow"
    fault: program
    en: The code recurses without end.
    ja: 再帰呼び出しが終了しません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["no-threads"]
    says:
      - "failed to create new OS thread"
      - "fatal error: thread exhaustion"
      - "pthread_create failed"
    fault: program
    en: The program has reached its limit of threads.
    ja: プログラムがスレッド数の上限に達しています。
    next: kubectl exec POD -- cat /proc/1/status
  - codes: ["native-crash"]
    says:
      - "signal arrived during cgo execution"
      - "unexpected signal during runtime execution"
      - "unexpected fault address"
    fault: program
    en: The program crashed in C code or on invalid memory.
    ja: C のコード内、または不正なメモリアクセスでクラッシュしました。
    next: kubectl logs POD --previous --tail=100
  - codes: ["panic"]
    says:
      - "panic: *goroutine"
      - "http: panic serving"
      - "panic recovered"
      - "Observed a panic"
    fault: program
    symptom: true
    en: The program panicked; the text after "panic" says why.
    ja: プログラムが panic しました。原因は panic に続くメッセージに出ています。
    next: kubectl logs POD --previous --tail=100
  - codes: ["deadline-exceeded"]
    says:
      - "context deadline exceeded"
      - "Client.Timeout exceeded"
      - "timeout awaiting response headers"
      - "http: Handler timeout"
    fault: network
    symptom: true
    en: A call did not finish before its deadline.
    ja: 呼び出しが期限までに完了しませんでした。
    next: kubectl top pods
  - codes: ["connection-closed"]
    says:
      - "Get \"*\": EOF"
      - "Post \"*\": EOF"
      - "http: server closed idle connection"
      - "http2: client connection lost"
      - "http2: server sent GOAWAY"
      - "transport connection broken"
      - "driver: bad connection"
    fault: network
    en: The other side closed the connection before it answered.
    ja: 応答の前に、接続先が接続を閉じました。
    next: kubectl get pods -o wide
  - codes: ["bad-address"]
    says:
      - "unsupported protocol scheme"
      - "missing port in address"
      - "too many colons in address"
      - "http: no Host in request URL"
      - "first path segment in URL cannot contain colon"
    fault: configuration
    en: An address is empty or malformed, usually because of a missing or wrong setting.
    ja: アドレスが空か、形式が誤っています。多くの場合、設定の漏れや誤りが原因です。
    next: kubectl describe pod POD
  - codes: ["not-json"]
    says:
      - "invalid character '<' looking for beginning of value"
    fault: server
    symptom: true
    en: The program expected JSON and got HTML, usually the error page of a proxy.
    ja: JSON ではなく HTML を受け取りました。多くの場合、プロキシのエラーページです。
    next: kubectl logs POD --tail=200
  - codes: ["json-mismatch"]
    says:
      - "json: cannot unmarshal"
      - "proto: cannot parse invalid wire-format data"
    fault: caller
    symptom: true
    en: Data does not fit the type that it is decoded into.
    ja: データがデコード先の型に合いません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["sql-misuse"]
    says:
      - "sql: Scan error on column"
      - "sql: expected * destination arguments in Scan"
      - "sql: unknown driver"
      - "sql: expected * arguments, got"
    fault: program
    en: The code does not match its query, its columns or its database driver.
    ja: コードがクエリ、カラム、またはデータベースドライバーと合っていません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["bad-settings"]
    says:
      - "flag provided but not defined"
      - "required key * missing value"
      - "required environment variable * is not set"
      - "yaml: unmarshal errors"
      - "yaml: line *:"
      - "time: missing unit in duration"
      - "time: invalid duration"
    fault: configuration
    en: A flag, variable or configuration value is missing or cannot be read.
    ja: フラグ、環境変数、または設定値がないか、読み込めません。
    next: kubectl describe pod POD
  - codes: ["time-zone"]
    says:
      - "unknown time zone"
    fault: configuration
    en: The time zone is misspelled, or the image has no time zone data.
    ja: タイムゾーン名が誤っているか、イメージにタイムゾーンデータがありません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
