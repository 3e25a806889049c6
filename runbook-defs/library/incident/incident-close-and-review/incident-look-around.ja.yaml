texts: ja
title: インシデント対応のすべての残件
summary: >-
  クラスターとそのアカウントを調べます。痕跡が残らないもの（finally のステップが完了していない変更、切り替えたトラフィック、
  変更した上限や許可範囲）は、実行の記録から判断します。
past.title: 実行による変更の確認
cluster.title: クラスターの点検
account.title: アカウントの点検
