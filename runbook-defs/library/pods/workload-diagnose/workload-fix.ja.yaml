texts: ja
title: 承認を得てワークロードを切り戻し、メモリ・CPU 上限の引き上げ、または再起動
parameters.namespace: Namespace
parameters.workload: 種類と名前
parameters.action: roll-back、raise-memory、raise-cpu、restart のいずれか
parameters.from: 切り戻しの場合、失敗しているリビジョン
parameters.to: 切り戻しの場合、戻し先のリビジョン
parameters.container: メモリまたは CPU が不足しているコンテナ
parameters.oldLimit: 現在の上限
parameters.limit: 新しい上限
parameters.all: 再起動で稼働中の Pod も入れ替える
parameters.trial: 新しい Pod が Ready を保つべき時間
parameters.downtime: ロールアウト中の Pod 不足を許容する
app.title: ワークロード、Pod、リリース履歴を確認
back.gate: ${params.workload} をリビジョン ${params.from} から ${params.to} に切り戻しますか？リリースでデータ移行が行われていないことを確認してください。
memory.gate: >-
  ${params.workload} の ${params.container} のメモリ上限を ${params.oldLimit} から ${params.limit} に引き上げ、Pod を入れ替えますか？${vars.requestGrows ? "リクエストも同じ値に引き上げます。" : ""}
restart.gate: '${params.workload} の${params.all ? "すべての Pod " : "異常な Pod "}を再起動しますか？'
proof.title: 異常な Pod のログを保全
checks.title: リリースを切り戻せるかを確認
back.title: ${params.workload} を切り戻し
memory.title: ${params.workload} のメモリ上限を引き上げ
restart.title: ${params.workload} を再起動
settle.title: ${params.workload} の Pod が Ready になることを確認
cpu.title: ${params.workload} の CPU 上限を引き上げ
cpu.gate: ${params.workload} の ${params.container} の CPU 上限を ${params.oldLimit} から ${params.limit} に引き上げ、Pod を入れ替えますか？
