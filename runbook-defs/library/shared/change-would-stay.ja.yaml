texts: ja
title: コントローラーが変更を元に戻す場合は引き継ぐ
summary: 修正すべき場所を示して実行を終了します。コントローラーを読み取れない場合は続行し、承認依頼にその旨を表示します。
parameters.apiVersion: グループとバージョン。Kubernetes 標準の種類では空
parameters.namespace: Namespace。Namespace を持たない種類では空
parameters.object: 種類と名前
parameters.field: JSON Pointer
control.title: 変更を元に戻すコントローラーがないことを確認
controlled.message: ${params.object} の ${params.field} は変更していません。${steps.control.where.value().ja}
