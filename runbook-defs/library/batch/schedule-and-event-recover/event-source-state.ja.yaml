texts: ja
title: ルール・パイプ・実行・スケジュールの状態を取得
parameters.name: 名前または ARN
parameters.kind: 対象の種類
parameters.bus: イベントバスまたはグループ
parameters.region: リージョン。空なら対象のリージョン
rule.evidence: ルール
pipe.evidence: パイプ
execution.evidence: 実行とそのエラー
