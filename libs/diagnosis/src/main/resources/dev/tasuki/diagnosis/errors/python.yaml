# Python's built-in exceptions, and the failures that gunicorn, uWSGI, Django, Celery and Alembic report.
software: Python
rows:
  - codes: ["out-of-memory"]
    says:
      - "MemoryError"
    fault: program
    en: Python could not get the memory that the code asked for.
    ja: Python が必要なメモリを確保できませんでした。
    next: kubectl top pod POD --containers
  - codes: ["missing-key"]
    says:
      - "KeyError"
      - "IndexError"
    fault: program
    en: The code reads a key or index that is not there.
    ja: コードが存在しないキーまたはインデックスを参照しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["missing-variable"]
    says:
      - "os.environ[*KeyError"
      - "ImproperlyConfigured: Set the * environment variable"
      - "UndefinedValueError"
      - "validation error* for Settings"
    fault: configuration
    en: An environment variable or setting that the program needs is missing or invalid.
    ja: プログラムに必要な環境変数または設定がないか、値が不正です。
    next: kubectl describe pod POD
  - codes: ["missing-attribute"]
    says:
      - "AttributeError"
      - "'NoneType' object"
    fault: program
    en: The code uses an attribute that the value lacks, often because the value is None.
    ja: 値にない属性を参照しています。多くの場合、値が None です。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["wrong-type"]
    says:
      - "TypeError: * argument"
      - "TypeError: * operand"
      - "TypeError: * object is not"
      - "TypeError: * not supported between"
      - "TypeError: can only"
      - "is not JSON serializable"
      - "TypeError: * indices must be"
      - "TypeError: unhashable"
    fault: program
    en: A value or call has another type or shape than the code assumes.
    ja: 値の型または呼び出し方が、コードの想定と異なります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["bad-value"]
    says:
      - "ValueError"
      - "ZeroDivisionError"
      - "OverflowError"
      - "AssertionError"
      - "NotImplementedError"
    fault: program
    en: The code met a value or case that it does not handle.
    ja: コードが想定していない値または条件を処理しました。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["undefined-name"]
    says:
      - "NameError"
      - "UnboundLocalError"
    fault: program
    en: The code uses a name that is not defined.
    ja: コードが未定義の名前を参照しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["import-failed"]
    says:
      - "ModuleNotFoundError"
      - "ImportError"
    fault: program
    en: A module is not in the image, or its version does not fit.
    ja: モジュールがイメージにないか、バージョンが合っていません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["syntax"]
    says:
      - "SyntaxError: invalid syntax"
      - "IndentationError"
      - "TabError"
    fault: program
    en: A source file is not valid in this version of Python.
    ja: このバージョンの Python では、ソースファイルが構文エラーになります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["recursion"]
    says:
      - "RecursionError"
    fault: program
    en: The code recurses too deeply or without end.
    ja: 再帰呼び出しが深すぎるか、終了しません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["encoding"]
    says:
      - "UnicodeDecodeError"
      - "UnicodeEncodeError"
    fault: program
    en: Text is in another encoding than the code assumes.
    ja: テキストの文字コードが、コードの想定と異なります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["not-json"]
    says:
      - "JSONDecodeError"
    fault: server
    symptom: true
    en: The program expected JSON and got something else, such as an error page or an empty body.
    ja: JSON ではないデータ (エラーページや空のボディなど) を受け取りました。
    next: kubectl logs POD --tail=200
  - codes: ["no-threads"]
    says:
      - "can't start new thread"
    fault: program
    en: The process has reached its limit of threads.
    ja: プロセスがスレッド数の上限に達しています。
    next: kubectl exec POD -- cat /proc/1/status
  - codes: ["event-loop"]
    says:
      - "Event loop is closed"
      - "event loop is already running"
      - "attached to a different loop"
      - "SynchronousOnlyOperation"
      - "MissingGreenlet"
    fault: program
    en: The code mixes event loops, or synchronous and asynchronous calls, wrongly.
    ja: イベントループ、または同期処理と非同期処理の使い方に誤りがあります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["crashed"]
    says:
      - "Fatal Python error"
    fault: program
    en: The Python interpreter crashed or could not start.
    ja: Python インタープリターがクラッシュしたか、起動できませんでした。
    next: kubectl logs POD --previous --tail=100
  - codes: ["timeout"]
    says:
      - "exceptions.ReadTimeout"
      - "httpx.ReadTimeout"
      - "ReadTimeoutError"
      - "Read timed out. (read timeout"
      - "exceptions.ConnectTimeout"
      - "httpx.ConnectTimeout"
      - "asyncio.exceptions.TimeoutError"
      - "TimeoutError: timed out"
    fault: network
    symptom: true
    en: A call did not finish within its timeout.
    ja: 呼び出しがタイムアウトまでに完了しませんでした。
    next: kubectl top pods
  - codes: ["disconnected"]
    says:
      - "RemoteDisconnected"
      - "ServerDisconnectedError"
      - "ChunkedEncodingError"
      - "Server disconnected without sending a response"
    fault: network
    en: The other side closed the connection before it finished answering.
    ja: 応答の途中で、接続先が接続を閉じました。
    next: kubectl get pods -o wide
  - codes: ["bad-url"]
    says:
      - "exceptions.MissingSchema"
      - "No connection adapters were found"
      - "httpx.UnsupportedProtocol"
      - "Could not parse SQLAlchemy URL"
      - "Can't load plugin: sqlalchemy.dialects"
    fault: configuration
    en: A URL is empty or malformed, usually because of a missing or wrong setting.
    ja: URL が空か、形式が誤っています。多くの場合、設定の漏れや誤りが原因です。
    next: kubectl describe pod POD
  - codes: ["worker-timeout"]
    says:
      - "WORKER TIMEOUT (pid"
      - "HARAKIRI ON WORKER"
    fault: program
    symptom: true
    en: A worker was killed because a request took too long, often while it waited for a dependency.
    ja: リクエストの処理が長すぎて、ワーカーが強制終了されました。多くの場合、依存先の応答待ちが原因です。
    next: kubectl logs POD --tail=200
  - codes: ["worker-killed"]
    says:
      - "was sent SIGKILL"
      - "was sent SIGSEGV"
      - "was terminated due to signal 9"
      - "DAMN ! worker * died"
      - "WorkerLostError"
      - "BrokenProcessPool"
    fault: program
    symptom: true
    en: A worker process was killed, usually by the memory limit or after a timeout.
    ja: ワーカープロセスが強制終了されました。多くの場合、メモリ上限かタイムアウトが原因です。
    next: kubectl top pod POD --containers
  - codes: ["boot-failed"]
    says:
      - "Worker failed to boot"
      - "Exception in worker process"
      - "no python application found"
      - "unable to load app 0"
      - "Application startup failed"
    fault: program
    symptom: true
    en: The server could not load the application; the exception before this line says why.
    ja: サーバーがアプリケーションを読み込めませんでした。原因は直前の例外に出ています。
    next: kubectl logs POD --previous --tail=100
  - codes: ["app-not-found"]
    says:
      - "Failed to find attribute * in"
      - "App failed to load"
      - "Error loading ASGI app"
      - "Unable to load celery application"
    fault: configuration
    en: The start command names an application that cannot be found.
    ja: 起動コマンドで指定されたアプリケーションが見つかりません。
    next: kubectl describe pod POD
  - codes: ["listen-queue"]
    says:
      - "uWSGI listen queue of socket * full"
    fault: program
    symptom: true
    en: All uWSGI workers are busy, and the queue of connections is full.
    ja: uWSGI のワーカーがすべて使用中で、接続待ちのキューがあふれています。
    next: kubectl top pods
  - codes: ["django-settings"]
    says:
      - "ImproperlyConfigured"
      - "SystemCheckError"
    fault: configuration
    en: A Django setting is missing or wrong.
    ja: Django の設定がないか、誤っています。
    next: kubectl describe pod POD
  - codes: ["django-host"]
    says:
      - "Invalid HTTP_HOST header"
      - "DisallowedHost"
    fault: configuration
    symptom: true
    en: Django rejects a host name that is not in ALLOWED_HOSTS, which also affects probes.
    ja: ALLOWED_HOSTS にないホスト名を Django が拒否しています。プローブも対象になります。
    next: kubectl describe pod POD
  - codes: ["django-template"]
    says:
      - "TemplateDoesNotExist"
      - "TemplateSyntaxError"
      - "NoReverseMatch"
      - "Missing staticfiles manifest entry"
      - "TemplateNotFound"
    fault: program
    en: A template, URL name or static file is missing or broken in this build.
    ja: このビルドのテンプレート、URL 名、または静的ファイルがないか、誤っています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["django-migrations"]
    says:
      - "unapplied migration(s)"
      - "InconsistentMigrationHistory"
      - "Conflicting migrations detected"
      - "exceptions.NodeNotFoundError"
    fault: configuration
    en: The Django migrations of this build do not match the database.
    ja: このビルドの Django マイグレーションが、データベースと一致しません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["alembic-revision"]
    says:
      - "Can't locate revision identified by"
      - "Multiple head revisions are present"
      - "Target database is not up to date"
    fault: configuration
    en: The Alembic revisions of this build do not match the database, as after a rollback.
    ja: このビルドの Alembic リビジョンが、データベースと一致しません。切り戻し後によく起こります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["celery-unregistered"]
    says:
      - "Received unregistered task of type"
      - "celery.exceptions.NotRegistered"
      - "Refusing to deserialize untrusted content"
    fault: configuration
    en: The Celery worker does not know a task or its format, so it differs from the sender.
    ja: Celery のワーカーがタスクまたはその形式を認識できません。送信側と構成が異なります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["celery-time-limit"]
    says:
      - "TimeLimitExceeded"
      - "SoftTimeLimitExceeded"
      - "time limit (*) exceeded for"
      - "MaxRetriesExceededError"
    fault: program
    symptom: true
    en: A Celery task ran out of time or retries.
    ja: Celery のタスクが、制限時間またはリトライ回数を超えました。
    next: kubectl logs POD --tail=200
  - codes: ["celery-broker"]
    says:
      - "consumer: Cannot connect to"
      - "Connection to broker lost"
    fault: network
    symptom: true
    en: The Celery worker has no connection to its broker.
    ja: Celery のワーカーがブローカーに接続できません。
    next: kubectl get endpointslices
  - codes: ["bad-request"]
    says:
      - "Forbidden (CSRF cookie not set"
      - "Invalid HTTP request received"
      - "Invalid request from ip="
    fault: input
    en: A client sent a request that is malformed or lacks a token.
    ja: クライアントのリクエストが不正な形式か、トークンがありません。
