texts: ja
title: 中止した Rollout を追跡する
summary: argo-rollout-abort が開始します。Git での revert などで Rollout が中止状態でなくなるか、Rollout がなくなると終了します。それまでは担当者にリマインドします。何も変更しません。
temporary: Rollout ${params.namespace}/${params.rollout} を中止し、安定版に固定中
parameters.namespace: 対象の Namespace
parameters.rollout: Rollout の名前
inForce.title: 次のリリースを待つ
inForce.status: Rollout は中止されたままです
ended.message: ${params.rollout} は中止状態ではなくなりました。
words:
  "The Rollout {0}/{1} is still aborted, and its template is the bad one. Revert or fix the release in Git.":
    "Rollout {0}/{1} は中止されたままで、テンプレートには問題が残っています。Git でリリースを revert するか修正してください。"
