texts: ja
title: ステータスチェックに失敗した EC2 インスタンスの復旧
summary: >-
  コンソール出力を保全し、カーネルパニックの有無を調べます。
  承認後にスナップショットを取得し、OS のハングなら再起動、ホスト障害なら停止・起動で別ホストへ移します。
  スナップショットは残ります。
  Auto Scaling グループのメンバーとスポットインスタンスは停止しません（ノードは node-replace を使用）。
  ディスクの修復は手動で対応します。
  ボリュームにカスタマー管理の KMS キーを使う場合、変更用ロールに kms:CreateGrant がないと起動に失敗します。
symptoms.1: EC2 のステータスチェックが失敗する
symptoms.2: カーネルパニック
symptoms.3: サーバーが固まり SSH に応答しない
symptoms.4: ホストのハードウェアが劣化している
parameters.instance: インスタンス ID
parameters.move: 再起動で済む場合でも停止・起動する
parameters.loseLocalDisks: 停止によるインスタンスストアの消去を許容する
parameters.region: リージョン。空なら対象のリージョン
parameters.steady: 最後にチェックが成功し続けるべき時間
finish-1.message: ${params.instance} は ${steps.checks.phase} で、失敗しているチェックはありません。ネットワークとサービスを確認してください。
finish-2.message: >-
  ${params.instance} は別ホストへの移動が必要ですが、Auto Scaling グループのメンバー、スポット、または EBS ルート以外です。
  ノードは node-replace か node-retire で、その他のメンバーはグループで Unhealthy にして交換してください。
unchecked.message: ${params.instance} のステータスチェックの結果がまだありません。5 分後にもう一度開始するか、コンソール出力を確認してください。
finding.message: >-
  ${params.instance}（${steps.machine.type}、イメージ ${steps.machine.image}）は${steps.checks.host ? "ホストかボリュームに障害または廃止予定があります" : "OS が応答していません"}。
  ${steps.machine.panic ? "コンソールにカーネルパニックがあります" : steps.machine.silent ? "コンソール出力が空のため、カーネルパニックの有無は不明です" : "コンソールにカーネルパニックはありません"}。
  実行するとスナップショットを取得し、${vars.move ? "停止・起動" : "再起動"}します。
  コンソール出力と、同じイメージの他のインスタンスを確認してください。
assert-1.message: 停止すると ${params.instance} のインスタンスストアは消去されます。退避するか、loseLocalDisks=true を指定してください。
recover.title: スナップショットを取得してインスタンスを再起動
recover.gate: >-
  ${params.instance} を${vars.move ? "停止・起動" : "再起動"}しますか？
  数分間停止し、メモリの内容は失われます。
  ${vars.move ? "インスタンスストアと Elastic IP 以外のパブリック IP も失われます" : "ディスクと IP アドレスは残ります"}。
snapshots.title: 全ボリュームのスナップショットを取得
reboot.title: 再起動
reboot.undo: 再起動は取り消せません。
stop.title: 停止（シャットダウンしない場合は強制停止）
start.title: 別のホストで起動
start.undo: 実行前も起動していました。
passes.title: ステータスチェックが成功するまで確認
finish-3.message: >-
  ${params.instance} はまだチェックに失敗しています。
  再起動だった場合は move=true で再実行してください。
  それ以外は OS が壊れています。
  ルートボリュームを別のインスタンスに接続して修復するか、以前のイメージに戻してください。
finish-4.message: ${params.instance} は復旧しました。サービスを確認してから、スナップショットを削除してください。
passes.status: 'ホストとインスタンスのステータスチェック: ${listed(result.checks, "まだありません")}'
finding.fix: '${params.instance} のスナップショットを取得して${vars.move ? "停止・起動" : "再起動"}'
finding.cause: 'EC2 インスタンス ${params.instance} は、${steps.checks.host ? "ホストかボリュームに障害または廃止予定があります" : "OS が応答していません"}。'
finding.evidence.0: '${steps.machine.panic ? "コンソールにカーネルパニックがあります" : steps.machine.silent ? "コンソール出力が空のため、カーネルパニックの有無は不明です" : "コンソールにカーネルパニックはありません"}。'
finding.evidence.1: インスタンスタイプは ${steps.machine.type}、イメージは ${steps.machine.image} です。
finding.advice: コンソール出力と、同じイメージの他のインスタンスを確認してください。
