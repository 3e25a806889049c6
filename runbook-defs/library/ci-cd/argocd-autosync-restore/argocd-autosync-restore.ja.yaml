texts: ja
title: Argo CD の Application の自動同期の再開
summary: >-
  自動同期を一時停止した実行が、このランブックを開始します。リポジトリが宣言されていれば修正のプルリクエストを作成し、オーナーに 4 週間（最初は毎日）リマインドします。
  Git から障害の原因がなくなると、自動同期を元の設定どおりに再開し、同期を確認します。これは一時停止の承認に含まれます。
  Application のソース以外の設定が変更された場合、同期でほかの手作業の変更が上書きされる場合、Git が修正済みか判定できない場合、Tasuki が停止したものでない場合は、改めて承認を求めます。
symptoms.1: Argo CD の自動同期が無効のままになっている
symptoms.2: 切り戻しの後、修正したコミットがデプロイされない
temporary: Application ${params.namespace}/${params.application} の自動同期を一時停止しています。
parameters.application: Application の名前
parameters.namespace: Application の Namespace
parameters.revision: 一時停止した時点のリビジョン。空なら Application に記録されたもの
parameters.object: クラスター上で修正したオブジェクト（Deployment/api など）
parameters.fix: Git での修正内容（git.trace が返す JSON）。なければ空
parameters.every: Git を確認する間隔
first.title: 一時停止の状態と、Git に障害の原因が残っているかを確認
first.evidence: 一時停止の状態と、同期で変わる内容
notPaused.message: ${steps.first.summary.ja}
finding.message: ${params.application} の自動同期は一時停止中です。${steps.first.summary.ja}
commit.title: 修正を新しいブランチにコミット
commit.undo: 一時停止がどう終わっても、Git には修正が必要です。
request.title: プルリクエストを作成
request.undo: 一時停止がどう終わっても、Git には修正が必要です。
rounds.title: Git から障害の原因がなくなるまで待機
tooLong.message: 4 週間たっても ${params.application} の自動同期は一時停止中で、リリースは届きません。
