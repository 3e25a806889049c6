texts: ja
title: クラッシュを繰り返す Pod の復旧
summary: >-
  Pod がクラッシュする原因を切り分け、ログを保全します。新しいリリースが原因なら切り戻します。
  再起動するのは、emptyDir に残ったロックファイルなど、再起動で原因がなくなる場合だけです。
  setting を指定すると、ConfigMap の値を戻してから再起動します。いずれも承認が必要です。
  その他の原因と、GitOps が元に戻すリリースには、修正の対応表にある修正を提案します。
  変更後も失敗が続く場合は、変更を残したまま担当者の判断を待ちます。
symptoms.1: CrashLoopBackOff
symptoms.2: Pod が再起動を繰り返す
symptoms.3: Pod が Ready にならない
symptoms.4: コンテナが起動直後に終了する
parameters.namespace: Namespace
parameters.workload: Deployment/api など。Pod/NAME ならその Pod のワークロード
parameters.recent: この時間内のリリースを原因の候補とする
parameters.setting: 変更されて障害の原因になった ConfigMap名/キー
parameters.value: Git やバックアップにある正しい値。認証情報は入力しない
parameters.downtime: ロールアウト中の Pod 不足を許容する
parameters.steady: 正常な状態を保つべき時間
app.title: ワークロード、Pod、リリース履歴を確認
proof.title: ログ、マニフェスト、イベントを保全
back.gate: >-
  ${vars.name} のリビジョン ${vars.release.revision} が失敗しています（${vars.fault.status}）。切り戻しますか？${size(vars.release.passedOver) == 0 ? "" :
  "Pod が稼働しなかったため、飛ばすリビジョン: " + vars.release.passedOver.map(r, string(r)).join(", ") + "。"}
restart.gate: >-
  ${vars.name} は終了コード ${vars.fault.exitCode} で失敗しており、直近のリリースでは説明できません。${params.setting == "" ? "異常な Pod だけ" : "すべての Pod "}を再起動しますか？${size(vars.denied) == 0 ? "" : "読み取りを拒否された次の対象に原因がある可能性があります: " + vars.denied.join(", ") + "。tasuki permissions でロールを生成し直してください。"}
blind.message: 原因は見つかりませんでしたが、${vars.denied.join(", ")} の読み取りを拒否されています。tasuki permissions で生成したロールを適用し、再実行してください。
settle.title: 正常になるまで待機（StatefulSet を止めている Pod は承認後に削除）
mended.message: >-
  ${vars.name} の Pod は正常です。${steps.harm.summary.ja}切り戻しや値の復元は、デプロイ元にも反映してください。
back.title: ワークロードを切り戻し
restart.title: ワークロードを再起動
why.title: 原因を診断
finding.fix: '${steps.why.offer.title.ja}'
finding.message: >-
  発報中のアラート: ${listed(steps.around.awsIssues + steps.around.alerts, "確認できたものなし")}。
gone.message: 障害はすでに解消しているため、何も変更していません。
trace.title: 診断時に応答が遅かった場合は Git を読み取り
