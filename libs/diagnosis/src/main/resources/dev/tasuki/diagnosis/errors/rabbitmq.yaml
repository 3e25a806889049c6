# The codes are the reply codes of AMQP 0-9-1.
software: RabbitMQ
ports: [5672, 5671]
code-forms: ["reply-code={}", "Exception ({}) Reason", "ClosedByBroker: ({}", "closed by server: {}"]
rows:
  - codes: ["memory-alarm"]
    says:
      - memory resource limit alarm set
      - vm_memory_high_watermark set. Memory used
      - blocked*low on memory
    fault: server
    en: RabbitMQ is above its memory watermark and blocks all publishers, often because queues have backed up.
    ja: RabbitMQ のメモリ使用量がしきい値を超え、すべてのパブリッシャーをブロックしています。キューの滞留がよくある原因です。
    next: rabbitmq-diagnostics memory_breakdown
  - codes: ["disk-alarm"]
    says:
      - disk resource limit alarm set
      - Free disk space is insufficient. Free bytes
      - blocked*low on disk
    fault: volume
    en: RabbitMQ has less free disk space than its limit and blocks all publishers.
    ja: ディスクの空き容量が下限を下回り、RabbitMQ がすべてのパブリッシャーをブロックしています。
    next: rabbitmq-diagnostics alarms
  - codes: ["publishers-blocked"]
    says:
      - Publishers will be blocked until this alarm clears
      - ConnectionBlockedTimeout
    fault: server
    symptom: true
    en: RabbitMQ blocks publishers because of a memory or disk alarm.
    ja: メモリまたはディスクのアラームにより、RabbitMQ がパブリッシャーをブロックしています。
    next: rabbitmq-diagnostics alarms
  - codes: ["connection-limit"]
    says:
      - NOT_ALLOWED - *connection limit (*) is reached
      - connection limit (*) is reached
      - file descriptor limit alarm set
    fault: connections
    en: RabbitMQ has reached a connection limit of the node, the virtual host or the user.
    ja: RabbitMQ がノード、仮想ホスト、ユーザーのいずれかの接続数上限に達しています。
    next: rabbitmqctl list_connections user peer_host channels
  - codes: ["channel-limit"]
    says:
      - has reached the negotiated channel_max
      - NoFreeChannels
      - The channelMax limit is reached
      - channel id space exhausted
      - No channels left to allocate
    fault: caller
    en: The connection has no channels left; the client probably does not close them.
    ja: 接続のチャネル数が上限に達しています。クライアントのクローズ漏れが考えられます。
    next: rabbitmqctl list_connections user peer_host channels
  - codes: ["login-refused"]
    says:
      - Login was refused using authentication mechanism
      - PLAIN login refused
      - AMQPLAIN login refused
      - ProbableAuthenticationError
      - PossibleAuthenticationFailureException
      - username or password not allowed
      - can only connect via localhost
    fault: credentials
    en: RabbitMQ rejected the user name or password; the guest user works only from localhost.
    ja: RabbitMQ がユーザー名またはパスワードを拒否しました。guest ユーザーは localhost からのみ使用できます。
    next: rabbitmqctl list_users
  - codes: ["403"]
    says:
      - ACCESS_REFUSED -
      - access to vhost '*' refused for user
      - channel exception access_refused
      - no access to this vhost
    fault: caller
    en: The RabbitMQ user may not use this virtual host, exchange or queue.
    ja: RabbitMQ のユーザーに、この仮想ホスト、エクスチェンジ、キューを使用する権限がありません。
    next: rabbitmqctl list_permissions -p VHOST
  - codes: ["530", "402"]
    says:
      - NOT_ALLOWED -
      - "> vhost * not found"
      - AMQP*vhost * not found
      - INVALID_PATH -
    fault: configuration
    en: RabbitMQ does not allow what the client asks for; most often the virtual host does not exist.
    ja: RabbitMQ がクライアントの要求を許可していません。多くの場合、仮想ホストが存在しません。
    next: rabbitmqctl list_vhosts
  - codes: ["404"]
    says:
      - NOT_FOUND - no queue
      - NOT_FOUND - no exchange
      - "not_found: no queue"
      - "not_found: no exchange"
    fault: configuration
    en: The queue or exchange that the client uses does not exist in this virtual host.
    ja: クライアントが使用するキューまたはエクスチェンジが、この仮想ホストに存在しません。
    next: rabbitmqctl list_queues -p VHOST name messages_ready messages_unacknowledged consumers
  - codes: ["queue-down"]
    says:
      - of durable queue '*' in vhost '*' is down or inaccessible
      - NOT_FOUND - failed to perform operation on queue
      - NOT_FOUND - queue '*' in vhost '*' process is stopped
      - has crashed and failed to restart
      - "access to vhost '*' refused for user '*': vhost '*' is down"
    fault: server
    en: A queue or virtual host is unavailable because its node or process is down.
    ja: ノードまたはプロセスが停止しているため、キューまたは仮想ホストを利用できません。
    next: rabbitmqctl cluster_status
  - codes: ["405"]
    says:
      - RESOURCE_LOCKED -
      - cannot obtain exclusive access to locked queue
      - ACCESS_REFUSED - queue '*' in vhost '*' in exclusive use
    fault: caller
    en: Another connection holds this queue exclusively, as when several replicas use one queue name.
    ja: 別の接続がこのキューを排他的に使用しています。複数のレプリカが同じキュー名を使う場合などに発生します。
    next: rabbitmqctl list_queues name exclusive owner_pid
  - codes: ["406"]
    says:
      - PRECONDITION_FAILED -
      - channel exception precondition_failed
    fault: caller
    en: RabbitMQ closed a channel because the request does not fit the broker's state.
    ja: リクエストがブローカーの状態と合わないため、RabbitMQ がチャネルを閉じました。
    next: rabbitmqctl list_queues -p VHOST name messages_ready messages_unacknowledged consumers
  - codes: ["inequivalent-arg"]
    says:
      - PRECONDITION_FAILED - inequivalent arg
      - "precondition_failed: inequivalent arg '*' for * in vhost"
      - inequivalent arg '*' for * in vhost
    fault: configuration
    en: The client declares a queue or exchange with other settings than the existing one has.
    ja: クライアントが、既存のものとは異なる設定でキューまたはエクスチェンジを宣言しています。
    next: rabbitmqctl list_queues name durable auto_delete arguments
  - codes: ["unknown-delivery-tag"]
    says:
      - PRECONDITION_FAILED - unknown delivery tag
      - "precondition_failed: unknown delivery tag"
    fault: caller
    en: The consumer acknowledges a message twice or on the wrong channel.
    ja: コンシューマーが ack を二重に、または別のチャネルで送信しています。
    next: rabbitmqctl list_channels name messages_unacknowledged
  - codes: ["consumer-timeout"]
    says:
      - PRECONDITION_FAILED - delivery acknowledgement on channel
      - delivery acknowledgement on channel * timed out
    fault: caller
    en: A consumer held a message longer than consumer_timeout without acknowledging it, so its channel was closed.
    ja: コンシューマーが consumer_timeout を超えて ack を返さなかったため、チャネルが閉じられました。
    next: rabbitmqctl list_queues -p VHOST name messages_ready messages_unacknowledged consumers
  - codes: ["311"]
    says:
      - PRECONDITION_FAILED - message size * is larger than
      - message size * is larger than configured max size
      - CONTENT_TOO_LARGE -
    fault: configuration
    en: A message is larger than RabbitMQ's max_message_size.
    ja: メッセージが RabbitMQ の max_message_size を超えています。
    next: rabbitmq-diagnostics environment
  - codes: ["312", "313"]
    says:
      - unroutable message(s) returned
      - replyText=NO_ROUTE
      - 312*NO_ROUTE
      - 313*NO_CONSUMERS
    fault: configuration
    en: Published messages reach no queue because no binding matches their routing key.
    ja: ルーティングキーに一致するバインディングがなく、メッセージがどのキューにも届いていません。
    next: rabbitmqctl list_bindings
  - codes: ["publish-nacked"]
    says:
      - message(s) NACKed
      - "Error: message nacked"
      - "IOException: nacks received"
    fault: server
    en: RabbitMQ refused published messages, usually because the queue is at its length limit.
    ja: RabbitMQ がメッセージの受け付けを拒否しました。多くの場合、キューが長さの上限に達しています。
    next: rabbitmqctl list_queues -p VHOST name messages_ready messages_unacknowledged consumers
  - codes: ["506"]
    says:
      - RESOURCE_ERROR -
      - "PRECONDITION_FAILED - cannot declare queue '*': queue limit"
    fault: server
    en: RabbitMQ has run out of a resource, such as the number of queues allowed.
    ja: キュー数の上限など、RabbitMQ のリソースが不足しています。
    next: rabbitmqctl list_vhost_limits --global
  - codes: ["501", "502", "503", "505"]
    says:
      - FRAME_ERROR -
      - COMMAND_INVALID -
      - CHANNEL_ERROR -
      - UNEXPECTED_FRAME -
      - connection exception frame_error
      - connection exception unexpected_frame
      - connection exception channel_error
    fault: caller
    en: The client breaks the AMQP protocol, often by sharing a channel between threads.
    ja: クライアントが AMQP プロトコルに違反しています。スレッド間でのチャネルの共有がよくある原因です。
    next: rabbitmqctl list_connections user client_properties
  - codes: ["540"]
    says:
      - PRECONDITION_FAILED - unknown exchange type
      - COMMAND_INVALID - unknown exchange type
      - "precondition_failed: unknown exchange type 'x-"
      - unknown exchange type '*'
      - "channel exception precondition_failed: unknown exchange type"
      - connection exception not_implemented
    fault: configuration
    en: The client uses an exchange type or feature that this broker lacks; a plugin may be disabled.
    ja: クライアントが、このブローカーにないエクスチェンジ種別や機能を使用しています。プラグインが無効な可能性があります。
    next: rabbitmq-plugins list
  - codes: ["541"]
    says:
      - connection exception internal_error
      - 541*INTERNAL_ERROR -
    fault: server
    symptom: true
    en: RabbitMQ closed a connection after an internal error; its log has the details.
    ja: 内部エラーにより RabbitMQ が接続を閉じました。詳細はブローカーのログにあります。
    next: rabbitmqctl cluster_status
  - codes: ["320"]
    says:
      - CONNECTION_FORCED -
      - broker forced connection closure
    fault: server
    symptom: true
    en: RabbitMQ closed the connection because the node is stopping or an operator closed it.
    ja: ノードの停止または管理者の操作により、RabbitMQ が接続を閉じました。
    next: rabbitmqctl cluster_status
  - codes: ["missed-heartbeats"]
    says:
      - missed heartbeats from client
      - MissedHeartbeatException
      - AMQPHeartbeatTimeout
      - Too many heartbeats missed
    fault: network
    symptom: true
    en: Heartbeats stopped, so the connection was closed; the client may be blocked or the network down.
    ja: ハートビートが途絶え、接続が閉じられました。クライアントの処理停止やネットワーク障害が考えられます。
    next: rabbitmqctl list_connections name timeout state
  - codes: ["partition"]
    says:
      - running_partitioned_network
      - Partial partition detected
      - Cluster minority/secondary status detected
      - rabbit on node * down
    fault: server
    en: The RabbitMQ cluster has lost a node or is split by a network partition.
    ja: RabbitMQ クラスターでノードが停止しているか、ネットワーク分断が発生しています。
    next: rabbitmqctl cluster_status
  - codes: ["waiting-for-peers"]
    says:
      - timeout_waiting_for_tables
      - Error while waiting for Mnesia tables
      - timeout_waiting_for_leader
      - thinks it's clustered with node
    fault: server
    en: A RabbitMQ node cannot start until its peers are up and agree on the cluster's members.
    ja: 他のノードが起動してクラスター構成が一致するまで、RabbitMQ ノードを起動できません。
    next: rabbitmqctl cluster_status
  - codes: ["erlang-cookie"]
    says:
      - Connection attempt from * rejected. Invalid challenge reply
      - Connection attempt from disallowed node
      - TCP connection succeeded but Erlang distribution failed
    fault: credentials
    en: RabbitMQ nodes or command-line tools do not share the same Erlang cookie.
    ja: RabbitMQ のノード間、または CLI との間で Erlang cookie が一致していません。
    next: rabbitmq-diagnostics erlang_cookie_sources
  - codes: ["data-directory"]
    says:
      - .erlang.cookie must be accessible by owner only
      - Error when reading *.erlang.cookie
      - cannot_create_mnesia_dir
      - not_a_dets_file
    fault: volume
    en: RabbitMQ will not start because files on its volume have wrong permissions or are damaged.
    ja: ボリューム上のファイルの権限が不正か破損しているため、RabbitMQ を起動できません。
    next: ls -la /var/lib/rabbitmq
  - codes: ["bad-config"]
    says:
      - failed_to_prepare_configuration
      - failed_to_parse_configuration_file
      - disabled_required_feature_flag
      - incompatible_feature_flags
      - deprecated environment variables detected
    fault: configuration
    en: RabbitMQ will not start because its configuration or feature flags do not fit this version.
    ja: 設定またはフィーチャーフラグがこのバージョンに合わないため、RabbitMQ を起動できません。
    next: kubectl logs POD --previous
  - codes: ["unreachable"]
    says:
      - AMQPConnectionError
      - AmqpConnectException
      - BrokerUnreachableException
      - Bunny::TCPConnectionFailed
      - Cannot connect to amqp://
    fault: network
    en: The client cannot open a connection to RabbitMQ.
    ja: クライアントが RabbitMQ に接続できません。
    next: rabbitmq-diagnostics check_port_connectivity
  - codes: ["connection-lost", "504"]
    says:
      - pika.exceptions.StreamLostError
      - channel/connection is not open
      - ChannelWrongStateError
      - com.rabbitmq.client.AlreadyClosedException
      - "IllegalOperationError: Channel closed"
    fault: network
    symptom: true
    en: The client's connection or channel is closed; an earlier error says why.
    ja: クライアントの接続またはチャネルが閉じられています。原因は直前のエラーを確認してください。
    next: rabbitmqctl cluster_status
  - codes: ["client-left"]
    says:
      - client unexpectedly closed TCP connection
      - resource limit alarm cleared
    fault: normal
    en: A client went away, or an alarm has ended.
    ja: クライアントが切断したか、アラームが解除されました。
