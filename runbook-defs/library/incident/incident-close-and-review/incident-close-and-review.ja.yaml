texts: ja
title: インシデントのクローズと振り返りの準備
summary: >-
  解決済みのインシデントの中で開始します。解決から一定時間待ち、対象サービスのアラートがないことを確認してから、残件（サイレンス、cordon、
  隔離、アクセス権、ゾーンシフト、バイパスなど）を調べます。残件、実行中のランブック、切り戻し失敗、未対応の法令報告があればクローズしません。
  問題がなければインシデントコマンダーに原因・影響範囲・再発防止策を尋ね、対策項目ごとにチケットを起票してクローズします。報告書への署名は担当者が行います。
  調べるのは 1 つのクラスターとそのアカウントで、見つけたものの削除はしません。
symptoms.1: インシデントが収束した
symptoms.2: ポストモーテムの準備
symptoms.3: 残件の確認
parameters.quiet: 解決からクローズまで待つ時間
parameters.preventWithin: 再発防止策の期限
named.message: この実行はインシデントに属していません。インシデントのチャンネルで開始するか、--incident を指定してください。
before.title: インシデントの確認
resolved.message: ${run.incident} のフェーズは ${steps.before.phase} です。先にインシデントコマンダーが resolved に変更してください。
calm.title: 解決から ${params.quiet} 経過するまで待機
alerts.title: 対象サービスのアラートの確認
silent.message: '${steps.before.service} のアラートが発報中です: ${steps.alerts.names.orValue([]).join(", ")}。'
look.title: 残件の点検
finding.message: >-
  残件: ${listed(steps.look.left, "なし")}。点検できなかった項目: ${listed(steps.look.unread, "なし")}。そのほか ${run.incident} のクローズを妨げるもの:
  ${size(steps.before.obstacles)} 件。クローズはしていません。
found.title: 点検結果の記録
incident.title: クローズを妨げるものの確認
blocked.message: >-
  ${run.incident} はクローズできません。${steps.incident.obstacles.join(". ")}。元に戻すか、証跡を付けて解消済みにしてから、もう一度開始してください。
record.title: インシデントの記録を保全
record.evidence: クローズ前のインシデント
report.title: 報告書の記入
review.title: 振り返りの予定
planned.title: 対策項目の確認
tickets.title: 対策項目ごとのチケット
ticket.title: 対策項目 ${item.number} のチケットを起票
linked.title: チケットをインシデントに記録
close.title: ${run.incident} のクローズ
closed.message: >-
  ${run.incident} をクローズしました。${size(steps.look.unread) == 0 ? "" : "点検できなかった項目: " + steps.look.unread.join(", ") + "。"}「tasuki incident report ${run.incident}」で報告書を確認し、署名してください。
words:
  Hold the review: 振り返りを実施する
