texts: ja
title: データベースを別名で復元
summary: コピーは取り消し後も残ります。
parameters.database: 識別子
parameters.kind: 識別子の種類
parameters.name: コピーの名前
parameters.time: 復元する時点
ofCluster.title: クラスターを復元
ofInstance.title: インスタンスを復元
ofTable.title: テーブルを復元
ofTable.undo: コピーは誰かが削除するまで残ります。
active.title: 新しいテーブルが使えるまで確認
active.status: 'テーブルの状態: ${result.status}'
