texts: ja
title: ワークロード・サービス障害の原因特定と修正
summary: >-
  Pod、Service、設定、ログ、メトリクスからエラーや遅延をたどり、原因を最大 3 つ特定します。すべての Pod が Ready でも調べられます。
  原因ごとに承認を得て、リリースの切り戻し、メモリ上限・CPU 上限・クォータの引き上げ、レプリカの追加、Pod の再起動、ノードの cordon 解除、
  taint の削除、Service のセレクターなどの復元を行います。値が候補にすぎない場合は、フォームで確認します。
  その後、原因が解消したままであることを確認し、障害の解消を測定します。容量が尽きそうなボリューム、不調なノード、Git にある原因は専用のランブックに、
  その他の原因と、コントローラーが元に戻すフィールドは、手順を示して引き継ぎます。原因が見つからなくても、正常とは限りません。
symptoms.1: サービスのエラー率が高い
symptoms.2: Pod は Ready なのにリクエストが失敗する
symptoms.3: Service にエンドポイントがない
symptoms.4: サービス間の接続が拒否される
symptoms.5: Deployment が Pod を作成しない
parameters.namespace: Namespace
parameters.workload: 障害の対象（Service/api、Deployment/api、Pod/NAME など）。空なら Namespace 全体
parameters.only: このオブジェクト（Service/api など）にある原因だけを修正する
parameters.protected: Role、Namespace のラベル、kube-system も変更する。may-change が必要で、前の 2 つには patch 権限も必要
parameters.downtime: ロールアウト中の Pod 不足を許容する
parameters.steady: 原因が解消した状態を保つべき時間
aws.title: 経路上のリソースについて CloudTrail と AWS Health を確認
why.title: 原因を診断
nothing.message: '${vars.sqlNote.ja}${vars.awsNote.ja}${params.only == "" ? "" : "次のオブジェクトに原因はありません: " + params.only + "。"}'
gone.message: >-
  障害はすでに解消しています。現在の診断では、原因も失敗しているリクエストも見つかりません。変更は行っていません。アラートが続く場合は、診断では検出できない原因があります。
finding.fix: '${vars.fixes[0].fix.title.ja}'
finding.message: >-
  ${vars.awsNote.ja}発報中のアラート: ${listed(steps.around.awsIssues + steps.around.alerts, "確認できたものなし")}。
before.evidence: 変更前の診断結果
again.title: 原因の解消とワークロードの稼働を確認
again.status: ${result.finding.ja}
more.message: >-
  原因は修正しましたが、問題が残っています。${steps.last.finding.orValue(steps.again.finding).ja}${steps.harm.summary.ja}
fixed.message: >-
  ${steps.harm.gone ? "修正済み:" : "変更対象:"} ${vars.objects}。${steps.harm.summary.ja}${vars.underHelm
  ? "Helm リリースの記録には古い値が残っています。次のアップグレードの前にチャートまたは values を修正してください。" : "デプロイ元にも同じ変更を反映してください。"}
around.title: 周辺の状況を確認
elsewhere.title: 対応表が示すランブックとともに引き継ぐ
trace.title: 診断時に応答が遅かった場合は Git を読み取り
notInGit.message: ${vars.faultyCommit.ja}
offered.message: ${vars.sqlNote.ja}${vars.faultyCommit.ja}${vars.awsNote.ja}
last.title: ほかに残っている問題を確認
before.title: 診断結果を証跡として保全
nodes.title: ノードへの Pod の配置を許可
fields.title: フィールドを設定
workloads.title: ワークロードを修正
words:
  "AWS was not checked: the cluster has no account.": クラスターにアカウントの設定がないため、AWS は確認していません。
  No AWS resource was found on the path.: 経路上に AWS のリソースは見つかりませんでした。
  AWS could not be checked.: AWS は確認できませんでした。
