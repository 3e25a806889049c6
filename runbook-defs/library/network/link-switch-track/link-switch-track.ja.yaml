texts: ja
title: 予備回線への一時的なルートを追跡する
summary: hybrid-link-failover が開始します。どのネットワークにも予備回線への静的ルートがなくなると終了します。それまでは担当者にリマインドします。何も変更しません。
temporary: ${params.routeTable} の静的ルートが予備の ${params.backup} を経由中
parameters.routeTable: Transit Gateway のルートテーブル
parameters.primary: 障害が起きたアタッチメント
parameters.backup: 引き継いだアタッチメント
parameters.statics: 静的ルートがあったネットワーク
parameters.learnts: BGP で学習していたネットワーク
parameters.region: リージョン。空なら対象のリージョン
first.title: 最初の確認まで待つ
inForce.title: ルートが元に戻されるのを待つ
inForce.status: '予備回線を経由中: ${result.left.join(", ")}'
read.message: 措置が終わったかどうかを確認できません（${state.inForce} ${failure.inForce}）。
ended.message: ${params.backup} への静的ルートはなくなりました。
words:
  "{0} still routes over {1}. To go back, delete these static routes: {2}. Point these at {3}: {4}.":
    "{0} はまだ {1} を経由しています。戻すには、次の静的ルートを削除してください: {2}。次のルートは {3} に向けてください: {4}。"
