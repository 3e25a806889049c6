texts: ja
title: スケールアウトできない Auto Scaling グループの復旧
summary: >-
  インスタンスが起動しない理由を調べ、承認後に、起動の再開、最大数の ${limits.raisePercent} % 引き上げ、起動テンプレートのデフォルトバージョンの切り戻し、指定サブネットの追加のいずれか 1 つを行います。
  設定は実行後も残ります。
  マネージドノードグループでは EKS 経由で最大数のみ変更します。
  クォータ・スポット・KMS キー・ライフサイクルフック・クラスターに参加しないノードは、手動または別のランブックで対応します。
symptoms.1: Auto Scaling グループがスケールアウトしない
symptoms.2: インスタンスの起動に失敗する
symptoms.3: ノードグループが最大数に達している
symptoms.4: 必要な台数までノードが増えない
symptoms.5: 新しいインスタンスが起動してもクラスターに参加しない
parameters.group: Auto Scaling グループ名
parameters.addSubnets: 追加する同じ VPC のサブネット
parameters.toVersion: 正常と分かっている起動テンプレートのバージョン
parameters.region: リージョン。空なら対象のリージョン
limits.raisePercent: グループの最大数を引き上げる割合（%）
finish-1.message: ${params.group} は希望どおり ${steps.group.desired} 台あり、増やす余地もあります。オートスケーラーを確認してください。
finish-2.message: ${params.group} はスポットインスタンスを確保できません。${steps.launch.error}
finish-3.message: >-
  ${params.group} は ${steps.group.desired} 台中 ${steps.group.serving} 台です（最大 ${steps.group.most}）。
  直近の起動エラーは「${listed(steps.launch.error, "なし")}」です。
  ${steps.launch.advice.ja}
finding.message: >-
  ${params.group} は ${steps.group.desired} 台中 ${steps.group.serving} 台です（最大 ${steps.group.most}）。
  直近の起動エラーは「${listed(steps.launch.error, "なし")}」です。
  実行時の対処は「${{"resume": "中断中の起動を再開", "maximum": "最大数の引き上げ → " + string(vars.most), "template": "起動テンプレートをバージョン " + string(vars.version) + " に戻す", "subnets": "サブネットを追加"}[vars.remedy]}」です。
  グループを最後に変更した人と理由を確認してください。
resume.title: 起動を再開
resume.gate: ${params.group} の起動を再開しますか？誰かが中断したか、失敗が 1 日続いたため AWS が中断しています。
suspend.title: 起動を再び中断
back.title: 起動テンプレートのデフォルトをバージョン ${vars.version} に変更
back.gate: バージョン ${vars.current} の代わりに ${vars.version} で起動しますか？このテンプレートのデフォルトを使う全グループに影響します。
forward.title: デフォルトバージョンを元に戻す
widen.title: グループの上限またはサブネットを拡張
widen.gate: >-
  ${params.group} の最大数を ${vars.remedy == "maximum" ? vars.most : steps.group.most}（現在 ${steps.group.most}）にしますか？
  追加するサブネットは ${vars.remedy == "subnets" ? params.addSubnets.join(", ") : "なし"} です。
  台数が増えると費用も増え、ゾーンが増えるとインスタンスが再配置されます。
finish-4.message: ${params.group} は希望する台数になりました。変更をコードに反映し、新しいノードの参加を確認してください。
finding.fix: '${params.group} の${{"resume": "起動を再開", "maximum": "最大数を引き上げ", "template": "起動テンプレートを切り戻し", "subnets": "サブネットを追加"}[vars.remedy]}'
finding.harm: ${params.group} は ${steps.group.desired} 台中 ${steps.group.serving} 台で、台数を増やせません。
finding.cause: 'Auto Scaling グループ ${params.group} は、${{"resume": "インスタンスの起動が中断されています", "maximum": "最大数に達しています", "template": "現在の起動テンプレートでは起動できません", "subnets": "サブネットに空き容量または IP アドレスがありません"}[vars.remedy]}。'
finding.evidence.0: '${steps.launch.error == "" ? "" : "直近の起動エラー: " + steps.launch.error}'
finding.advice: グループを最後に変更した人と理由を確認してください。
