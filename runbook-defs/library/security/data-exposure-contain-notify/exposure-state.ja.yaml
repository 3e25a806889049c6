texts: ja
title: バケットやスナップショットが公開されているかの確認
summary: バケット自体の設定で判断します。アカウント全体のブロック設定で遮断されている場合もあります。
parameters.name: 名前または ID
parameters.kind: 対象の種類
parameters.region: リージョン。空なら対象のリージョン
acl.evidence: バケットの ACL
blocked.evidence: バケットのブロックパブリックアクセス設定
assert-1.message: ${params.name} のポリシーを取得できないため（${failure.policy}）、公開されている可能性があります。
ebs.evidence: スナップショットの共有先
db.evidence: スナップショットの共有先
cluster.evidence: クラスタースナップショットの共有先
