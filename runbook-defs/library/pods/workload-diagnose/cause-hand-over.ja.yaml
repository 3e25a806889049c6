texts: ja
title: 原因を、適したランブックとともに引き継ぐ
parameters.finding: 診断結果（英語）
parameters.findingJa: 診断結果（日本語）
parameters.kind: 原因の種類
parameters.action: 修正案
parameters.namespace: オブジェクトの Namespace
parameters.object: オブジェクトの種類と名前
parameters.tool: 管理しているツール。なければ空
release.message: ${vars.finding.ja}
memory.message: ${vars.finding.ja}
node.message: ${vars.finding.ja}
webhook.message: ${vars.finding.ja}
policy.message: ${vars.finding.ja}
job.message: ${vars.finding.ja}
byHand.message: ${vars.finding.ja}
