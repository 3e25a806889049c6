texts: ja
title: Git での障害修正（Argo CD・Flux が修正を維持）
summary: >-
  アプリケーションをレンダリングして、問題のフィールドが誤った値になったコミットを特定し、そのフィールドを元に戻す最小の編集でプルリクエストを作成します。原因のコミットがない場合は、そのフィールドを決めている場所に新しい値を書き込みます。
  ブランチのプッシュとプルリクエストの作成は、承認の前に行います。承認依頼には、レンダリング後の差分と、影響を受けるほかのアプリケーションを表示します。承認後はブランチのルールに従ってマージし、修正が同期されて障害が解消すると終了します。
  リポジトリは tasuki.yml での宣言が必要です。レンダリングや検証ができない場合は引き継ぎます。
  Git を待てない場合は、release-rollback または pod-oom-eviction-recover に urgent を指定します。
symptoms.1: Argo CD や Flux が問題のあるコミットを同期した
symptoms.2: クラスター上の変更が GitOps で元に戻される
symptoms.3: デプロイ用リポジトリのコミットをリバートしたい
parameters.namespace: Namespace
parameters.workload: 障害の対象（Service/api、Deployment/api、Pod/NAME など）。空なら Namespace 全体
parameters.only: このオブジェクト（Service/api など）にある原因だけを修正する
parameters.wholeCommit: 最小の編集ではなく、原因のコミット全体をリバートする
parameters.argoNamespace: Argo CD の Namespace
parameters.steady: 原因が解消した状態を保つべき時間
why.title: 原因を診断
nothing.message: コミットで修正できる原因は見つかりませんでした。
trace.title: 原因のコミットと Git での修正方法を特定
trace.evidence: 原因のコミットと修正の計画
before.title: ワークロード、Pod、リリース履歴を確認
finding.fix: ${vars.object} を Git で修正
finding.message: ${steps.trace.origin.ja}実行すると、${vars.edit.repository} の ${vars.edit.base} へのプルリクエストで修正します。${steps.trace.note.ja}
form.title: 値を確認
form.text: ${vars.edit.file} の ${vars.edit.field} の値は候補であり、記録された以前の値ではありません。確認し、必要なら修正してください。
form.fields.value: 設定する値
commit.title: 修正を新しいブランチにコミット
request.title: プルリクエストを作成
running.title: 実行中の同期が修正を妨げないか確認
unblock.title: 実行中の同期が修正を妨げる
fix.title: 修正をマージ
fix.gate: >-
  プルリクエスト ${steps.request.url} を ${vars.edit.base} にマージし、${vars.deployer.kind} ${vars.deployer.name} にデプロイさせますか？${vars.valueChange == "" ? "" : "値の変更: " + vars.valueChange + "。"}${vars.whole ? "指定に従い、この実行では代わりにコミット全体をリバートします。" : ""}${vars.reasons.ja}
soon.title: プルリクエストをマージできるか確認
soon.status: ${result.summary.ja}
tell.title: プルリクエストが待っているものをオーナーに通知
reviewed.title: 必須のレビューとチェックを待機
reviewed.status: ${result.summary.ja}
stuck.message: ${steps.reviewed.summary.ja}${vars.object} は未修正です。
needed.title: ブランチに修正がまだ必要なことを確認
needed.message: ${steps.reviewed.summary.ja}何もマージしていません。
merge.title: プルリクエストをマージ
merge.undo: 修正をリバートすると、障害が再びデプロイされます。
refresh.title: 新しいコミットの取得を要求
child.title: 親から子へ修正を反映
refreshChild.title: 新しい設定の読み取りを要求
syncChild.title: Application を同期
arrived.title: 修正がクラスターに届くまで待機
arrived.status: ${result.summary.ja}
after.title: 修正で Pod が入れ替わるか確認
restart.gate: 修正は同期されましたが、${vars.workload} の Pod は古い値のままです。再起動しますか？
again.title: 原因の解消を確認
again.status: ${result.finding.ja}
fixed.message: ${vars.object} の修正をマージし、同期しました（${steps.request.url}）。${steps.harm.summary.ja}
pods.title: 修正を Pod に反映
gone.message: 障害はすでに解消しているため、何も変更していません。
byHand.message: ${steps.trace.origin.ja}
