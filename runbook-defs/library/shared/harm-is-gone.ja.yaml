texts: ja
title: 障害の解消を確認
summary: >-
  実行のきっかけを測定します。アラートの式、なければエラー率かレイテンシー、それもなければ再診断を使います。
  障害が続いている場合は、変更を残したまま引き継ぎます。測定できない場合、呼び出し元は「変更済み・効果未確認」で終了します。
parameters.namespace: Namespace
parameters.workload: 障害の対象の種類と名前。空なら Namespace 全体
parameters.steady: 1m 未満なら、待ち時間は 15 分ではなく 1 分
parameters.ignore: この障害の判定に使わない測定方法（alert、errors、latency、diagnosis から選択）
measure.title: 変更前後の障害を比較
measure.status: ${result.summary.ja}
remains.message: 変更しても障害は解消しませんでした。変更は残っています。${vars.summary.ja}
measure.give-up: この障害を示す測定値がありません。
words:
  The harm could not be measured. Check it yourself.: 障害が解消したかどうかを測定できませんでした。手動で確認してください。
  The harm is measured only after a real change.: 障害の測定は、実際に変更した後にだけ行います。
