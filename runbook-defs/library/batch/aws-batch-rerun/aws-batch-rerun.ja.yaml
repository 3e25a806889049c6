texts: ja
title: 失敗した AWS Batch ジョブの再投入
summary: ジョブが失敗した理由を示します。承認後に、同じキュー・定義・パラメーター・コマンド・リソース・タイムアウトで 1 回だけ再投入し、終了を待ちます。切り戻しはジョブを終了させますが、書き込んだものは残ります。環境変数の値は読めないため、ジョブ定義の値が使われます。配列・マルチノード・EKS のジョブ、このジョブに依存するジョブ、無効なキューやコンピューティング環境は手動で対応します。
symptoms.1: AWS Batch のジョブが失敗した
symptoms.2: ジョブの実行中にスポットのホストが終了した
symptoms.3: タスクの必須コンテナが終了した
parameters.job: 失敗したジョブの ID
parameters.region: 空ならアカウントの最初のリージョン
parameters.within: 新しいジョブにかけてよい時間
old.evidence: 失敗したジョブ
plain.message: ${params.job} は存在しないか、失敗していないか、単一コンテナのジョブではありません。
finding.message: '${steps.old.jobs[0]} は失敗しました（${steps.old.why}）。実行するともう一度投入します。二重実行に害がないかと、ログストリームを確認してください: ${listed(steps.old.log, "なし")}。'
submit.title: ジョブを再投入
submit.gate: '${steps.old.jobs[0]} をもう一度投入しますか？最初から実行されます。次の環境変数を投入時に指定していた場合は却下し、手動で投入してください: ${listed(steps.old.variables, "なし")}。'
terminate.title: 新しいジョブを終了
ended.title: 新しいジョブの終了を確認
succeeded.message: '再び失敗しました: ${steps.ended.why}'
ended.status: 'ジョブの状態: ${listed(result.status, "-")}。理由: ${listed(result.why, "なし")}'
sameAgain.cause: バッチジョブ ${steps.old.jobs[0]} は同じ終了コードで繰り返し失敗しました（${steps.old.why}）。
sameAgain.advice: '再投入しても失敗する可能性が高いため、先に原因を解消してください。ログストリーム: ${listed(steps.old.log, "なし")}。'
finding.fix: ${steps.old.jobs[0]} を再投入
finding.cause: バッチジョブ ${steps.old.jobs[0]} が失敗しました（${steps.old.why}）。
finding.advice: '二重実行に害がないかと、ログストリームを確認してください: ${listed(steps.old.log, "なし")}。'
