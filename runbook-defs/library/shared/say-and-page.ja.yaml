texts: ja
title: 関係者に連絡し、ページャーの指定があれば呼び出す
summary: Slack やページャーが失敗した場合や未設定の場合も続行します。訓練では呼び出しません。
parameters.text: 伝える内容
parameters.ja: 同じ内容の日本語
parameters.to: 連絡する人とグループ
parameters.pager: tasuki.yml にあるページャーのサービス（空なら呼び出しなし）
parameters.severity: 呼び出しの重大度
say.title: ${params.to.join(", ")} に連絡
page.title: ${params.pager} を呼び出し
