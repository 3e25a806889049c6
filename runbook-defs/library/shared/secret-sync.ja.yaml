texts: ja
title: 承認後に External Secrets で新しい値を同期
parameters.namespace: その Namespace
parameters.secret: ExternalSecret が書き込む Secret
refresh.title: ${steps.stale.externalSecret} を同期
refresh.gate: ExternalSecret ${steps.stale.externalSecret} で ${params.namespace}/${params.secret} を今すぐ更新しますか？ マウントしている Pod には 1〜2 分で反映され、それ以外は再起動まで古い値のままです。
stable.title: ${steps.stale.externalSecret} を同期
stable.undo: 古い値には戻しません。
beta.title: ${steps.stale.externalSecret} を同期
beta.undo: 古い値には戻しません。
synced.title: External Secrets の同期完了を確認
synced.status: '${result.problem == "" ? "External Secrets は問題を報告していません" : "同期に失敗しています。ExternalSecret のイベントを確認してください: " + result.problem}'
