# POSIX errno and getaddrinfo errors, as glibc (also in Japanese), musl, Go, Java, Node.js and curl word them.
software: operating system
code-forms: ["{}"]
rows:
  - codes: ["EMFILE"]
    says:
      - "too many open files"
      - "No file descriptors available"
      - "ファイルを開きすぎです"
    fault: program
    en: The process has used up its file descriptors, usually because it does not close files or sockets.
    ja: プロセスがファイルディスクリプターを使い切っています。多くの場合、ファイルやソケットの閉じ忘れが原因です。
    next: kubectl exec POD -- sh -c 'ls /proc/1/fd | wc -l; ulimit -n'
  - codes: ["ENFILE"]
    says:
      - "too many open files in system"
      - "システム中のファイルを開きすぎです"
    fault: server
    en: The node as a whole has used up its file handles.
    ja: ノード全体でファイルハンドルを使い切っています。
    next: kubectl exec POD -- cat /proc/sys/fs/file-nr
  - codes: ["ENOMEM"]
    says:
      - "cannot allocate memory"
      - "[Errno 12] Out of memory"
      - "std::bad_alloc"
      - "メモリを確保できません"
    fault: program
    en: The kernel refused to give the process more memory.
    ja: カーネルがプロセスへのメモリ割り当てを拒否しました。
    next: kubectl top pod POD --containers
  - codes: ["cannot-fork"]
    says:
      - "fork: retry: Resource temporarily unavailable"
      - "fork*resource temporarily unavailable"
      - "pthread_create*Resource temporarily unavailable"
      - "spawn* EAGAIN"
    fault: program
    en: The container has reached its limit of processes or threads.
    ja: コンテナがプロセス数またはスレッド数の上限に達しています。
    next: kubectl exec POD -- cat /sys/fs/cgroup/pids.current /sys/fs/cgroup/pids.max
  - codes: ["ENOSPC"]
    says:
      - "no space left on device"
      - "デバイスに空き領域がありません"
    fault: volume
    en: A file system has no space or no inodes left.
    ja: ファイルシステムの空き容量または inode がなくなっています。
    next: kubectl exec POD -- df -h
  - codes: ["watch-limit"]
    says:
      - "System limit for number of file watchers reached"
      - "inotify watch limit reached"
      - "inotify instance limit reached"
    fault: configuration
    en: The node's limit of inotify watches or instances is reached.
    ja: ノードの inotify の上限に達しています。
    next: kubectl exec POD -- cat /proc/sys/fs/inotify/max_user_watches
  - codes: ["EDQUOT", "EFBIG"]
    says:
      - "disk quota exceeded"
      - "[Errno 122] Quota exceeded"
      - "[Errno 27] File too large"
      - "write *: file too large"
      - "ディスク使用量制限を超過しました"
    fault: volume
    en: A write exceeds the volume's quota or the largest allowed file size.
    ja: 書き込みがボリュームのクォータまたはファイルサイズの上限を超えています。
    next: kubectl exec POD -- df -h
  - codes: ["EROFS"]
    says:
      - "read-only file system"
      - "読み込み専用ファイルシステムです"
    fault: volume
    en: The program writes to a file system that is mounted read-only.
    ja: 読み取り専用でマウントされたファイルシステムに書き込もうとしています。
    next: kubectl exec POD -- cat /proc/mounts
  - codes: ["io-error", "EUCLEAN"]
    says:
      - "input/output error"
      - "EIO: i/o error"
      - "Errno::EIO"
      - "[Errno 5] I/O error"
      - "structure needs cleaning"
      - "入力/出力エラーです"
    fault: volume
    en: The disk or its file system fails to read or write.
    ja: ディスクまたはファイルシステムで読み書きが失敗しています。
    next: kubectl describe pod POD
  - codes: ["ESTALE"]
    says:
      - "stale file handle"
      - "stale NFS file handle"
    fault: volume
    en: A file or mount of a network file system is no longer valid.
    ja: ネットワークファイルシステムのファイルまたはマウントが無効になっています。
    next: kubectl exec POD -- cat /proc/mounts
  - codes: ["EACCES"]
    says:
      - "[Errno 13] Permission denied"
      - "(13: Permission denied)"
      - "(Permission denied)"
      - "Permission denied (os error 13)"
      - "open *: permission denied"
      - "mkdir *: permission denied"
      - "cannot create *: Permission denied"
      - "can't create *: Permission denied"
      - "exec*/*: permission denied"
      - "java.nio.file.AccessDeniedException"
      - "許可がありません"
    fault: volume
    en: The process's user has no permission on a file or directory.
    ja: プロセスの実行ユーザーに、ファイルまたはディレクトリへの権限がありません。
    next: kubectl exec POD -- id
  - codes: ["privileged-port"]
    says:
      - "bind: permission denied"
      - "listen tcp *: bind: permission denied"
      - "listen EACCES"
      - "BindException: Permission denied"
    fault: configuration
    en: The process may not listen on that port as its current user.
    ja: 現在の実行ユーザーには、そのポートで待ち受ける権限がありません。
    next: kubectl get pod POD -o jsonpath='{..securityContext}'
  - codes: ["EPERM"]
    says:
      - "operation not permitted"
      - "許可されていない操作です"
    fault: configuration
    en: The kernel forbids an operation, usually because of the pod's security context.
    ja: カーネルが操作を禁止しています。多くの場合、Pod の securityContext が原因です。
    next: kubectl get pod POD -o jsonpath='{..securityContext}'
  - codes: ["ENOENT"]
    says:
      - "no such file or directory"
      - "NoSuchFileException"
      - "そのようなファイルやディレクトリはありません"
    fault: configuration
    en: A file that the program needs is not in the image or not mounted.
    ja: 必要なファイルがイメージにないか、マウントされていません。
    next: kubectl describe pod POD
  - codes: ["EISDIR", "ENOTDIR", "ELOOP", "ENAMETOOLONG"]
    says:
      - ": is a directory"
      - "] Is a directory"
      - "(Is a directory)"
      - ": not a directory"
      - "] Not a directory"
      - "too many levels of symbolic links"
      - "file name too long"
    fault: configuration
    en: A path is not the kind of file that the program expects, often because of a wrong mount.
    ja: パスの種類や形式が想定と異なります。多くの場合、マウント設定の誤りが原因です。
    next: kubectl describe pod POD
  - codes: ["EBUSY", "ETXTBSY", "EXDEV", "ENOLCK"]
    says:
      - "device or resource busy"
      - "text file busy"
      - "cross-device link"
      - "no locks available"
    fault: volume
    en: A file cannot be moved, replaced or locked, because it is in use or because of how it is mounted.
    ja: 使用中であるかマウント方法の制約により、ファイルを移動、置換、またはロックできません。
    next: kubectl exec POD -- cat /proc/mounts
  - codes: ["ENOEXEC"]
    says:
      - "exec format error"
      - "実行形式エラー"
    fault: configuration
    en: "The program was built for another CPU architecture, or a script lacks its #! line."
    ja: "別の CPU アーキテクチャ向けのプログラムか、スクリプトに #! の行がありません。"
    next: kubectl get nodes -L kubernetes.io/arch
  - codes: ["missing-library"]
    says:
      - "error while loading shared libraries"
      - "Error loading shared library"
      - "version `GLIBC_*not found"
      - "executable file not found in"
    fault: configuration
    en: The image lacks a program or shared library that is needed.
    ja: 必要なプログラムまたは共有ライブラリがイメージにありません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["E2BIG", "EMSGSIZE"]
    says:
      - "argument list too long"
      - ": message too long"
      - "] Message too long"
    fault: program
    en: The program passes more data in one call than the kernel accepts.
    ja: 1 回の呼び出しで渡すデータが、カーネルの上限を超えています。
    next: kubectl logs POD --tail=200
  - codes: ["EBADF", "ENOTSOCK"]
    says:
      - "bad file descriptor"
      - "不正なファイル記述子です"
    fault: program
    en: The program uses a file or socket that is already closed.
    ja: すでに閉じられたファイルまたはソケットを使用しています。
    next: kubectl logs POD --tail=200
  - codes: ["native-crash"]
    says:
      - "segmentation fault"
      - "(core dumped)"
      - "double free or corruption"
      - "stack smashing detected"
    fault: program
    en: The process crashed in native code.
    ja: プロセスがネイティブコード内でクラッシュしました。
    next: kubectl logs POD --previous --tail=100
  - codes: ["EADDRINUSE"]
    says:
      - "address already in use"
      - "address in use"
      - "アドレスは既に使用中です"
    fault: configuration
    en: Another process in the pod or on the node already listens on the port.
    ja: 同じ Pod またはノードの別のプロセスが、そのポートを使用しています。
    next: kubectl describe pod POD
  - codes: ["EADDRNOTAVAIL"]
    says:
      - "cannot assign requested address"
      - "address not available"
      - "要求アドレスに割り当てられません"
    fault: network
    en: The process has run out of source ports, or uses an address that the pod does not have.
    ja: 送信元ポートが枯渇しているか、Pod にないアドレスを使おうとしています。
    next: kubectl exec POD -- cat /proc/net/sockstat
  - codes: ["EAFNOSUPPORT"]
    says:
      - "address family not supported"
    fault: configuration
    en: The program uses IPv6 or IPv4 where the pod does not have it.
    ja: Pod で利用できない IPv6 または IPv4 を使おうとしています。
    next: kubectl describe pod POD
  - codes: ["ENOBUFS"]
    says:
      - "no buffer space available"
    fault: network
    en: The kernel has run out of network buffers.
    ja: カーネルのネットワークバッファーが不足しています。
    next: kubectl exec POD -- cat /proc/net/sockstat
  - codes: ["ECONNREFUSED"]
    says:
      - "connection refused"
      - "Couldn't connect to server"
      - "接続を拒否されました"
    fault: network
    en: Nothing listens at the address, or the Service has no ready pod.
    ja: 接続先で待ち受けているプロセスがないか、Service に Ready な Pod がありません。
    next: kubectl get endpointslices
  - codes: ["ECONNRESET", "ECONNABORTED", "ENETRESET"]
    says:
      - "connection reset"
      - "software caused connection abort"
      - "Empty reply from server"
      - "接続が相手からリセットされました"
    fault: network
    en: The other side or something in between cut the connection.
    ja: 接続先または途中の機器が接続を切断しました。
    next: kubectl get pods -o wide
  - codes: ["EPIPE", "ENOTCONN"]
    says:
      - "broken pipe"
      - "transport endpoint is not connected"
    fault: network
    en: The program used a connection that the other side had already closed.
    ja: 相手がすでに閉じた接続を使おうとしました。
    next: kubectl get pods -o wide
  - codes: ["ETIMEDOUT"]
    says:
      - "connection timed out"
      - "operation timed out"
      - "connect timed out"
      - "i/o timeout"
      - "接続がタイムアウトしました"
    fault: network
    en: The other side does not answer, because it is overloaded or packets are dropped.
    ja: 接続先が応答しません。過負荷か、パケットが破棄されている可能性があります。
    next: kubectl get networkpolicies
  - codes: ["EHOSTUNREACH", "ENETUNREACH", "EHOSTDOWN", "ENETDOWN"]
    says:
      - "no route to host"
      - "host is unreachable"
      - "network is unreachable"
      - "network unreachable"
      - "network is down"
      - "ホストへの経路がありません"
      - "ネットワークに届きません"
    fault: network
    en: There is no path to the address, as when its pod or node is gone.
    ja: 接続先への経路がありません。Pod やノードがなくなっている可能性があります。
    next: kubectl get endpointslices
  - codes: ["ENOTFOUND", "EAI_NONAME", "EAI_NODATA"]
    says:
      - "no such host"
      - "name or service not known"
      - "name does not resolve"
      - "no address associated with hostname"
      - "UnknownHostException"
      - "could not resolve host"
      - "名前またはサービスが不明です"
    fault: network
    en: The host name is not found in DNS.
    ja: ホスト名が DNS で見つかりません。
    next: kubectl get services
  - codes: ["EAI_AGAIN", "EAI_FAIL"]
    says:
      - "temporary failure in name resolution"
      - "server misbehaving"
      - "lookup *: i/o timeout"
      - "lookup * on *:53: *connection refused"
      - "[Errno -3] Try again"
      - "名前解決に一時的に失敗しました"
    fault: network
    en: The DNS server fails or does not answer.
    ja: DNS サーバーがエラーを返すか、応答しません。
    next: kubectl get pods --all-namespaces -l k8s-app=kube-dns
