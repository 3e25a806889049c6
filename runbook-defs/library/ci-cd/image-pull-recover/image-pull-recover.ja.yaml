texts: ja
title: 取得できないイメージの復旧
summary: イメージを取得できない理由を調べます。タグが消えていて Deployment の Pod がまだそのイメージで動いていれば、そのダイジェストに固定します。image で ECR のコピーなどを指定することもできます。承認が必要で、変更は残るため Git にも反映してください。取得できない新リリースには切り戻しを提案します。認証情報・ネットワーク・再ビルド・アーカイブ済みイメージ、Deployment 以外や GitOps 管理のワークロードは手動で対応します。署名は検証しません。
symptoms.1: ImagePullBackOff になる
symptoms.2: イメージの取得に失敗する
symptoms.3: イメージのタグが見つからない
symptoms.4: レジストリのレート制限
symptoms.5: ECR からイメージが削除された
symptoms.6: イメージをダウンロードできず Pod が起動しない
parameters.namespace: Namespace
parameters.workload: Pod/NAME（その Pod のワークロード）、または Deployment/api など
parameters.image: 代わりに使うイメージ（ダイジェスト指定）
parameters.downtime: ロールアウト中の Pod 不足を許容する
parameters.steady: Pod が正常を保つべき時間
before.evidence: 変更前の Deployment
same.message: ${vars.name} のイメージは Pod ${vars.fault.pod} のものと異なります。ロールアウトを待ってください。
pin.title: イメージを設定
pin.gate: >-
  ${vars.name} ${params.image.hasValue() ? "のイメージを変更" : "を稼働中のイメージに固定"}しますか？${params.image.hasValue() ? "新しいイメージは " + vars.image + " です。" : "タグが消えているため、同じイメージをダイジェストで取得するようにします。"}事前の試行なしで全 Pod を入れ替えます。現在 ${steps.app.available} 個が稼働中で、更新中も ${steps.app.kept} 個は維持されます。
unpin.title: 実行前のリビジョンに戻す
why.title: 原因を診断
byHand.message: 'ワークロードの定義元に設定できるイメージ: ${listed(vars.image, "不明")}。'
finding.fix: '${vars.name} ${params.image.hasValue() ? "のイメージを変更" : "を稼働中のイメージに固定"}'
finding.message: 実行すると ${vars.image} を設定します。誰がタグを削除したかと、リポジトリのライフサイクルポリシーがダイジェストも削除していないかを確認してください。
pinned.message: >-
  ${vars.name} の Pod は ${vars.image} で正常です。${steps.harm.summary.ja}イメージを Git にも反映してください。
gone.message: 障害はすでに解消しているため、何も変更していません。
trace.title: 診断時に応答が遅かった場合は Git を読み取り
