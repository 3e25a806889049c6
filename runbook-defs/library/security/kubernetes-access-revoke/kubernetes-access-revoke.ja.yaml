texts: ja
title: 侵害されたユーザーのクラスター権限の取り消し
summary: >-
  バインディングを保全します。承認後に、指定したバインディングとそのユーザー専用のバインディングを削除し、IAM の ID からは EKS のアクセスポリシーを外します。
  tasuki.yml のクラスターに may-change: [rbac] が必要です。
  切り戻すとアクセスポリシーは戻りますが、Tasuki はロールを付与できないため、バインディングは戻りません。
  共有のバインディング・所属グループ・aws-auth・トークンは手動で対応します。AWS の権限には compromised-identity-contain を使います。
symptoms.1: 不明な cluster-admin のバインディング
symptoms.2: ServiceAccount のトークンが盗まれた
symptoms.3: Kubernetes API への匿名アクセス
parameters.user: 監査ログ上の名前（system:serviceaccount:shop:api など）、または IAM ユーザー・ロールの ARN
parameters.binding: 全体が不正な RoleBinding または ClusterRoleBinding。すべての Namespace でこの名前を探す
parameters.steady: バインディングが再作成されないことを確認する時間
limits.maxBindings: 1 回の実行で削除するバインディングとアクセスポリシーの数の上限
named.message: user か binding を指定してください。どちらもクラスターの監査ログで確認できます。
nothing.message: >-
  ${vars.who} から Tasuki が取り消せる権限はありません。共有または保護されたバインディング: ${listed(steps.access.left, "なし")}。
  所属グループと aws-auth を確認してください。アクセスエントリを持つロールは、ロールの ARN を user に指定してください。
few.message: ${size(vars.going)} 件が該当しますが、1 回の上限は ${limits.maxBindings} 件です。binding だけを指定してください。
finding.fix: ${vars.who} の権限を取り消し
finding.message: >-
  実行すると ${vars.going.join("、")} を取り消します。共有または保護されているため残るバインディング: ${listed(steps.access.left, "なし")}。
  監査ログで ${vars.who} の操作と、この権限を必要とするワークロードを確認してください。
roleBinding.evidence: RoleBinding ${one.space}/${one.name}
clusterRoleBinding.evidence: ClusterRoleBinding ${one.name}
revoke.title: 権限を取り消し
revoke.gate: ${vars.going.join("、")} を取り消しますか？この権限を使う処理はすぐに失敗します。Tasuki はバインディングを再作成できません。
detach.title: ${policy.policyArn} を外す
attach.title: アクセスポリシーを付け直す
inNamespace.title: RoleBinding ${binding.name} を削除
inNamespace.undo: Tasuki はロールを付与できません。保全した内容から手動で再作成します。
inCluster.title: ClusterRoleBinding ${binding.name} を削除
inCluster.undo: Tasuki はロールを付与できません。保全した内容から手動で再作成します。
gone.title: ClusterRoleBinding が再作成されないことを確認
open.message: ${vars.who} の封じ込めは未完了です。${vars.still.join('、')} が残っています。手作業で編集してください。
revoked.message: 権限を取り消し、バインディングが再作成されていないことを確認しました。${vars.who} による実際のリクエスト、開いたままのセッション、作成されたものは未確認です。
gone.status: '再作成されたバインディング: ${listed(result.back, "なし")}'
groupsUnknown.message: バインディングは取り消しましたが、${vars.who} がグループに所属している間は封じ込めは未完了です。Tasuki は所属グループを参照できません。aws-auth、アクセスエントリ、または ID プロバイダーから削除してください。
