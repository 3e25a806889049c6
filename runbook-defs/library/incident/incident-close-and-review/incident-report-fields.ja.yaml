texts: ja
title: 担当者にしか分からない報告項目の記入
summary: 記入済みの項目は、新しく入力しない限りそのまま残ります。
parameters.commander: 記入を依頼する人
parameters.missing: 報告書の未記入の項目
parameters.detected: 検知日時
parameters.due: 再発防止策の期限
facts.text: '${run.incident} の報告書に未記入の項目があります: ${params.missing.join(", ")}。誰がではなく、何が起きたかを書いてください。'
facts.fields.occurred: 発生日時
facts.fields.cause: 原因と背景要因
facts.fields.scope: 影響範囲（対象と期間）
facts.fields.prevention: 再発防止策（1 行に 1 件）
field.title: ${name} の記入
todo.title: 再発防止策の追加
facts.title: インシデントの内容を記入
fields.title: 報告書への反映
todos.title: 対策項目の追加
