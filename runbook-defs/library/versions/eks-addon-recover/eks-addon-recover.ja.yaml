texts: ja
title: EKS アドオンの修復とバージョンの切り戻し
summary: EKS が報告するアドオンの問題を調べます。承認後に、同じバージョンを再適用するか、指定したバージョンを適用します。overwrite を指定しない限りクラスター内で変更した設定は保持します。切り戻しで戻るのはバージョンだけです。IAM ロール・配置できない Pod・Webhook による拒否・削除と再作成は手動で対応します。
symptoms.1: アドオンが DEGRADED になった
symptoms.2: アドオンの更新に失敗した
symptoms.3: アドオンの設定が競合している
symptoms.4: 更新後に vpc-cni や kube-proxy が壊れた
parameters.addon: coredns や vpc-cni など
parameters.version: 空なら現在のバージョン
parameters.overwrite: クラスター内で変更された設定を上書きする
named.message: tasuki.yml で ${target.name} の eks-name を設定してください。
well.message: '${params.addon} ${steps.it.version} は ${steps.it.status} です。戻す場合は version を指定してください。1 つ前のバージョン: ${listed(vars.older, "提供なし")}。'
byHand.message: '${params.addon} は再適用しても解決しません。${steps.it.issues.join(" ")} レプリカ不足には pod-pending-resolve か pod-crashloop-recover、Webhook の拒否には admission-webhook-bypass を使い、それ以外は IAM ロールを確認してください。${steps.it.changed} の変更が発端なら version を指定します。1 つ前のバージョン: ${listed(vars.older, "なし")}。'
fits.message: EKS は Kubernetes ${steps.cluster.version} 向けに ${params.addon} ${vars.wanted} を提供していません。
near.message: vpc-cni はマイナーバージョンを 1 つずつ変更します。現在は ${steps.it.version} です。
finding.fix: ${params.addon} ${vars.wanted} を適用
finding.cause: ${params.addon} ${steps.it.version} は ${steps.it.status} です。
finding.evidence.0: '問題: ${listed(steps.it.issues, "なし")}。'
finding.advice: '実行すると ${vars.wanted} を適用します。競合が残る場合は、その設定を誰が必要としているか確認してから overwrite を指定してください。1 つ前のバージョン: ${listed(vars.older, "提供なし")}。'
before.evidence: 変更前のアドオンと設定
apply.title: ${params.addon} ${vars.wanted} を適用
apply.gate: ${params.addon} ${vars.wanted} を適用しますか？現在は ${steps.it.version} で、全ノードの Pod が入れ替わる可能性があります。OVERWRITE の場合、クラスター内の手動変更は失われ、戻せません。
back.title: アドオンを実行前のバージョンに戻す
active.title: アドオンが ACTIVE で問題がないことを確認
active.status: 'アドオンの状態: ${result.status}。問題: ${listed(result.issues, "なし")}'
otherRole.message: ${params.addon} は ACTIVE ですが、IAM ロールが ${listed(steps.it.role, "ノードのロール")} から ${listed(steps.active.role, "ノードのロール")} に変わっています。誰が変更したかを確認し、aws eks update-addon で戻してください。
unverified.message: >-
  ${params.addon} は ACTIVE で、EKS は問題を報告していません。このアドオンに依存するワークロードが復旧したかは未確認です。
