texts: ja
plan.title: スタックの plan を作成
same.message: スタックはファイルと一致しています。
drifted.message: スタックがファイルと一致していません（${steps.plan.summary}）。plan を確認し、適用するかファイルを修正してください。
