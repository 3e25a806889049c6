texts: ja
title: 隔離後も残る接続の担当者による切断（切れていなければ実行を終了）
summary: >-
  NAT ゲートウェイ、Network Load Balancer、PrivateLink、Network Firewall などを通る接続は EC2 が常に追跡するため、
  セキュリティグループでは切断できません。ネットワーク ACL なら切断できますが、サブネット全体に適用されます。
parameters.instance: インスタンス ID
parameters.subnets: インターフェイスのサブネット
ended.title: 残っている接続を切断
ended.text: >-
  ${params.instance} の封じ込めはまだ未完了です。NAT ゲートウェイ、Network Load Balancer、PrivateLink を通る既存の接続は残ります。
  検出結果かフローログで通信先を特定し、サブネットのネットワーク ACL（${vars.acls}）で、許可ルールより小さい空き番号を使って拒否してください:
  ${vars.deny} この拒否はサブネット全体に適用されます。
ended.fields.silent: フローログかメトリクス NetworkOut で、通信が止まったことを確認した
connected.message: >-
  ${params.instance} を隔離しましたが、封じ込めは未完了です。NAT ゲートウェイなどを通る接続が残っている可能性があります。
  通信先を拒否するか（${vars.deny}）、インスタンスを停止してください。node-replace は承認しないでください。
  ロールには compromised-identity-contain を使い、Pod の Secret をローテーションしてください。
