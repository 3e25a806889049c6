texts: ja
title: REST API・HTTP API のステージの設定と応答状況を取得
parameters.api: 名前または ID
parameters.stage: ステージ。空なら唯一のステージ
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: ${params.api} に該当する REST API・HTTP API は ${size(vars.found)} 件です。ID を指定してください。
stages.evidence: 変更前のステージ
assert-2.message: stage を指定してください（${listed(vars.names, "ステージがありません")}）。
silent.message: CloudWatch に ${params.api}/${vars.chosen[0][0]} の直近 10 分のデータがないため、失敗しているかどうか判断できません。リクエストが届いているか（DNS・カスタムドメイン・マッピング）を確認してください。
httpStages.evidence: 変更前のステージ
