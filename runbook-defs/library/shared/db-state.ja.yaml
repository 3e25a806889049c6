texts: ja
title: データベースのライターと昇格候補を確認
summary: >-
  Aurora・RDS・DocumentDB・Neptune のクラスター、または RDS インスタンスを参照します。
  メンバーを指定するとクラスターを参照します。
  マルチ AZ インスタンスのライターとスタンバイは AZ 名で表します。
parameters.database: データベースの識別子
parameters.isCluster: クラスターの識別子かどうか
parameters.failoverTarget: 昇格先。空なら最適なリーダー
parameters.region: リージョン。空なら対象のリージョン
