texts: ja
title: 承認後に ElastiCache レプリケーショングループのノードを 1 段階拡大
summary: 診断時と、拡大しても効かない場合は実行を終了します。
parameters.node: ノードの 1 つ
parameters.region: リージョン。空なら対象のリージョン
limits.cacheMemoryPercent: キャッシュをスケールアップするメモリ使用率（%）
node.evidence: 変更前のノード
assert-1.message: ${params.node} はレプリケーショングループに属していないか、すでに変更中です。
finish-1.message: >-
  ${params.node}（${steps.node.size}）のメモリ使用率は ${int(steps.memory.max)} % で、次のサイズは ${listed(steps.sizes.next, "なし")} です。
  コマンドは 1 コアで処理されるため、拡大が効くのはメモリ不足だけです。
  スローログと大きなキーを確認し、シャードかレプリカを追加してください。
finding.message: >-
  ${params.node} のメモリ使用率は ${int(steps.memory.max)} % です。
  実行すると ${steps.node.group} の全ノードを ${steps.node.size} から ${steps.sizes.next} に変更します。
  TTL のないキーと maxmemory-policy を確認してください。
enlarge.title: ${steps.node.group} を ${steps.sizes.next} に変更
enlarge.gate: >-
  ${steps.node.group} の全ノードを ${steps.node.size} から ${steps.sizes.next} に変更しますか？
  費用は約 2 倍になり、保留中の変更も適用され、接続が数秒切れます。
enlarge.undo: データが元のサイズに収まらない可能性があります。
enlarged.title: 新しいノードが稼働するまで確認
enlarged.status: 'グループの状態とノードタイプ: ${listed(result.groups, "なし")}'
unmeasured.message: CloudWatch に ${params.node} のメモリのデータがないため、ノードの拡張が有効か判断できません。ノードが稼働しているかと、INFO memory の結果を確認してください。
finding.fix: ${steps.node.group} を ${steps.sizes.next} に変更
finding.cause: キャッシュ ${params.node} のメモリが不足しています（使用率 ${int(steps.memory.max)} %）。
finding.advice: TTL のないキーと maxmemory-policy を確認してください。
