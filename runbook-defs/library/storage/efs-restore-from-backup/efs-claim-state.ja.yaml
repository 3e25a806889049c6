texts: ja
title: PVC と、そのファイルの EFS 上の場所を取得
parameters.namespace: その Namespace
parameters.claim: その名前
old.evidence: 復元前の PVC
bound.message: ${params.claim} にボリュームがありません。
onEfs.message: ${params.claim} は EFS CSI ドライバーのボリュームではないか、アクセスポイントをマウントオプションで指定しています。EBS には pvc-restore-from-backup を使ってください。
