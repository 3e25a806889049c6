texts: ja
title: クラスター DNS の復旧
summary: CoreDNS の Pod・ログ・エラー率を調べます。承認後に、指定した Corefile の復元、不足しているレプリカの追加、または Pod の再起動を行います。may-change の kube-system が必要です。確認は Pod と Prometheus で行い、名前解決そのものは試しません。上流のリゾルバー・セキュリティグループ・kube-proxy は手動で対応します。EKS アドオンは次の更新で変更を元に戻すため、アドオンの設定にも反映してください。
symptoms.1: Pod 内で名前解決できない
symptoms.2: no such host エラー
symptoms.3: SERVFAIL が返る
symptoms.4: DNS の問い合わせがタイムアウトする
symptoms.5: CoreDNS がクラッシュする
parameters.busy: 過負荷なのでレプリカを 2 倍にする
parameters.corefile: 最後に動いていた Corefile。空なら変更しない
parameters.steady: 正常を保つべき時間
limits.maxReplicas: CoreDNS を増やすときのレプリカ数の上限
well.message: CoreDNS は正常に応答しています。一部の Pod だけ応答がない場合は、そのノードの kube-proxy と 53 番ポートの遮断を確認してください。
badCorefile.message: CoreDNS が Corefile を使えません（${steps.log.corefile.orValue("")}）。再起動すると、まだ応答している Pod も止まります。corefile を指定して再実行してください。
upstream.message: CoreDNS の上流のリゾルバーが応答しません（${steps.log.upstream.orValue("")}）。Route 53 Resolver のルールとネットワーク ACL を確認してください。ノードの linklocal_allowance_exceeded が増えている場合は busy を指定して再実行してください。
finding.fix: CoreDNS を増設または再起動
finding.message: 'CoreDNS の Pod は ${vars.pods.desired} 個中 ${vars.pods.available} 個が利用可能で、失敗または遅延している応答は ${listed(steps.dns.percent, "計測不可")} です。実行すると ${vars.wanted} 個に増やします（すでにその数なら再起動します）。${vars.pods.release.at} の直近のリリースを確認してください。アドオンのバージョンは eks-addon-recover で戻せます。'
before.evidence: 変更前の Corefile
mend.gate: すべての Pod が依存する CoreDNS を変更しますか？Pod は ${vars.pods.desired} 個中 ${vars.pods.available} 個が利用可能です。
restore.title: Corefile を復元
unrestore.title: 実行前の Corefile に戻す
grow.title: CoreDNS を ${vars.wanted} 個に増やす
shrink.title: CoreDNS のレプリカ数を戻す（0 にはしない）
restart.title: CoreDNS を再起動
restart.undo: 再起動は取り消せません。
mended.message: >-
  CoreDNS の Pod は正常です。${steps.answers.checked ? "失敗または遅延する応答は 1 % 未満です" : "エラー率は未確認です"}（変更前: ${listed(steps.dns.percent, "未測定")}）。名前解決はテストしていないため、Pod から試してください。
fleet.title: ノードが CoreDNS の Deployment を使っているか確認
autoMode.message: >-
  EKS Auto Mode では CoreDNS が各ノード上で動くため、修復できる Deployment はありません。
  特定のノードだけで名前解決に失敗する場合は、node-replace で置き換えてください。
  すべてのノードで失敗する場合は、VPC のリゾルバーとネットワークポリシーを確認し、サポートケースを起票してください。
