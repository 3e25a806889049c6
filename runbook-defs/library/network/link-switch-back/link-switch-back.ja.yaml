texts: ja
title: 自社拠点への通信を元の回線に戻す
summary: >-
  障害が起きた回線のアラームが 30 分間 OK であれば、link-switch-track が開始します。
  2 名の承認後、hybrid-link-failover の変更を元に戻します。静的だったルートは元の回線に向け、BGP の経路を上書きしていた静的ルートは削除します。
  その後に誰かが変更したルートには触れません。
  元の回線のルートが 5 分以内に有効にならない場合や host が応答しない場合は、自動で予備回線に戻します。拠点側の戻りの経路は手動で対応します。
symptoms.1: 静的ルートが予備回線を向いたままになっている
parameters.routeTable: Transit Gateway のルートテーブル
parameters.primary: 障害が起きたアタッチメント
parameters.backup: 引き継いだアタッチメント
parameters.statics: 静的ルートがあったネットワーク
parameters.learnts: BGP で学習していたネットワーク
parameters.alarm: 元の回線の CloudWatch アラーム。指定しない場合は回線を自分で確認してください
parameters.host: 変更後に応答すべき拠点のサーバー
parameters.port: そのポート
parameters.region: リージョン。空なら対象のリージョン
routes.title: 予備回線を経由するルートを確認
routes.evidence: 予備回線を経由するルート
over.message: ${params.backup} への静的ルートはなくなりました。
finding.message: ${vars.networks.join(", ")} はまだ ${params.backup} を経由しています。実行すると ${params.primary} 経由に戻します。
move.title: ${params.primary} 経由に戻す
move.gate: >-
  ${vars.networks.join(", ")} を ${params.primary} 経由に戻しますか？${params.alarm == "" ? "Tasuki はこの回線を確認していません。" : "この回線のアラームは 30 分間 OK です。"}
  拠点側もこの回線で応答する必要があります。変更後の確認に失敗すると、ルートは ${params.backup} に戻ります。
replace.title: ${network} を元の回線に向ける
replaceBack.title: 再び予備回線に向ける
uncover.title: ${network} の静的ルートを削除
cover.title: 予備回線への静的ルートを再作成
moved.title: 元の回線のルートが有効であることを確認
moved.status: '元の回線に有効なルートがないネットワーク: ${listed(result.missing, "なし")}'
answers.title: 拠点が元の回線で応答することを確認
answers.status: '${result.ok ? "接続できます" : "接続できません: " + result.error}'
restored.message: '${vars.networks.join(", ")} は ${params.primary} 経由に戻りました。${params.host.hasValue() ? "" : "接続はテストしていません。確認してください。"}'
request.title: 承認を依頼（最長 6 日間）
table.title: ルートテーブルを変更
