texts: ja
title: メモリ不足や Eviction が起きた Pod の復旧
summary: >-
  コンテナがメモリ上限で強制終了される場合、承認後に上限を 1.5 倍にし、Pod を入れ替えます。
  tasuki.yml で宣言されたリポジトリから Argo CD や Flux がデプロイしている場合は、urgent を指定しない限り gitops-fix を提案します。
  Argo CD の自動同期は、一時停止が維持されることを確認したうえで、Git に上限が反映されるまで停止します。
  inPlace を指定すると稼働中の Pod だけをリサイズします。これは Flux や Operator の管理下でも使えます。
  Eviction の場合は、承認後に Failed の Pod をすべて削除します。逼迫が続くノードには node-retire を提案します。
  両方が起きている場合、1 回の実行で扱うのは片方です。稼働中で Ready でない Pod の異常を優先し、なければ新しいほうを扱います。
  その他の原因には、メモリリークのあるリリースの切り戻しなど、修正の対応表にある修正を提案します。オートスケーラーの上限には pod-pending-resolve を使います。
symptoms.1: OOMKilled
symptoms.2: 終了コード 137
symptoms.3: Pod が Evicted になる
symptoms.4: ノードのメモリやディスクの逼迫
parameters.namespace: Namespace。Node/NAME では不要
parameters.workload: Deployment/api や Pod/NAME。Node/NAME ならそのノードで Evicted になったワークロード
parameters.percent: 現在の上限に対する新しい上限の割合（%）。150 なら診断が提案する上限
parameters.inPlace: テンプレートは変えず、稼働中の Pod をリサイズする。Kubernetes 1.33 以降
parameters.downtime: ロールアウト中の Pod 不足を許容する
parameters.argoNamespace: Argo CD の Namespace
parameters.steady: 正常な状態を保つべき時間
find.title: ワークロード、Pod、リリース履歴を確認
nothing.message: ${params.workload} は存在しないか、Evicted の Pod がありません。kubectl describe と kubectl top で確認してください。
readable.message: >-
  ${params.workload} を読み取れません${failure.find == "denied" ? "（アクセスが拒否されました）" : "（" + failure.find + "）"}。
proof.title: ログ、マニフェスト、イベントを保全
usual.title: この Pod 1 個のメモリ使用量を確認（最長 7 日間）
raise.gate: >-
  ${vars.app.workload} は ${vars.oldMi}Mi で強制終了されています。上限を ${vars.newMi}Mi に上げ、Pod を入れ替えますか？上限と同じ値の request も同様に上げます。${vars.pauses ? "自動同期は一時停止し、Git の上限が変わり、同期でほかの手作業の変更が上書きされなければ、再承認なしで再開します。" : ""}
pause.title: Argo CD の自動同期を停止
settle.title: 正常になるまで待機（StatefulSet を止めている Pod は承認後に削除）
raised.message: >-
  ${vars.app.workload} の Pod は ${vars.newMi}Mi で正常です。${steps.harm.summary.ja}${vars.left.ja}
raise.title: メモリの上限を引き上げ
why.title: 原因を診断
byHand.message: >-
  リソースは管理元で変更してください。単独の Pod、init コンテナ、ロールアウト途中では Tasuki は変更しません。
parameters.urgent: Argo CD 管理下で、Git を待たずに自動同期を止めて上限を引き上げる
trace.title: 新しい上限を元に戻すコントローラーを確認
inGit.message: '${params.urgent ? "一時停止は維持されないため、Git で修正する必要があります。" : ""}'
finding.fix: '${vars.app.workload} のメモリ上限を ${vars.newMi}Mi に引き上げ'
finding.message: >-
  この Pod の使用量の p99 は ${listed(steps.usual.mi.orValue(""), "未計測")} です。${vars.cause.fix.after == string(vars.newMi) + "Mi"
  ? "" : "実行すると上限を " + string(vars.newMi) + "Mi に上げます。"}
gone.message: 障害はすでに解消しているため、何も変更していません。
findingEvicted.fix: ${vars.cause.offer.title.ja}
words:
  Auto-sync is paused until Git has the limit too; tasuki temporary shows what that waits for.: Git に上限が反映されるまで自動同期は一時停止します。状況は tasuki temporary で確認できます。
  Put the limit into its manifest, or the next deployment may revert it.: 次のデプロイで戻らないよう、上限をマニフェストに反映してください。
