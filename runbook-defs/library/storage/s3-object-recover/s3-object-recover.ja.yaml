texts: ja
title: 削除・上書きされた S3 オブジェクトの復元
summary: >-
  指定時刻以降にプレフィックス配下で削除・書き込みされたオブジェクトを数え、2 名の承認後に、その時刻のバージョンを最新としてコピーします（以降の正常な更新も戻ります）。
  バージョンは削除せず、新規オブジェクトも残します。
  バケットは対象のリージョンにある必要があります。
  原因の停止・ライフサイクルルール・アーカイブ済みバージョン・バージョニングのないバケットは手動で対応します。
symptoms.1: バケットのファイルを誤って削除した
symptoms.2: S3 オブジェクトが上書きされた
symptoms.3: ランサムウェアにバケットを暗号化された
parameters.bucket: バケット名
parameters.prefix: キーのプレフィックス
parameters.wholeBucket: プレフィックスがなければバケット全体を戻す
parameters.time: オブジェクトが正常だった時刻
parameters.atMost: 対象がこの件数を超えたら中止
assert-1.message: time の ${params.time} は過去の時刻ではありません。タイムゾーンを確認してください。
finish-1.message: >-
  ${params.bucket} のバージョニングは無効または停止中です。
  停止中なら有効にして再実行してください。
  それ以外は S3 に旧バージョンがないため、AWS Backup とレプリカを確認してください。
listing.title: 指定時刻以降の削除と書き込み
listing.evidence: 復元前のバージョン一覧（先頭部分）
finish-2.message: >-
  s3://${params.bucket}/${params.prefix} に ${params.time} 以降の削除・書き込みはありません。
  より前の時刻を試してください。
  ID 指定で削除されたバージョンは痕跡が残らないため、AWS Backup とレプリカを確認してください。
finding.fix: ${params.bucket} のオブジェクトを復元
finding.cause: >-
  ${params.time} 以降、s3://${params.bucket}/${params.prefix} で ${steps.listing.deleted} 件が削除され、${steps.listing.written} 件が書き込まれました${steps.listing.more ? "（先頭 2,000 バージョンのみの集計）" : ""}。
finding.evidence.0: >-
  ${steps.kept.expiry > 0 ? "旧バージョンはライフサイクルルールにより " + string(steps.kept.expiry) + " 日で削除されます" : "旧バージョンを削除するライフサイクルルールはありません"}。
finding.advice: 実行するとその時刻のバージョンに戻します。先に実行者を特定し、compromised-identity-contain などで止めてください。
chosen.message: ${params.bucket} 全体の正常な更新も戻ってしまいます。prefix または wholeBucket=true を指定してください。
restore.title: ${params.time} 時点のバージョンを復元
restore.gate: >-
  s3://${params.bucket}/${params.prefix} を ${params.time} 時点に戻しますか？
  以降、少なくとも ${steps.listing.deleted} 個のオブジェクトが削除され、${steps.listing.written} 個が書き込まれています。
  以降の正常な更新も旧バージョンになります。
  原因を止めた後に承認してください。
restore.evidence: 復元の結果
assert-2.message: >-
  ${steps.restore.done} 件を復元し、${steps.restore.failed} 件は失敗しました（${steps.restore.failures.map(key, key + " (" + steps.restore.failures[key] + ")").join(", ")}）。
  InvalidObjectState はアーカイブ済みの意味です。
  アーカイブから取り出して再試行してください。
finish-3.message: >-
  ${steps.restore.done} 件を ${params.time} 時点に戻しました。
  以降に作成された ${steps.restore.newer} 件は残っています。
  内容を確認し、CloudFront などのキャッシュを削除してください。
