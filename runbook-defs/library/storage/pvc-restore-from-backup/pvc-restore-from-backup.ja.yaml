texts: ja
title: スナップショットからの PVC の復元
summary: >-
  承認後に、ワークロードの全 Pod を停止し、VolumeSnapshot または EBS スナップショット（AWS Backup のものを含む）から PVC を作り直し、Pod を起動して、データの確認を担当者に求めます。古いボリュームは削除されるまで残り、切り戻すとそれに戻ります。別の PVC やボリュームのスナップショットは takenOf で指定しない限り拒否し、その PVC を使っていないワークロードも拒否します。新しい PVC に元のラベルとアノテーションは付きません。削除済みの PVC は、先に空のものを作成してください。EFS には efs-restore-from-backup を使います。整合性が必要な複数ボリューム・マルウェアスキャンは手動で対応します。
symptoms.1: ボリュームのデータが破損した
symptoms.2: ファイルを誤って削除した
symptoms.3: スナップショットやバックアップから PVC を復元したい
symptoms.4: 永続ボリュームを以前の状態に戻したい
parameters.namespace: Namespace
parameters.claim: PersistentVolumeClaim 名
parameters.workload: PVC を使うワークロード（StatefulSet/db など）
parameters.snapshot: 同じ Namespace の VolumeSnapshot、または EBS の snap-ID
parameters.takenOf: 別の PVC やボリュームのスナップショットを使う場合、その名前か vol-ID、または unknown
parameters.paused: ワークロードを管理する GitOps ツールやオペレーターを停止済み
parameters.steady: 1m 未満なら、障害の解消を待つ時間は 15 分ではなく 1 分
old.evidence: 復元前の PVC
usable.message: ${params.snapshot} が準備できていないかアーカイブ済み、または ${params.claim} にボリュームがありません。
ofThisClaim.message: ${params.snapshot} の取得元は ${vars.of} で、${listed(params.takenOf, vars.own)} ではありません。${params.claim} のスナップショットを選んでください。このスナップショットのデータを入れたい場合は、takenOf=${vars.of} を指定して再実行してください。
ofThisWorkload.message: ${params.workload} の Pod は ${params.claim} を使っていません。使っているワークロードを指定してください。
keepsClaims.message: ${params.workload} を縮小すると PVC がすべて削除されます。先に whenScaled を Retain にしてください。
finding.message: ${params.snapshot} は使用できます。${steps.source.at} に ${listed(steps.source.of, "不明なボリューム")} から取得したものです。実行すると ${params.workload} の ${steps.app.desired} 個の Pod をすべて停止し、${params.claim} を復元します。破損前のものかを確認してください。
unmanaged.message: ${steps.app.managedBy.tool} が Pod を起動したり空の PVC を作成したりします。停止してから paused を指定してください。
restore.gate: >-
  ${params.workload} を停止し、${params.claim} を ${steps.source.at} の状態に戻しますか？それ以降の書き込みは古いボリューム ${steps.old.volume} にだけ残ります。スナップショットの取得元は ${listed(steps.source.of, "不明なボリューム")} です${vars.of == vars.own ? "" : "（この PVC の現在のボリュームではありません）"}。
running.title: Pod が利用可能であることを確認
check.text: ${params.claim} のデータは正しいですか？Pod はすでに稼働しており、最初の読み取りは低速です。正しくなければ、この実行を切り戻すと古いボリュームに戻ります。その場合、復元後の書き込みは失われます。
mended.message: >-
  ${params.claim} を復元しました。${steps.harm.summary.ja}不要になったら古いボリューム ${steps.old.volume} を削除してください。
running.status: Pod ${result.desired} 個中 ${result.available} 個が利用可能
storage.title: クレームのボリュームを作成するドライバーを確認
