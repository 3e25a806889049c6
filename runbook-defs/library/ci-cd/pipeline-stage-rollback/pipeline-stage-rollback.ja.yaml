texts: ja
title: CodePipeline のステージのロールバック
summary: >-
  承認後に、そのステージで前回成功した実行のアーティファクトと変数で、ステージを再実行します。切り戻しはせず、進める場合は新しくリリースします。
  データ移行の有無とアプリケーションの状態は確認しません。パイプラインは止めないため、revert しないと次のコミットで問題の変更が再びデプロイされます。
symptoms.1: CodePipeline が問題のあるリリースをデプロイした
symptoms.2: デプロイステージを戻したい
parameters.pipeline: パイプライン名
parameters.stage: デプロイを行うステージ
parameters.toExecution: 戻し先の実行。省略すると 1 つ前
parameters.region: リージョン。空なら対象のリージョン
history.title: ${params.stage} で成功した実行を確認
already.message: ${params.stage} はロールバック済みです。さらに戻すには toExecution を指定してください。
idle.message: ${params.stage} は実行 ${steps.stage.execution} を処理中です。完了を待つか、停止してください。
known.message: '${steps.history.cut ? "直近 50 件の実行だけを確認しました。" : ""}${params.stage} で成功した過去の実行がないか、指定された実行は成功していません。'
finding.fix: ステージ ${params.stage} をロールバック
finding.message: >-
  ${params.stage} の直近の実行は ${steps.stage.execution} で、${steps.stage.status == "Succeeded" ? "成功しています" : "成功していません"}。
  実行すると ${vars.to.at} の ${vars.to.id}（${listed(vars.to.commits, "ソースリビジョンの記録なし")}）を再デプロイします。
  リリースがデータを移行していないか確認してください。その後パイプラインを編集していると CodePipeline が拒否します。
before.evidence: ロールバック前のパイプライン
back.title: ${params.stage} をロールバック
back.gate: >-
  ${params.pipeline} の ${params.stage} を ${vars.to.at} の実行 ${vars.to.id}（${listed(vars.to.commits, "ソースリビジョンの記録なし")}）に戻しますか？
  ステージの全アクションが再実行されます。リリースが移行したデータは元に戻りません。
back.undo: 進める場合は新しくリリースします。
deployed.title: ロールバックの成功を確認
deployed.give-up: ロールバックは成功しませんでした。失敗したアクションを確認し、CodePipeline でステージを再試行してください。
rolledBack.message: ${params.stage} は ${vars.to.id} に戻りました。アプリケーションを確認し、次のコミットの前に変更を revert してください。
deployed.status: 'ロールバックの状態: ${listed(result.status, "まだ表示されていません")}'
