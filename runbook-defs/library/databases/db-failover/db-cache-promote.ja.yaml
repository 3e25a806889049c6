texts: ja
title: ElastiCache のレプリカをプライマリに昇格
summary: 承認後に昇格し、実行を終了します。手動の昇格には自動フェイルオーバーとマルチ AZ の無効化が必要です。先に無効化し、切り戻しの場合も含めて最後に元に戻します。
parameters.group: レプリケーショングループの ID
parameters.failoverTarget: 昇格するノード。空なら別 AZ のレプリカ
parameters.maxLagMillis: 許容する遅延（ミリ秒）
parameters.lagMayBeUnknown: 遅延が不明でも許容する
parameters.region: リージョン。空なら対象のリージョン
history.evidence: 直近 2 時間の ElastiCache イベント
idle.message: ${params.group} は ${steps.was.status} です。自動フェイルオーバー中の可能性があります。5 分後に再確認してください。
single.message: ${params.group} はクラスターモードのため、昇格できるのは ElastiCache だけです。昇格されない場合は AWS サポートに連絡してください。
replica.message: ${params.group} にレプリカがないか、指定されたレプリカがありません。レプリカを追加するか、スナップショットから復元してください。
finding.fix: ${vars.failoverTarget} を昇格
finding.message: >-
  ${params.group} のプライマリは ${steps.was.primary} です。
  実行すると、遅延が ${params.maxLagMillis} ms 以内であれば ${vars.failoverTarget}（${vars.lag.ja}）を昇格します。
  直近のイベント: ${listed(steps.history.last.orValue("参照できません"), "2 時間以内になし")}。
  負荷は新しいプライマリに移るため、先に遅いコマンドとホットキーを確認してください。
failover.title: ${vars.failoverTarget} を昇格
failover.gate: >-
  ${params.group} のプライマリを ${steps.was.primary} から ${vars.failoverTarget} に切り替えますか？
  接続は切れ、未反映の書き込み（${vars.lag.ja}）は失われます。
  その間、自動フェイルオーバーは無効になります。
manual.title: 自動フェイルオーバーを無効化
manual.undo: 最後に必ず有効に戻します。
isManual.title: 自動フェイルオーバーの無効化を確認
promote.title: ${vars.failoverTarget} をプライマリにする
promote.undo: フェイルバックも停止を伴うため、別の実行で行います。
isPrimary.title: ${vars.failoverTarget} がプライマリになったことを確認
calm.title: ElastiCache が変更を受け付けるまで待機
automatic.title: 自動フェイルオーバーを有効に戻す
isAutomatic.title: 自動フェイルオーバーが元の設定であることを確認
promoted.message: ${vars.failoverTarget} がプライマリになりました。${steps.was.primary} に書き込み続けるクライアントは再起動してください。書き込みはテストしていません。
isManual.status: 'グループの状態: ${listed(result.replicationGroups.map(g, g.status), "-")}。自動フェイルオーバー: ${listed(result.replicationGroups.map(g, g.automaticFailover), "-")}'
isAutomatic.status: 'グループの状態: ${listed(result.replicationGroups.map(g, g.status), "-")}。自動フェイルオーバー: ${listed(result.replicationGroups.map(g, g.automaticFailover), "-")}'
calm.status: 'グループの状態: ${listed(result.replicationGroups.map(g, g.status), "-")}'
isPrimary.status: 'プライマリ: ${listed(result.primaries, "なし")}'
words:
  behind by an unknown time: 遅延は不明
  about {0} ms behind: 遅延 {0} ms
