texts: ja
title: バケットまたはスナップショットのパブリックアクセスを遮断
parameters.name: 名前または ID
parameters.kind: 対象の種類
parameters.region: リージョン。空なら対象のリージョン
bucket.title: バケットのパブリックアクセスをすべてブロック
bucket.undo: 再公開は担当者だけが行います。
volume.title: EBS スナップショットを非公開に変更
volume.undo: 再公開は担当者だけが行います。
database.title: RDS スナップショットを非公開に変更
database.undo: 再公開は担当者だけが行います。
aurora.title: クラスタースナップショットを非公開に変更
aurora.undo: 再公開は担当者だけが行います。
bucketClosed.status: '${result.publicAccessBlockConfiguration.ignorePublicAcls && result.publicAccessBlockConfiguration.restrictPublicBuckets ? "パブリックアクセスはブロックされています" : "パブリックアクセスはまだブロックされていません"}'
volumeClosed.status: '${result.createVolumePermissions.exists(p, p.group == "all") ? "まだ公開されています" : "公開は解除されました"}'
databaseClosed.status: '${result.dbSnapshotAttributesResult.dbSnapshotAttributes.exists(a, "all" in a.attributeValues) ? "まだ公開されています" : "公開は解除されました"}'
auroraClosed.status: '${result.dbClusterSnapshotAttributesResult.dbClusterSnapshotAttributes.exists(a, "all" in a.attributeValues) ? "まだ公開されています" : "公開は解除されました"}'
