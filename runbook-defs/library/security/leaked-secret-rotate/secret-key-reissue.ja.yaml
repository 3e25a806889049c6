texts: ja
title: 承認後に cert-manager で新しい鍵の証明書を発行
summary: 診断時は実行を終了します。
parameters.namespace: 名前空間
parameters.certificate: Certificate 名
wanted.evidence: 再発行前の Certificate
assert-1.message: >-
  ${params.certificate} を更新しても漏えいした鍵が再利用されるおそれがあります。
  先に spec.privateKey.rotationPolicy を Always にしてください。
finding.fix: ${params.certificate} を新しい鍵で再発行
finding.cause: ${params.certificate} の漏えいした鍵は、${steps.wanted.issuer} が失効させない限り ${steps.wanted.ends} まで有効です。
finding.advice: 実行すると新しい鍵で証明書を発行します。古いシリアル番号を控え、鍵をピン留めしているクライアントを確認してください。
reissue.title: ${params.certificate} を新しい鍵で発行
reissue.gate: ${params.certificate} を新しい鍵で発行しますか？失効に必要なため、先に古い証明書を保存してください。
