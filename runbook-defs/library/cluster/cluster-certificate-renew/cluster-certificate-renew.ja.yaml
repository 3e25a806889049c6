texts: ja
title: 失効間近または失効した証明書の更新
summary: 承認後に、cert-manager に証明書を再発行させるか、EC2 が把握しているノードの名前だけを含む kubelet のサーバー証明書要求を承認します。どちらも取り消せません。ACM とクライアント証明書は更新に足りないものを示すだけで、変更しません。新しい証明書を読み込まないプロセスの再起動は手動で行います。EKS の API サーバーと etcd の証明書は AWS の管理なので eks-api-unreachable を使ってください。
symptoms.1: x509 証明書の期限切れ
symptoms.2: 証明書の有効期限が近い
symptoms.3: kubectl logs が TLS エラーになる
parameters.certificate: cert-manager は NAMESPACE/NAME、kubelet は Node/NAME、クライアント証明書は Client または Client/NODE、ACM は ARN
parameters.host: cert-manager の新しい証明書を 443 番ポートで返すべきホスト
well.message: ${params.certificate} は更新時期ではなく、承認待ちの要求もありません（期限 ${listed(steps.it.ends, "不明")}）。クライアントに古い証明書が見える場合は提供元を再起動してください。
onEc2.message: ${vars.place[1]} は EC2 インスタンスではないため、${steps.it.request} の名前は手動で確認する必要があります。
underWay.message: cert-manager は ${params.certificate} を発行中です（期限 ${listed(steps.it.ends, "不明")}、${steps.it.says}）。再要求しても解決しません。cmctl status certificate -n ${vars.place.join(" ")} で Challenge と Issuer を確認してください。
before.evidence: 証明書またはノードのイベント
renew.title: cert-manager に証明書を発行させる
approve.title: kubelet の要求を承認
approve.gate: ${vars.place[1]} の kubelet にサーバー証明書を発行しますか？
signed.title: 要求への署名を確認
served.title: ホストが新しい証明書を返すことを確認
finding.fix: ${params.certificate} を更新
finding.cause: ${params.certificate} は更新時期を過ぎています（期限 ${listed(steps.it.ends, "不明")}、${steps.it.says}${steps.it.request}）。
finding.advice: 実行すると cert-manager に更新させるか、ノードの場合はこの要求を承認します。自動で行われなかった理由を確認してください。
renew.gate: ${params.certificate} を再発行しますか？発行元のレート制限に計上されます。
signed.status: '${result.signed ? "署名されました" : "署名者はまだ証明書を発行していません"}'
served.status: '${result.serial == "" ? "証明書を取得できません: " + result.error : "ホストの証明書の有効期限: " + string(result.notAfter)}'
verified.message: '${params.certificate} の新しい証明書が発行されました。${state.served == "done" ? "ホストが新しい証明書を返すことを確認しました。" : "クライアントに新しい証明書が返るかは未確認です。再読み込みしないものは再起動してください。"}'
