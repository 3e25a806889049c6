texts: ja
title: 代替手段を手動で切り替えたうえで、連携先の復旧を待機
summary: Tasuki は機能フラグのサービスには接続しません。連携先の復旧時や実行の取り消し時に、作業の切り戻しを依頼します。48 時間を過ぎると、代替手段を有効にしたまま担当者の判断を待ちます。
parameters.url: 連携先のヘルスチェック URL
parameters.task: 障害の間に担当者が行う作業。空ならなし
parameters.steady: 正常な状態を保つべき時間
degrade.title: 担当者が代替手段に切り替え
degrade.undo: 最後に必ず切り戻しを依頼します。
back.title: 連携先の復旧を待機
restore.title: 担当者が代替手段を解除
back.status: '連携先の応答: ${result.says}'
