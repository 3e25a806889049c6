texts: ja
title: ElastiCache のプライマリと昇格候補を確認
parameters.group: レプリケーショングループの ID
parameters.failoverTarget: 昇格するノード。空なら別 AZ のレプリカ
parameters.region: リージョン。空なら対象のリージョン
