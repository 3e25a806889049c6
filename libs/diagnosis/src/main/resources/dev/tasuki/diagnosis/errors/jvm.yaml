# Errors and exceptions of the JDK, and the failures that Spring Boot, Flyway and Liquibase report.
software: JVM
rows:
  - codes: ["heap-full"]
    says:
      - "OutOfMemoryError: Java heap space"
      - "GC overhead limit exceeded"
      - "Requested array size exceeds VM limit"
      - "java.lang.OutOfMemoryError"
    fault: program
    en: The JVM has run out of heap, because of a leak, a large request or too low a limit.
    ja: JVM のヒープが不足しています。メモリリーク、大きなリクエスト、または上限の不足が考えられます。
    next: kubectl top pod POD --containers
  - codes: ["metaspace-full"]
    says:
      - "java.lang.OutOfMemoryError: Metaspace"
      - "java.lang.OutOfMemoryError: Compressed class space"
      - "CodeCache is full"
    fault: program
    en: The JVM has no room left for classes or compiled code.
    ja: クラスやコンパイル済みコードを置く JVM の領域が不足しています。
    next: kubectl exec POD -- jcmd 1 VM.flags
  - codes: ["direct-memory-full"]
    says:
      - "OutOfMemoryError: Direct buffer memory"
      - "OutOfMemoryError: Cannot reserve * bytes of direct buffer memory"
      - "OutOfDirectMemoryError"
      - "LEAK: ByteBuf.release() was not called"
    fault: program
    en: The JVM's direct buffers are used up or are leaking.
    ja: JVM のダイレクトバッファーが枯渇しているか、リークしています。
    next: kubectl top pod POD --containers
  - codes: ["no-threads"]
    says:
      - "unable to create native thread"
      - "unable to create new native thread"
      - "Failed to start the native thread"
    fault: program
    en: The JVM cannot start another thread, because threads leak or a process or memory limit is reached.
    ja: JVM がスレッドを作成できません。スレッドのリークか、プロセス数やメモリの上限が原因です。
    next: kubectl exec POD -- cat /proc/1/status
  - codes: ["native-memory"]
    says:
      - "insufficient memory for the Java Runtime Environment"
      - "Could not reserve enough space for"
    fault: configuration
    en: The JVM cannot get the memory that its settings ask for.
    ja: JVM が、設定された量のメモリを確保できません。
    next: kubectl describe pod POD
  - codes: ["crashed"]
    says:
      - "A fatal error has been detected by the Java Runtime Environment"
    fault: program
    en: The JVM crashed in native code.
    ja: JVM がネイティブコード内でクラッシュしました。
    next: kubectl logs POD --previous --tail=100
  - codes: ["bad-options"]
    says:
      - "Unrecognized VM option"
      - "Could not create the Java Virtual Machine"
      - "Error occurred during initialization of VM"
      - "Invalid maximum heap size"
      - "Initial heap size set to a larger value"
      - "Error opening zip file or JAR manifest missing"
    fault: configuration
    en: The JVM cannot start with the options that it was given.
    ja: 指定されたオプションでは JVM を起動できません。
    next: kubectl describe pod POD
  - codes: ["no-main"]
    says:
      - "Unable to access jarfile"
      - "Could not find or load main class"
      - "no main manifest attribute"
    fault: configuration
    en: The jar or main class of the start command is not in the image.
    ja: 起動コマンドで指定された jar またはメインクラスがイメージにありません。
    next: kubectl describe pod POD
  - codes: ["class-version"]
    says:
      - "UnsupportedClassVersionError"
    fault: program
    en: The code was compiled for a newer Java than the image has.
    ja: イメージの Java より新しいバージョン向けにコンパイルされています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["class-missing"]
    says:
      - "ClassNotFoundException"
      - "NoClassDefFoundError"
      - "NoSuchMethodError"
      - "NoSuchFieldError"
      - "AbstractMethodError"
      - "IncompatibleClassChangeError"
      - "UnsatisfiedLinkError"
      - "InaccessibleObjectException"
    fault: program
    en: A class, method or native library cannot be loaded, usually because library versions do not match.
    ja: クラス、メソッド、またはネイティブライブラリを読み込めません。多くの場合、ライブラリのバージョン不一致が原因です。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["static-initializer"]
    says:
      - "ExceptionInInitializerError"
    fault: program
    symptom: true
    en: A class failed while it was being initialized.
    ja: クラスの初期化中にエラーが発生しました。
    next: kubectl logs POD --tail=200
  - codes: ["stack-overflow"]
    says:
      - "StackOverflowError"
    fault: program
    en: The code recurses too deeply or without end.
    ja: 再帰呼び出しが深すぎるか、終了しません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["null-pointer"]
    says:
      - "NullPointerException"
    fault: program
    en: The code uses a value that is null.
    ja: コードが null の値を参照しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["out-of-bounds"]
    says:
      - "IndexOutOfBoundsException"
      - "ArrayIndexOutOfBoundsException"
      - "StringIndexOutOfBoundsException"
      - "No value present"
    fault: program
    en: The code reads an element that is not there.
    ja: コードが存在しない要素を参照しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["bad-value"]
    says:
      - "ClassCastException"
      - "NumberFormatException"
      - "ArithmeticException"
      - "DateTimeParseException"
    fault: program
    en: The code met a value of a type or form that it does not handle.
    ja: コードが想定していない型または形式の値を処理しました。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["illegal-state"]
    says:
      - "IllegalStateException"
      - "IllegalArgumentException"
      - "UnsupportedOperationException"
    fault: program
    symptom: true
    en: The code was called with an argument or in a state that it does not accept.
    ja: 想定していない引数または状態でコードが呼び出されました。
    next: kubectl logs POD --tail=200
  - codes: ["concurrent-modification"]
    says:
      - "ConcurrentModificationException"
    fault: program
    en: A collection was changed while the code went through it.
    ja: 反復処理の途中でコレクションが変更されました。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["deadlock"]
    says:
      - "Found one Java-level deadlock"
    fault: program
    en: Threads wait for each other's locks and cannot continue.
    ja: スレッドが互いのロックを待ち、処理が進みません。
    next: kubectl exec POD -- jcmd 1 Thread.print
  - codes: ["timeout"]
    says:
      - "SocketTimeoutException"
      - "HttpTimeoutException"
      - "ReadTimeoutException"
      - "concurrent.TimeoutException"
    fault: network
    symptom: true
    en: A call did not finish within its timeout.
    ja: 呼び出しがタイムアウトまでに完了しませんでした。
    next: kubectl top pods
  - codes: ["json-mismatch"]
    says:
      - "UnrecognizedPropertyException"
      - "InvalidDefinitionException"
      - "InvalidClassException"
    fault: program
    en: Data does not fit the class that it is mapped to, as when two versions disagree on a format.
    ja: データが変換先のクラスに合いません。バージョン間の形式の不一致が考えられます。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["start-failed"]
    says:
      - "APPLICATION FAILED TO START"
      - "Application run failed"
      - "BeanCreationException"
      - "UnsatisfiedDependencyException"
      - "ApplicationContextException"
    fault: program
    symptom: true
    en: Spring could not start the application; the last "Caused by" says why.
    ja: Spring がアプリケーションを起動できませんでした。原因は最後の Caused by に出ています。
    next: kubectl logs POD --previous --tail=100
  - codes: ["bean-wiring"]
    says:
      - "NoSuchBeanDefinitionException"
      - "NoUniqueBeanDefinitionException"
      - "BeanCurrentlyInCreationException"
      - "BeanDefinitionOverrideException"
      - "required a bean of type * that could not be found"
      - "application context form a cycle"
    fault: program
    en: A Spring bean is missing, ambiguous or part of a cycle.
    ja: Spring の Bean が存在しないか、重複または循環しています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["property-missing"]
    says:
      - "Could not resolve placeholder"
      - "ConfigDataResourceNotFoundException"
      - "Config data resource * does not exist"
    fault: configuration
    en: A property, variable or file that Spring needs is not set or not there.
    ja: Spring が必要とするプロパティ、環境変数、またはファイルがありません。
    next: kubectl describe pod POD
  - codes: ["property-invalid"]
    says:
      - "Failed to bind properties under"
      - "BindValidationException"
      - "InvalidConfigDataPropertyException"
      - "snakeyaml.scanner.ScannerException"
      - "snakeyaml.parser.ParserException"
    fault: configuration
    en: A setting has a value or syntax that the application cannot read.
    ja: 設定の値または構文に誤りがあり、アプリケーションが読み込めません。
    next: kubectl describe pod POD
  - codes: ["datasource-missing"]
    says:
      - "Failed to configure a DataSource"
      - "No suitable driver"
      - "Failed to determine a suitable driver class"
      - "claims to not accept jdbcUrl"
    fault: configuration
    en: The JDBC URL is missing or wrong, or no driver accepts it.
    ja: JDBC URL が未設定か誤っているか、対応するドライバーがありません。
    next: kubectl describe pod POD
  - codes: ["port-in-use"]
    says:
      - "Port * was already in use"
      - "PortInUseException"
    fault: configuration
    en: Another process already listens on the web server's port.
    ja: Web サーバーのポートを別のプロセスが使用しています。
    next: kubectl describe pod POD
  - codes: ["schema-mismatch"]
    says:
      - "Schema-validation: missing"
      - "Schema-validation: wrong column type"
      - "Schema validation: missing"
    fault: caller
    en: The database schema does not match the entities, so a migration is probably missing.
    ja: スキーマがエンティティと一致しません。マイグレーションが未適用の可能性があります。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["lazy-loading"]
    says:
      - "LazyInitializationException"
    fault: program
    en: The code loads a Hibernate association after its session was closed.
    ja: セッションの終了後に Hibernate の関連を読み込もうとしています。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["flyway-validation"]
    says:
      - "Migration checksum mismatch"
      - "FlywayValidateException"
      - "Detected applied migration not resolved locally"
      - "Detected resolved migration not applied"
      - "Found more than one migration with version"
      - "but no schema history table"
    fault: configuration
    en: The Flyway migrations in this build do not match the history in the database.
    ja: このビルドの Flyway マイグレーションが、データベースの履歴と一致しません。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["migration-failed"]
    says:
      - "FlywayMigrateException"
      - "Detected failed migration to version"
      - "Migration of schema * failed"
      - "Migration failed for changeset"
      - "Migration failed for change set"
    fault: program
    symptom: true
    en: A database migration failed and may be partly applied.
    ja: マイグレーションが失敗しました。一部だけ適用されている可能性があります。
    next: kubectl logs POD --previous --tail=100
  - codes: ["liquibase-lock"]
    says:
      - "Could not acquire change log lock"
    fault: server
    en: Liquibase's lock is taken, often by a pod that was killed during a migration.
    ja: Liquibase のロックが解放されていません。多くの場合、マイグレーション中に停止した Pod が原因です。
    next: kubectl get pods -o wide
  - codes: ["liquibase-checksum"]
    says:
      - "changesets check sum"
      - "change sets check sum"
      - "liquibase.exception.ValidationFailedException"
    fault: configuration
    en: The Liquibase changelog fails validation, usually because an applied changeset was edited.
    ja: Liquibase の検証に失敗しました。多くの場合、適用済みの changeset の変更が原因です。
    next: kubectl get replicasets -o wide --sort-by=.metadata.creationTimestamp
  - codes: ["request-too-large"]
    says:
      - "MaxUploadSizeExceededException"
      - "Request header is too large"
      - "Exceeded limit on max bytes to buffer"
    fault: configuration
    en: A request or response exceeds a size limit of the application.
    ja: リクエストまたはレスポンスが、アプリケーションのサイズ上限を超えています。
    next: kubectl logs POD --tail=200
  - codes: ["bad-request"]
    says:
      - "Resolved [*MethodArgumentNotValidException"
      - "Resolved [*HttpMessageNotReadableException"
      - "Resolved [*MethodArgumentTypeMismatchException"
      - "MissingServletRequestParameterException"
      - "HttpRequestMethodNotSupportedException"
      - "NoResourceFoundException"
      - "Invalid character found in method name"
      - "Invalid character found in the request target"
    fault: input
    en: A client's request was invalid or asked for an unknown path.
    ja: クライアントのリクエストが不正か、存在しないパスへの要求でした。
