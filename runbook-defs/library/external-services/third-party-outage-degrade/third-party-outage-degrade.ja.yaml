texts: ja
title: 外部サービス障害中の処理の退避と復旧後の再送
summary: >-
  Lambda のコンシューマーが外部サービスを呼ぶ SQS キューが対象です。承認後、保持期間を 14
  日に延ばしてコンシューマーを止め、復旧を待って再開します（承認が期限切れなら改めて確認します）。48 時間を過ぎると、何も戻さずに担当者の判断を待ちます。
  デッドレターは都度承認を得て、流量を抑えて再送します。20 件を超える場合は、先に約 10 件を試します。保持期間は延ばしたままです。14 日を過ぎたメッセージは失効します。
  meanwhile を指定すると、機能フラグや事業者の切り替えと、復旧後の切り戻しを担当者に依頼します。他のコンシューマーの停止と連携先への連絡も担当者が行います。
symptoms.1: 外部 API の障害
symptoms.2: デッドレターキューが増え続ける
symptoms.3: 決済代行がタイムアウトする
symptoms.4: 連携先が 503 を返す
temporary: デッドレターキューが ${params.deadLetters} のコンシューマーの停止
parameters.deadLetters: デッドレターキューの名前
parameters.partnerUrl: 連携先のヘルスチェック URL。空ならキューのタグ tasuki:partner-url
parameters.controlUrl: 切り分け用の別の外部 URL。これも失敗するなら自社側の問題
parameters.meanwhile: 障害の間に担当者が行う作業。例「フラグ pay-later を有効にする」
parameters.region: アラームの発生リージョン
parameters.rate: 1 秒あたりの再送件数
parameters.steady: 正常な状態を保つべき時間
here.message: >-
  キューは ${params.region} にありますが、${target.name} のリージョンは ${target.region}
  です。キューと同じリージョンの対象を選んでください。
partner.title: デッドレターと連携先の状態の確認
sources.title: デッドレターの送信元キューを確認
oneSource.message: ${params.deadLetters} の送信元キューは ${size(steps.sources.names)} 個です。このランブックは 1 個の場合だけ使えます。
well.message: 連携先は復旧しており、${params.deadLetters} は空です。
ours.message: 自社側の問題と考えられます（${steps.partner.says}）。URL、認証情報、DNS、NAT、外向きの通信ルールを確認してください。
byHand.message: >-
  連携先は停止中（${steps.partner.says}）で、${steps.sources.names[0]} に稼働中の Lambda
  コンシューマーはありません。他のコンシューマーは手作業で止めてください。メッセージは
  ${steps.queue.retentionHours} 時間で失効します。復旧後にもう一度開始してください。
findingBack.message: >-
  連携先は応答しており、${params.deadLetters} にデッドレターが ${steps.partner.messages}
  件あります。実行すると毎秒 ${params.rate}
  件ずつ再送します。失敗の原因が連携先かどうか、コンシューマーのログを確認してください。
finding.message: >-
  連携先は停止中です（${steps.partner.says}）。デッドレターは ${steps.partner.messages} 件、滞留は
  ${steps.queue.messages} 件で、${steps.queue.retentionHours} 時間で失効します。実行すると復旧まで
  ${steps.sources.names[0]}
  のコンシューマーを止めます。連携先の障害情報を確認して問い合わせ、キューに他の処理が混在していないかも確認してください。
buffer.gate: >-
  連携先は停止中です（${steps.partner.says}）。${steps.sources.names[0]} のコンシューマーを止め、応答が
  ${params.steady} 続いたら再開しますか？ その時点でこの承認が期限切れなら、再開の前に改めて確認します。このキューと ${params.deadLetters} の保持期間は 14
  日に変更し、元に戻しません。メッセージが失われるのは、14 日を経過したときだけです。
retain.title: 保持期間を 14 日に延長
retain.undo: 保持期間を縮めると古いメッセージが消えます。
stop.title: コンシューマーを停止
start.title: コンシューマーを再開
drained.message: >-
  連携先は応答しており、${params.deadLetters} は空です。連携先で重複がないか確認してください。${steps.partner.up ? ""
  : "両キューの保持期間は 14 日になっています。滞留の解消後であれば、" + steps.sources.names[0] + " は "
  + string(steps.queue.retentionHours) + " 時間に、デッドレターキューは " + string(steps.partner.retentionHours) + " 時間に戻せます。"}
buffer.title: 連携先の復旧まで処理を退避
before.evidence: 変更前のキュー
finding.fix: 連携先の復旧まで ${steps.sources.names[0]} のコンシューマーを停止
finding.harm: キュー ${steps.sources.names[0]} のメッセージ ${steps.partner.messages} 件を処理できませんでした。
finding.cause: ${steps.sources.names[0]} のコンシューマーが呼び出す連携先のサービスが停止しています。
finding.evidence.0: '連携先のヘルスチェック: ${steps.partner.says}'
finding.evidence.1: 滞留は ${steps.queue.messages} 件で、${steps.queue.retentionHours} 時間で失効します。
finding.advice: 連携先の障害情報を確認して問い合わせ、キューに他の処理が混在していないかも確認してください。
