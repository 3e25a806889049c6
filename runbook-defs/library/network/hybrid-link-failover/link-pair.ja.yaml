texts: ja
title: 障害中の回線・バックアップ回線・ルートテーブルの特定
summary: 候補が複数ある場合と、切り替え先の VPN トンネルがすべてダウンしている場合は中止します。
parameters.link: 障害中の回線の ID または種類
parameters.backup: アタッチメント ID。空なら残りの 1 つ
parameters.routeTable: ルートテーブル ID。空なら唯一のテーブル
parameters.region: リージョン。空なら対象のリージョン
assert-1.message: >-
  link と、同じ Transit Gateway の backup を 1 つずつ指定してください。
  候補は ${listed(steps.attachments.links.map(a, a.id + " (" + a.resource + ")"), "なし")} です。
assert-2.message: バックアップの ${vars.others[0].resource} もトンネルがすべてダウンしています。オンプレミスのルーターを確認してください。
assert-3.message: VPC が使うルートテーブルを routeTable に指定してください（${listed(steps.tables.ids, "該当なし")}）。
