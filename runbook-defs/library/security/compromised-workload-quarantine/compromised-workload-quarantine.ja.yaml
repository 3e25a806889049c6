texts: ja
title: 侵害が疑われる Pod の隔離
summary: >-
  マニフェストとログを保全し（evidence.folder が必要）、承認後に Pod の全ラベルを外して全拒否の NetworkPolicy を適用し、検知された Pod のノードを cordon します。この状態は残り、Pod は調査用に動かし続けます。 Deployment は同じイメージで代わりの Pod を起動しますが、StatefulSet は起動できません。 tasuki.yml でイメージ netcheck を許可していれば、各 Pod からクラスターの API または DNS への接続が隔離前は成功し、隔離後は失敗すること、および既存の TCP 接続が残っていないことを確認します。確認できない場合は、ネットワークがポリシーを適用すると分かり、担当者がテストした場合を除き、「封じ込めは未完了」で終了します。メモリの取得、認証情報の失効、ノードの隔離、イメージの禁止、Pod の削除は手作業で対応します。
symptoms.1: コンテナ内でシェルが起動された
symptoms.2: Pod で暗号資産のマイニング
symptoms.3: リバースシェル
symptoms.4: コンテナエスケープ
symptoms.5: Pod の侵害
parameters.namespace: Namespace
parameters.pod: 検知された Pod
parameters.scope: この Pod だけか、同じ Namespace でこの属性が共通する全 Pod か
parameters.escaped: ノードへの到達が検知されている
parameters.pager: tasuki.yml にあるページャーのサービス。空なら呼び出さない
limits.maxPods: 1 回の実行で隔離する Pod 数の上限
reach.title: 影響範囲を確認
peers.title: 同じ範囲の Pod を確認
hunt.title: 同じイメージの稼働場所を確認
notSystem.message: ${params.namespace} の Pod はクラスターの動作に必要です。代わりにノード ${steps.pod.nodeName} を compromised-node-isolate で隔離してください。
few.message: ${size(vars.pods)} 個の Pod が該当しますが、1 回の上限は ${limits.maxPods} 個です。scope を絞ってください。
finding.fix: ${params.pod} を隔離
finding.cause: Pod ${params.pod} は侵害されている可能性があります。
finding.evidence.0: ${params.pod} は ${steps.pod.nodeName} 上で動いています。
finding.evidence.1: 'Secret: ${listed(steps.reach.secrets, "なし")}。'
finding.evidence.2: 'ロール: ${steps.reach.rolesInWords.ja}。'
finding.evidence.3: '同じイメージが動く Namespace: ${listed(steps.hunt.places.orValue("参照できません"), "なし")}。'
finding.evidence.4: '隔離の抜け道: ${listed(vars.gaps.ja, "既知のものはなし")}。'
finding.advice: 実行すると Pod ${size(vars.pods)} 個を隔離し（残る Ready は ${vars.left} 個）、ノードを cordon します。管理者の kubectl exec でないか、監査ログを確認してください。
proof.title: ログ、マニフェスト、イベントを保全
sealed.evidence: 隔離前の ${params.pod}
contain.gate: '${vars.pods.join(", ")} を隔離しますか？ 残る Ready な Pod は ${vars.left} 個です。隔離の抜け道: ${listed(vars.gaps.ja, "既知のものはなし")}。ノード ${steps.pod.nodeName} も cordon し、そのまま残します。管理者の作業だった場合は却下してください。'
cordon.title: ノードへの新しい Pod の配置を停止
quarantine.title: Pod を隔離
held.title: Pod に隔離ラベルが付いたことを確認
open.message: 'Pod を隔離しましたが、封じ込めは未完了です: ${vars.remaining.ja}。これらの抜け道を塞いで Pod の通信をテストするか、${steps.pod.nodeName} を compromised-node-isolate で隔離してください。その後 Secret（${listed(steps.reach.secrets, "なし")}）をローテーションし、ロール（${steps.reach.rolesInWords.ja}）を封じ込めてください。'
contain.title: ノードを cordon して Pod を隔離
held.status: '隔離ラベルの付いた Pod: ${listed(result.items.map(p, p.name), "なし")}'
network.title: ネットワークがポリシーを適用するかを確認
pod.title: Pod を確認
each.title: 各 Pod の証跡を保全
sealed.title: Pod の状態を保全
tell.title: オーナーへの連絡と担当者の呼び出し
tested.title: 隔離をテスト
tested.fields.blocked: 新しい接続は失敗し、既存の接続も切れている
leaks.message: >-
  Pod を隔離しましたが、封じ込めは未完了です: ${vars.answer.hasValue() ? "テストで通信が確認されました" : "誰もテストしていません"}。
  ${steps.pod.nodeName} を compromised-node-isolate で隔離してください。その後 Secret（${listed(steps.reach.secrets, "なし")}）をローテーションし、Pod のロールを封じ込めてください。
origins.title: テストできる Pod を確認
earlier.title: 各 Pod の現在の接続先を確認
later.title: その接続が失敗するようになったか確認
tested.text: '${params.namespace}/${params.pod} の封じ込めは、テストするまで未完了です。これまで接続できていたアドレスへ、Pod から新しい接続を試してください。 例: kubectl debug -it -n ${params.namespace} ${params.pod} --image=busybox -- nc -w 3 ADDRESS PORT 続けて、既存の接続が切れていることを netstat で確認してください。${vars.enforced ? "Tasuki のテストでは新しい接続は失敗しました。既存の接続が " + string(vars.lingering) + " 件残っています。" : ""}'
contained.message: 'Pod に ${steps.quarantine.policy} を適用し、${steps.pod.nodeName} を cordon しました。${vars.proved ? "隔離前に成功した接続は、現在は失敗します" : "担当者のテストでは " + params.pod + " は通信できません"}。 Secret（${listed(steps.reach.secrets, "なし")}）は leaked-secret-rotate でローテーションし、ロール（${steps.reach.rolesInWords.ja}）は compromised-identity-contain か kubernetes-access-revoke で封じ込めてください。安全なイメージをリリースし、古いイメージはアドミッションポリシーで禁止してください。 Pod のメモリを取得し、Pod の削除は調査の完了後に行ってください。'
words:
  "; ": 、
  "{0}/{1} is in quarantine, but not known to be contained. Its credentials are still valid. See {2}.":
    "{0}/{1} を隔離しましたが、封じ込めは未確認です。認証情報はまだ有効です。{2} を確認してください。"
  '{0} can still connect': '{0} はまだ接続できます'
