texts: ja
title: 容量や性能が不足したボリュームの拡張
summary: >-
  承認後、EBS のスナップショットを取得し、Pod を動かしたまま PVC を 1.5 倍に拡張します。縮小はできず、スナップショットは残ります。
  need=speed でもスナップショットを取得し、gp3・io1・io2 の IOPS とスループットを上げます。バーストクレジットが不足した EFS は、スナップショットなしで Elastic に変更します。
  データは削除しません。バーストクレジットが枯渇した gp2 の gp3 への変更、容量を使っている原因の調査、PersistentVolume 以外のディスクは手作業で対応します。
symptoms.1: ディスクの空き容量がない
symptoms.2: 永続ボリュームの逼迫
symptoms.3: inode の枯渇
symptoms.4: ディスクが遅い
symptoms.5: バーストクレジットの枯渇
parameters.volume: NAMESPACE/PVC名、または EBS ボリュームか EFS の ID
parameters.need: 不足しているもの
parameters.percent: 現在の値に対する新しい値の割合（%）
parameters.full: 容量不足と見なす使用率（%）
limits.maxVolumeTi: ボリュームを拡張できるサイズの上限（TiB）
disk.title: 使用率を確認
sizeless.message: ${params.volume} は EFS 上にあり、容量は自動で増えるため拡張は不要です。遅い場合は need=speed で開始してください。
supported.message: ${params.volume} は EBS CSI ドライバーのボリュームではありません（「${steps.disk.id}」）。スナップショットを取得してディスクを拡張し、ホスト上でファイルシステムを広げてください。
roomy.message: ${params.volume} の使用率は ${vars.used.ja} で、余裕があります。
settled.message: ${params.volume} はすでに拡張中です。進まない場合は PVC のイベントと CSI ドライバーを確認してください。
expandable.message: >-
  ${params.volume} の使用率は ${vars.used.ja} です。StorageClass「${vars.claim.storageClass}」に allowVolumeExpansion
  を設定してください。
bounded.message: ${vars.newGi}Gi はこのランブックの上限 ${limits.maxVolumeTi} TiB を超えます。percent を下げてください。
finding.fix: ${params.volume} を ${vars.newGi}Gi に拡張
finding.cause: ${params.volume}（${steps.disk.id}、${vars.oldGi}Gi）の容量または inode の使用率は ${vars.used.ja} です。
finding.advice: 実行するとスナップショットを取得し、${vars.newGi}Gi に拡張します。次の変更まで数時間かかることがあるため、増加の原因と速さを確認してください。
grow.gate: >-
  ${params.volume} の使用率は ${vars.used.ja} です。${vars.oldGi}Gi から ${vars.newGi}Gi に拡張しますか？
  後から縮小はできません。
resize.title: PVC を拡張
resize.undo: ボリュームは縮小できません。
resized.title: ファイルシステムの拡張を確認（Pod によるマウントが必要）
grown.message: >-
  ${params.volume} は ${vars.newGi}Gi になりました。使用率は変更前が ${vars.used.ja}、現在は ${params.full} % 未満です。サイズをマニフェストか volumeClaimTemplates
  に反映し、スナップショット「Tasuki ${run.id}」は不要になったら削除してください。
grow.title: スナップショットを取得してボリュームを拡張
unchecked.message: >-
  ${params.volume} は ${vars.newGi}Gi になりましたが、空き容量は未確認です。df で確認してください。サイズをマニフェストか volumeClaimTemplates
  に反映し、スナップショット「Tasuki ${run.id}」は不要になったら削除してください。
before.evidence: 変更前の PVC
remedy.cases.0: ボリュームが EFS にある
remedy.cases.1: ボリュームの性能が足りない
madeElastic.message: >-
  ${steps.disk.id} は Elastic スループットになり、読み書きの量に応じて課金されます。${steps.efsHarm.summary.ja}変更をコードに反映してください。
spedUp.message: >-
  ${steps.disk.id} の性能の上限を引き上げました。費用は増えます。${steps.speedHarm.summary.ja}スナップショット「Tasuki ${run.id}」は不要になったら削除してください。
resized.status: 'PVC の容量: ${result.capacityBytes / 1073741824}Gi（要求は ${result.requestedBytes / 1073741824}Gi）'
words:
  perhaps full (Prometheus has no data): 不明（Prometheus に値なし）
  "{0} % full": "{0} %"
