texts: ja
title: データベースを 1 回だけフェイルオーバーし、新しいライターを待機
summary: 承認・ロック・ガード db-has-heir は呼び出し側で指定します。
parameters.database: データベースの識別子
parameters.isCluster: クラスターの識別子かどうか
parameters.writer: 現在のライター。インスタンスの場合は AZ
parameters.failoverTarget: 昇格するリーダー。空なら RDS が選択
parameters.steady: 最後に available を保つべき時間
parameters.region: リージョン。空なら対象のリージョン
promote.title: クラスター ${params.database} をフェイルオーバー
promote.undo: フェイルバックも停止を伴うため、別の実行で行います。
promoted.title: 別のメンバーがライター、${params.writer} がリーダーになるまで確認
reboot.title: ${params.database} をフェイルオーバー付きで再起動
reboot.undo: フェイルバックも停止を伴うため、別の実行で行います。
moved.title: ${params.database} が ${params.writer} 以外で available になるまで確認
promoted.status: 'クラスターの状態: ${result.status}。ライター: ${listed(result.writers, "なし")}'
moved.status: 'インスタンスの状態: ${result.status}（${result.zone}）'
