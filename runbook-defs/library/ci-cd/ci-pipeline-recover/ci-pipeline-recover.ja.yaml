texts: ja
title: パイプラインの失敗した部分の再実行
summary: >-
  CodePipeline と GitHub Actions 用です。
  承認後に失敗した部分を 1 回だけ再実行し、結果を待ちます。
  再実行でデプロイされたものは取り消しません。
  CodePipeline ではエラー内容を示し、権限不足や却下の場合は再実行しません。
  GitHub では失敗したステップのログを引用しますが、後続の実行の有無は確認しません。
  コード・ランナー・期限切れの認証情報は手動で対応します。
  リリース済みの不具合には release-rollback を使います。
symptoms.1: CI のビルドやデプロイのパイプラインが失敗した
symptoms.2: GitHub Actions のワークフローが不安定
symptoms.3: CodePipeline や CodeBuild のステージが失敗した
parameters.pipeline: CodePipeline の名前。GitHub では tasuki.yml のプロジェクト名
parameters.githubRun: GitHub Actions の実行 ID
parameters.fixed: 不足していた権限や認証情報は修正済み
parameters.region: リージョン。空なら対象のリージョン
unclear.message: >-
  ${steps.last.place} は成功していません（${[steps.last.error, steps.last.detail].filter(part, part != "").join(": ")}）。
  実行を開いて理由を確認してください。
  ジョブのタイムアウトを判別するには、トークンに Checks の読み取り権限が必要です。
stopped.message: ${steps.last.place} はキャンセルされました。失敗またはタイムアウトしたジョブは見つかりません。
finish-1.message: ${params.pipeline} に失敗はないか、すでに再実行中です。
finish-2.message: >-
  ${steps.last.place} が失敗しました（${steps.last.error}）。
  再実行しても解決しません。
  却下なら却下した人に確認してください。
  それ以外はロール・接続・設定を修正し、fixed=true で再実行してください。
finding.message: >-
  ${steps.last.place} が失敗しました（${([vars.fault] + vars.lines).join(" | ")}）。
  実行すると失敗した部分をもう一度実行します。
  再実行が有効なのは不安定なテスト・ランナーの消失・解消済みの障害だけなので、ログを確認してください。
again.title: 失敗した部分を再実行
again.gate: >-
  ${steps.last.place} の失敗した部分を再実行しますか？
  成功するとパイプラインが進み、そのリビジョンがデプロイされます。
  より新しいものがデプロイされていない場合のみ承認してください。
retry.title: ステージの失敗したアクションを再試行
retry.undo: パイプラインが行った処理は取り消しません。
rerun.title: 失敗したジョブを再実行
rerun.undo: ワークフローが行った処理は取り消しません。
execution.title: パイプラインの終了を確認
workflow.title: ワークフローの終了を確認
finish-3.message: ${params.pipeline} は今回も成功しませんでした。これ以上再実行せず、ログを確認してください。
finish-4.message: ${params.pipeline} は成功しました。不安定だった箇所を記録して修正してください。
execution.status: '実行の状態: ${result.status}'
workflow.status: '実行の状態: ${result.status}'
finding.fix: ${steps.last.place} を再実行
finding.cause: ${steps.last.place} が失敗しました（${vars.fault}）。
finding.advice: 再実行が有効なのは不安定なテスト・ランナーの消失・解消済みの障害だけなので、ログを確認してください。
log.evidence: 失敗したステップのログ
finding.evidence.0: ${vars.lines.join(" | ")}
finding.evidence.1: '${vars.unread == "" ? "" : "ログを読み取れませんでした: " + vars.unread}'
