texts: ja
title: 取得できないイメージの復旧
summary: イメージを取得できない理由を調べます。タグが消えていて Deployment の Pod がまだそのイメージで動いていれば、そのダイジェストに固定します。image で ECR のコピーなどを指定することもできます。承認が必要で、変更は残るため Git にも反映してください。取得できない新リリースは release-rollback に引き継ぎます。認証情報・ネットワーク・再ビルド・アーカイブ済みイメージ、Deployment 以外や GitOps 管理のワークロードは手動で対応します。署名は検証しません。
symptoms.1: ImagePullBackOff になる
symptoms.2: イメージの取得に失敗する
symptoms.3: イメージのタグが見つからない
symptoms.4: レジストリのレート制限
symptoms.5: ECR からイメージが削除された
symptoms.6: イメージをダウンロードできず Pod が起動しない
parameters.namespace: Namespace
parameters.workload: Pod/NAME（その Pod のワークロード）、または Deployment/api など
parameters.image: 代わりに使うイメージ（ダイジェスト指定）
parameters.steady: Pod が正常を保つべき時間
well.message: ${vars.name} にイメージを待っている Pod はありません。
newRelease.message: ${vars.name} の新しいリビジョン ${vars.release.revision} を取得できず、古い Pod が稼働中です（${steps.events.why}）。イメージを push するか、ロールバックしてください。
byHand.message: '${vars.fault.pod} がイメージを取得できません（${steps.events.why}）。ワークロードの定義元に設定できるイメージ: ${listed(vars.image, "不明")}。401 や 403 ならノードのロールと pull secret、タイムアウトなら NAT と ECR・S3 の VPC エンドポイント、no match for platform ならノードのアーキテクチャを確認してください。レート制限なら ECR にコピーして image に指定します。稼働中の Pod は再起動しないでください。'
finding.message: ${vars.name} がイメージを取得できません（${steps.events.why}）。実行すると ${vars.image} を設定します。誰がタグを削除したかと、リポジトリのライフサイクルポリシーがダイジェストも削除していないかを確認してください。
before.evidence: 変更前の Deployment
same.message: ${vars.name} のイメージは Pod ${vars.fault.pod} のものと異なります。ロールアウトを待ってください。
pin.title: イメージを設定
pin.gate: ${vars.name} の ${steps.pods.wanted} を ${vars.image} に置き換えますか？すべての Pod が入れ替わります。
unpin.title: 実行前のリビジョンに戻す
