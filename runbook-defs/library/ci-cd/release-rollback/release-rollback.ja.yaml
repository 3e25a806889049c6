texts: ja
title: 問題のあるリリースの切り戻し
summary: >-
  承認後、1 つ前のリリースに戻します。tasuki.yml で宣言されたリポジトリから Argo CD や Flux がデプロイしている場合は、urgent を指定しない限り gitops-fix を提案します。
  Argo CD 管理下では、一時停止が維持されることを確認したうえで自動同期を止め、Application 全体を障害の前の同期に戻します。一時停止は argocd-autosync-restore が終了させます。
  それ以外では Pod テンプレートだけを戻し、ConfigMap や Helm の記録は戻しません。旧イメージが ECR にない場合や、アノテーション tasuki.dev/schema-version
  が異なる場合は実行しません。Argo Rollouts には argo-rollout-abort、CodePipeline には pipeline-stage-rollback を使います。
symptoms.1: デプロイ後にエラーが増えた
symptoms.2: ロールアウトが進まない
symptoms.3: リリースの不具合
symptoms.4: Argo CD の Application が Degraded
parameters.namespace: Namespace。Application/NAME では不要
parameters.workload: Deployment/api など。Argo CD なら Application/NAME も可
parameters.toRevision: 戻し先のリビジョン。0 なら 1 つ前のリリース
parameters.argoId: Argo CD 管理下での戻し先の履歴 ID
parameters.argoNamespace: Argo CD の Namespace
parameters.recent: この時間内のリリースを原因の候補とする
parameters.onlyIfStuck: ロールアウトが完了したら何もしない
parameters.downtime: ロールアウト中の Pod 不足を許容する
parameters.burnRate: 切り戻し後に 1 未満を保つべき PromQL
parameters.steady: 正常な状態を保つべき時間
app.title: ワークロード、Pod、リリース履歴を確認
proof.title: ログ、マニフェスト、イベントを保全
well.message: ${vars.name} のロールアウトは完了しました。
parameters.urgent: Argo CD 管理下で、Git を待たずに自動同期を止めて切り戻す
trace.title: 原因のコミットと、切り戻しを元に戻すコントローラーを確認
inGit.message: '${params.urgent ? "一時停止は維持されないため、Git で修正する必要があります。" : ""}'
elsewhere.message: ${vars.name} をクラスター上で切り戻しても維持されません。${vars.note.ja}
known.message: >-
  ${vars.name}
  の戻し先を決められません。リビジョンが残っていないか一度も稼働していない、直前の変更が切り戻しか同期の失敗である、または障害を持ち込んだ同期が不明です。
  Argo CD 管理下では argoId、それ以外では toRevision で指定してください。
old.message: ${vars.name} の最後のリリースは ${vars.at} で、原因とは考えにくいです。
settle.title: 正常になるまで待機（StatefulSet を止めている Pod は承認後に削除）
rolledBack.message: >-
  ${vars.name} の Pod は${vars.byArgo ? "履歴 ID" : "リリース"} ${vars.to} で正常です。${steps.harm.summary.ja}${vars.left.ja}
back.title: ワークロードを切り戻し
unchecked.message: ${vars.name} はリリース ${vars.to} で動いていますが、バーンレートは未確認です。手作業で確認し、次の同期より前に Git で revert してください。
why.title: 原因を診断
notBlamed.message: ${vars.name} の現在のリリースが原因だと示す根拠はありません。リリースが原因と判断できる場合は、このランブックを実行してください。
finding.fix: '${vars.offered && !vars.named ? steps.why.offer.title.ja : fill("{0} をロールバック", vars.name)}'
finding.message: >-
  実行すると ${vars.from}（${vars.at} にデプロイ）から ${vars.to} に切り戻します（${vars.byArgo ? "履歴 ID、Application " + steps.app.managedBy.name : "リビジョン、" + vars.name}）。データ移行の有無を確認してください。
back.gate: >-
  ${vars.name} をリビジョン ${vars.from}（${vars.at} にデプロイ）から ${vars.to} に切り戻しますか？${vars.blamed ? "" : "診断では、このリリースと障害の関連は確認されていません。"}
gone.message: 障害はすでに解消しているため、何も変更していません。
words:
  Auto-sync is paused until Git no longer has the fault; tasuki temporary shows what that waits for.: Git から障害の原因がなくなるまで自動同期は一時停止します。状況は tasuki temporary で確認できます。
  Revert the bad release at its source.: 問題のリリースをデプロイ元で取り消してください。
