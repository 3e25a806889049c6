texts: ja
title: オンプレミス向け通信のバックアップ回線への切り替え
summary: >-
  Transit Gateway 配下の Direct Connect と VPN で、BGP が自動で切り替わらない場合に使います。
  2 名の承認後に、1 つのルートテーブルの最大 ${limits.maxRoutes} ルートをバックアップ回線へ向けます。
  静的ルートは BGP より優先されます。回線のアラームが 30 分間 OK になると、link-switch-back が切り戻しの承認を依頼します。該当するアラームがなければ自分で開始してください。
  オンプレミス側の戻り経路・回線事業者・AWS への問い合わせは手動で対応します。
  ハイブリッドノードの Pod は切断中も動き続けるため、ノードは交換しないでください。
symptoms.1: Direct Connect がダウンした
symptoms.2: VPN トンネルがダウンした
symptoms.3: Transit Gateway 経由でオンプレミスに接続できない
parameters.link: 障害中の回線。アタッチメントか VPN の ID、または direct-connect-gateway（1 つだけの場合）
parameters.backup: 切り替え先のアタッチメント ID。空なら残りの 1 つ
parameters.routeTable: Transit Gateway のルートテーブル。空なら唯一のテーブル
parameters.host: 切り替え後に疎通を確認するオンプレミスのサーバー
parameters.port: そのポート
parameters.alarm: 障害を示す CloudWatch アラーム
parameters.region: リージョン。空なら対象のリージョン
limits.maxRoutes: 1 回の実行で切り替えるルート数の上限
routes.evidence: 障害中の回線を通るルート
finish-1.message: >-
  ${steps.links.table} に ${steps.links.primary} を通るルートはありません。
  BGP が自動で切り替えた可能性があります。
  バックアップ回線の負荷とプレフィックスリストのルートを確認し、回線事業者に連絡してください。
assert-1.message: この回線を通るルートは ${size(vars.networks)} 件で、上限の ${limits.maxRoutes} 件を超えています。オンプレミスのルーターで BGP の広報を止めてください。
finding.fix: ${steps.links.backup} 経由に切り替え
finding.cause: ${vars.networks.join(", ")} はまだ ${steps.links.primary} を通っています。
finding.advice: 実行すると ${steps.links.backup}（${steps.links.kind}）へ切り替えます。一部のトンネルや接続だけでなく回線全体の障害か、また帯域が足りるか（VPN トンネルは通常最大 1.25 Gbps）を確認してください。
move.title: ${steps.links.backup} へ切り替え
move.gate: >-
  ${vars.networks.join(", ")} を ${steps.links.backup}（${steps.links.kind}）へ切り替えますか？
  同じ拠点につながる回線かどうか、Tasuki は確認できません。
  全通信を収容でき、オンプレミス側の戻り経路も同じ回線である必要があります。
  自動では切り戻しません。
replace.title: ${network} をバックアップ回線へ変更
replaceBack.title: 元の回線へ戻す
cover.title: ${network} の静的ルートを追加
uncover.title: 静的ルートを削除
moved.title: バックアップ回線のルートが有効になるまで確認
answers.title: オンプレミスへの疎通を確認
finish-2.message: '${steps.links.backup} へ切り替えました。 回線事業者に連絡してください。 切り戻すときは ${steps.links.table} で静的ルート（${listed(steps.routes.learnt, "なし")}）を削除し、次のルートを ${steps.links.primary} へ向けてください（${listed(steps.routes.static, "なし")}）。${!params.host.hasValue() ? "接続はテストしていないため、試してください。" : ""}'
moved.status: 'バックアップ経由の有効なルート: ${listed(result.active, "なし")}'
answers.status: '${result.ok ? "接続に成功しました" : "接続できません: " + result.error}'
