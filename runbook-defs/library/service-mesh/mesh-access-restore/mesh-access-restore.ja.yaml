texts: ja
title: Istio の AuthorizationPolicy・Gateway の復元
summary: >-
  Namespace 内で最近書き込まれたポリシーと、ルートが参照する Gateway のうち存在しないもの・Ready な Pod がないものを示します。
  検査は Tasuki 自身が行い、Kiali にはリンクするだけで呼び出しません。2 名の承認後に、object を saved の spec に戻します。
  元からあるものは削除しません。新しいポリシーの一時停止には mesh-traffic-recover を使います。
  メッシュ全体のポリシーは、namespace にルート Namespace を指定します。Gateway API・Linkerd のポリシー・Gateway の証明書は手動で対応します。
symptoms.1: "Envoy が 403 RBAC: access denied を返す"
symptoms.2: AuthorizationPolicy でリクエストが拒否される
symptoms.3: Istio の Ingress Gateway が 404 を返す、または接続を拒否する
symptoms.4: Kiali のグラフが赤い、または検証エラーが出ている
parameters.namespace: サーバー側、または変更対象の Namespace
parameters.object: 変更対象（Gateway/shop など）
parameters.saved: 正しい spec の JSON（yq -o=json .spec FILE など）
parameters.recent: この時間内に書き込まれたポリシーを原因の候補とする
parameters.kiali: リンクに使う Kiali のアドレス
finding.message: >-
  最近書き込まれたポリシー: ${listed(steps.faults.recent, "なし")}（全 ${size(steps.faults.policies)} 件）。
  ルートが参照しているが存在しない Gateway（KIA1102）: ${listed(steps.faults.missing, "なし")}。
  Ready な Pod がない Gateway（KIA0302）: ${listed(steps.faults.unserved, "なし")}。
  戻すには object と saved を指定してください。ポリシーの一時停止は mesh-traffic-recover で行えます。
  Kiali のグラフも確認してください${params.kiali.optMap(url, ": " + url + "/console/graph/namespaces/?namespaces=" + params.namespace).orValue("。")}
chosen.message: 何も変更していません。object と saved を指定してください。
before.evidence: 変更前の Namespace のポリシー
mended.message: >-
  ${params.object} を saved の内容に戻しました。${steps.harm.summary.ja}管理元も修正してください。
