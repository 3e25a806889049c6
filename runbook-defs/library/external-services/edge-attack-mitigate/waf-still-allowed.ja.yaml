texts: ja
title: Web ACL がアドレスをまだ通しているかの監視
summary: Count のルールは Block のルールと見分けがつかないため、WAF のサンプルで確認します。
parameters.webAcl: Web ACL 名
parameters.scope: REGIONAL または CLOUDFRONT
parameters.addresses: アドレス（/32 の CIDR 表記）
parameters.watch: 監視する時間
parameters.region: リージョン。空なら対象のリージョン
watch.title: WAF のサンプル収集を待機
since.title: 変更後に通過したリクエストを確認
