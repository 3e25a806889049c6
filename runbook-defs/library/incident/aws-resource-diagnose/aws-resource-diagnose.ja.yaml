texts: ja
title: AWS リソースのアラートの調査
summary: >-
  専用のランブックがないアラーム、検出結果、Health の障害向けです。そのリソースで発報中のアラーム、CloudTrail の最近の変更、
  AWS Health の未解決の障害を一覧にします。何も変更しません。原因が見つからなくても、正常とは限りません。
symptoms.1: CloudWatch アラームに対応するランブックがない
parameters.resource: 名前または ID（CloudWatch のディメンションの値）
parameters.type: リソースの種類
parameters.problem: アラートの内容。指定すると、変更や障害を原因の候補として扱う
parameters.region: 空なら対象のリージョン
alarms.title: ${params.resource} で発報中のアラームを確認
aws.title: CloudTrail と AWS Health を確認
byName.message: >-
  ${vars.alarms.ja}CloudTrail に ${params.resource} の名前で記録された最新の変更: ${steps.changes.inWords.value().ja}。
  ARN で記録された変更と AWS Health は確認していません。
finding.message: ${vars.alarms.ja}
words:
  The alarms could not be read.: アラームを読み取れませんでした。
  No alarm of this account has {0} as a dimension and fires.: このアカウントに、{0} をディメンションとする発報中のアラームはありません。
  "Alarms that fire, and since when: {0}.": "発報中のアラームと開始時刻: {0}。"
