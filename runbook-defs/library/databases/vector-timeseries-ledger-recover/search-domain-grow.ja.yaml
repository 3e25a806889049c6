texts: ja
title: 承認後に OpenSearch ドメインのディスクを拡張
summary: 診断時と、ディスクが原因でない場合は実行を終了します。
parameters.name: ドメイン名
parameters.region: リージョン。空なら対象のリージョン
limits.freeStoragePercent: 検索ドメインを拡張する空き容量の割合（%）
settings.evidence: 変更前のドメイン
finish-1.message: >-
  ${params.name} は ${steps.health.colour} で、未割り当てのシャードは ${steps.health.unassigned} 個です。
  ディスク不足は確認できないか、EBS ではありません。
  _cluster/allocation/explain と JVM メモリを確認し、red のインデックスはスナップショットから復元してください。
assert-1.message: ${params.name} はすでに変更中です。完了を待ってください。
finding.message: >-
  ${params.name} は ${steps.health.colour} で、最も逼迫したノードの空きは ${steps.settings.gib} GiB 中 ${vars.left} GiB です。
  実行すると各ノードを ${vars.gib} GiB にします。
  削除できる古いインデックスと、シャードの偏りを確認してください。
grow.title: 各ノードを ${vars.gib} GiB に拡張
grow.gate: >-
  ${params.name} の各ノードを ${steps.settings.gib} GiB から ${vars.gib} GiB にしますか？
  費用が増えます。
  全データが新しいノードへ移される場合は数時間かかり、負荷も増えます。
grow.undo: データが元のサイズに収まらない可能性があります。
grown.title: 拡張の完了を確認
grown.status: 'ドメインは${result.busy ? "変更中" : "変更中ではありません"}。各ノードの容量: ${result.gib} GiB'
finding.fix: ${params.name} の各ノードを ${vars.gib} GiB に拡張
finding.cause: OpenSearch ドメイン ${params.name} のディスク容量が不足しています。
finding.evidence.0: 最も逼迫したノードの空きは ${steps.settings.gib} GiB 中 ${vars.left} GiB です。
finding.evidence.1: クラスターの状態は ${steps.health.colour} です。
finding.advice: 削除できる古いインデックスと、シャードの偏りを確認してください。
