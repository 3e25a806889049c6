texts: ja
title: 予備回線への一時的なルートを追跡する
summary: hybrid-link-failover が開始します。どのネットワークにも予備回線への静的ルートがなくなると終了します。それまでは担当者にリマインドします。障害が起きた回線のアラームが 30 分間 OK であれば、link-switch-back を開始して承認を依頼します（最初の 4 週間、週に 1 回まで）。
temporary: ${params.routeTable} の静的ルートが予備の ${params.backup} を経由中
parameters.routeTable: Transit Gateway のルートテーブル
parameters.primary: 障害が起きたアタッチメント
parameters.backup: 引き継いだアタッチメント
parameters.statics: 静的ルートがあったネットワーク
parameters.learnts: BGP で学習していたネットワーク
parameters.alarm: 障害が起きた回線の CloudWatch アラーム。指定しなければリマインドのみ
parameters.host: 元の回線に戻した後に応答すべき拠点のサーバー
parameters.port: そのポート
parameters.region: リージョン。空なら対象のリージョン
inForce.title: ルートが元に戻されるのを待つ
inForce.status: '予備回線を経由中: ${result.left.join(", ")}'
ended.message: ${params.backup} への静的ルートはなくなりました。
offers.title: 元の回線に戻すことを提案
recovered.title: 元の回線のアラームが 30 分間 OK になるのを待つ
recovered.status: アラームは 30 分間続けて OK になっていません
recovered.give-up: ${params.alarm} は回線の状態のアラームではありません。
restore.title: 元の回線に戻す承認を依頼
words:
  "{0} still routes over {1}. To go back, delete these static routes: {2}. Point these at {3}: {4}.":
    "{0} はまだ {1} を経由しています。戻すには、次の静的ルートを削除してください: {2}。次のルートは {3} に向けてください: {4}。"
