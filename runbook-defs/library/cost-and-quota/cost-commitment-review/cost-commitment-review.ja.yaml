texts: ja
title: 期限が近い・使われていない Savings Plans とリザーブドインスタンスの見直し
summary: >-
  所有するアカウントで実行します。30 日間の使用率、まもなく終了する・終了した直後のもの、AWS の推奨を示します。更新するか終了させるかは担当者が決め、
  Tasuki は何も購入しません。更新分が存在することを確認し、別の 1 名の承認後に決定をタグとして記録して、以後は尋ねません。
  Cost Explorer はリクエストごとに課金されます。EC2 以外の予約・交換・売却は手動で対応します。
symptoms.1: Savings Plans の期限が切れる
symptoms.2: リザーブドインスタンス（RI）が終了しオンデマンド料金が増えた
symptoms.3: コミットメントの使用率が低い
parameters.within: この時間内に終了するものについて決める
parameters.region: リザーブドインスタンスのリージョン。空なら対象のリージョン
planUse.evidence: 30 日間の Savings Plans の使用状況
finding.message: >-
  終了が近く未決定のもの: ${listed(steps.it.ending, "なし")}。30 日間の使用率（%）: Savings Plans ${listed(vars.plans, "不明")}、
  リザーブドインスタンス ${listed(vars.reserved, "不明")}。AWS が推奨する追加額（USD/時）: ${listed(vars.hourly, "不明")}。
  使用率が低い場合は、更新の前に、スポット・別のファミリー・別のリージョンへ移ったものがないか確認してください。
decision.text: >-
  終了するもの: ${steps.it.ending.join("、")}。30 日間の使用率（%）: Savings Plans ${listed(vars.plans, "不明")}、
  リザーブドインスタンス ${listed(vars.reserved, "不明")}。AWS コンソールで更新分を購入・予約するか、そのまま終了させてください。購入すると 1 年または 3 年拘束されます。
decision.fields.choice: 対応内容（renewed は更新、let-end は終了）
decision.fields.proof: 理由を記したチケットまたは URL
bought.message: このアカウントには、予約済みまたは直近 1 週間に購入したコミットメントがありません。購入を確認して再実行してください。
record.gate: >-
  ${steps.decision.by} は ${steps.it.ending.join("、")} を「${steps.decision.choice}」としました（${steps.decision.proof}）。タグに記録しますか？
  以後は尋ねません。カバーされなくなる分はオンデマンド料金になります。
tagPlan.title: Savings Plan にタグを付ける
untagPlan.title: Savings Plan のタグを外す
tagReserved.title: リザーブドインスタンスにタグを付ける
untagReserved.title: リザーブドインスタンスのタグを外す
decided.message: >-
  ${steps.decision.choice} として記録しました: ${steps.it.ending.join("、")}。AWS 上でまだ未決定のもの: ${listed(steps.recorded.ending, "なし")}。
