texts: ja
title: Namespace で一時的に平文を許可
summary: 承認後に PERMISSIVE にし、作業完了・時間切れ・切り戻しのいずれでも元に戻します。
parameters.namespace: サーバー側の Namespace
parameters.policy: その Namespace の PeerAuthentication（なければ空）
parameters.mode: そのモード
parameters.period: 最長時間
window.gate: ${params.namespace} で最長 ${params.period} の間、平文の通信を許可しますか？平文の呼び出し元には ID がないため、ID で許可するルールには拒否されます。
open.title: PERMISSIVE に設定
open.undo: 最後に必ず元に戻します。
work.text: ${params.namespace} は ${params.period} の間、平文を許可しています。呼び出し元にサイドカーが入ったら回答してください。その時点で元に戻します。
close.title: 元のモードに戻す
remove.title: この実行が作成したポリシーを削除
opened.status: 'ポリシーのモード: ${listed(string(result.mode), "なし")}'
