texts: ja
title: 承認後に Bedrock ナレッジベースを再同期
summary: ベクトルはドキュメントから生成されるため、ドキュメントがバックアップになります。診断時は実行を終了します。
parameters.id: ナレッジベースの ID
parameters.region: リージョン。空なら対象のリージョン
knowledge.evidence: ナレッジベース
assert-1.message: >-
  ${params.id} は ${steps.knowledge.status} です（${listed(steps.knowledge.reasons, "理由の記載なし")}）。
  ロールとベクトルストアを確認してください。
assert-2.message: ${params.id} にはデータソースがありません。
finding.fix: ナレッジベース ${params.id} を同期
finding.message: >-
  ${params.id} は稼働中です。
  実行すると ${steps.sources.names.join(", ")} を同期し、追加・変更・失敗したドキュメントを取り込みます。
  ドキュメントが無事かを確認してください。
  インデックス自体を失った場合は、データソースを作り直してください。
each.title: 各データソースを同期
each.gate: ${steps.sources.names.join(", ")} を同期しますか？埋め込みの費用がかかり、なくなったドキュメントのベクトルは削除されます。
sync.title: ${source} を同期
sync.undo: ベクトルはドキュメントの内容に従います。
assert-3.message: >-
  ${source} の同期は ${steps.synced.status} で、${steps.synced.failed} 件のドキュメントが失敗しました。
  警告を確認してください。
synced.status: '同期の状態: ${result.status}。失敗したドキュメント: ${result.failed} 件'
