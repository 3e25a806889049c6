texts: ja
title: コストが急増した Namespace の特定と上限設定
summary: >-
  Prometheus にある Kubecost・OpenCost のメトリクスから、1 日前よりコストが増えた Namespace を示します。承認後に、指定した Namespace に
  現在の Pod 数に ${limits.headroomPercent} % を上乗せした数を上限とする ResourceQuota を設定し、増加を止めます。クォータは削除されるまで残ります。Pod は停止しません。
  レプリカ数やリクエストの削減・ボリューム・通信は手動で対応します。クラスター外のインスタンスには cost-anomaly-contain を使います。
symptoms.1: Kubecost や OpenCost で Namespace が予算を超えている
symptoms.2: クラスターのコストが急増した
symptoms.3: あるチームの Pod が増え続ける
parameters.namespace: 上限を設定する Namespace。空なら全体の調査のみ
parameters.before: コストが平常だった時点（どれだけ前か）。Prometheus の保持期間内
parameters.rise: 増加とみなす 1 日あたりの金額（Kubecost の通貨）
limits.headroomPercent: 現在の Pod 数に上乗せする余裕（%）
unmeasured.message: Prometheus に該当するコストがありません。Namespace の名前と、Kubecost を honor_labels 付きで収集しているかを確認してください。
well.message: Pod のコストが 1 日あたり ${params.rise} 以上増えた Namespace はありません。Kubecost でアイドルのノード・ボリューム・通信を確認してください。
finding.fix: Namespace の Pod 数に上限を設定
finding.cause: '1 日あたりのコストの増加: ${steps.costs.rises.join("、")}。'
finding.evidence.0: 当時のデータがないものは全額を増加とみなします。
finding.advice: 実行すると、namespace に指定した Namespace の Pod 数に上限を設定します。実際の需要か、ループか、マイニング（compromised-workload-quarantine）かを確認してください。
chosen.message: '何も変更していません。namespace に 1 つ指定してください: ${steps.costs.rises.join("、")}。'
pods.evidence: 上限設定前の Pod
once.message: ${params.namespace} にはすでにクォータ tasuki-cost-cap があります。Pod のリクエストを確認してください。
cap.title: ${params.namespace} の Pod を ${vars.most} 個までに制限
cap.gate: >-
  ${params.namespace} の Pod を ${vars.most} 個までに制限しますか？現在 ${steps.pods.count} 個で、1 日あたりのコストが ${int(steps.costs.most)} 増えています。
  上限を超える Pod は、実際の需要やリリースに必要なものも拒否されます。
lift.title: クォータを削除
enforced.title: クォータが有効になったことを確認
capped.message: >-
  ${params.namespace} の Pod は ${vars.most} 個を超えません。現在のコストは下がっていません。担当チームが原因を解消したら、ResourceQuota tasuki-cost-cap を削除してください。
enforced.status: '${result.counts ? "クォータが Pod を数えています" : "クォータのコントローラーはまだ Pod を数えていません"}'
