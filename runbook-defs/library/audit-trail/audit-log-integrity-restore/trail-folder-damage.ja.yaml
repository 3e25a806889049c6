texts: ja
title: フォルダー内で削除・上書きされた CloudTrail のファイルを検出
summary: CloudTrail は各ファイルを 1 回しか書かないため、2 つ目のバージョンは第三者によるものです。
parameters.bucket: バケット名
parameters.folder: キーのプレフィックス
versions.evidence: フォルダー内の全バージョン
assert-1.message: ${params.folder} のバージョンが 5,000 件を超えています。被害前の時刻を指定して s3-object-recover を使ってください。
