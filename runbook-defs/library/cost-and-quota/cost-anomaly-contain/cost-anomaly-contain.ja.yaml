texts: ja
title: コスト急増の原因となったインスタンスの停止
summary: >-
  コスト増の内訳を示し、異常の前日以降に起動した該当タイプのインスタンスを 1 つのリージョンで探します。
  都度承認を得て、まず指定したグループの拡大を抑止し（確認の後に増えた分は終了されます）、次にインスタンスにタグを付けて停止します。
  タグ・停止・上限はそのまま残り、3 日後に再確認します。
  ノード、グループのメンバー、スポット、再開されただけの古いインスタンス、本番または tasuki:keep のタグがあるものは対象外です。
  ${limits.maxInstances} 台を超える停止は拒否します。planned を指定すると、想定どおりのコストとして Cost Explorer に登録するだけです。
  新しいインスタンスに GuardDuty の重大な検出があれば、いずれも行いません。
  データベースは停止しません。削除・他のサービス・予算・コミットメントは手動で対応します。
symptoms.1: AWS の請求が急増した
symptoms.2: 検証用インスタンスの止め忘れ
symptoms.3: Auto Scaling が増え続ける
parameters.anomaly: 異常の ID。空なら直近 2 週間で最大のもの
parameters.payer: コストモニターが別アカウントにある場合、そのアカウント
parameters.only: 見つかったうち、停止するインスタンスの ID
parameters.group: 現在の台数を上限にする Auto Scaling グループ
parameters.planned: 想定どおりのコストであり、何も停止しない
parameters.recheck: コストを再確認するまでの時間
limits.maxInstances: 1 回の実行で停止するインスタンス数の上限
finish-1.message: 該当する未対応の異常はありません。サービス別の日次コストを確認してください。
assert-1.message: >-
  ${vars.dollars} USD の超過があり、新しいインスタンスに GuardDuty の重大な検出が ${steps.suspects.threats} 件あります。
  停止すると証跡が失われます。
  隔離したうえで、起動した ID に compromised-identity-contain を実行してください。
finish-2.message: >-
  ${vars.day} 以降、想定を ${vars.dollars} USD 超過しています: ${vars.causes}。
  ここで停止できるインスタンスはありません（対象外 ${steps.suspects.spared} 台）。
  group の指定で拡大を抑止できるグループ: ${listed(steps.suspects.groups, "なし")}。
  原因が別アカウントなら、payer を指定してそのアカウントで実行してください。想定どおりのコストなら planned=true で開始してください。
finding.fix: コスト増加の原因を停止
finding.cause: '${vars.day} 以降、想定を ${vars.dollars} USD 超過しています: ${vars.causes}。'
finding.advice: '実行時に停止するインスタンス: ${listed(vars.names, "なし")}（対象外 ${steps.suspects.spared} 台）。${params.group.optMap(g, "グループ " + g + " の拡大も抑止します。").orValue("")} GuardDuty ${steps.suspects.threats == "0" ? "の重大な検出はありません" : "が無効か参照できないため、攻撃の可能性は否定できません"}。起動した人に必要かどうか確認してください。'
assert-2.message: ${size(vars.ids)} 台が見つかりました。1 回に停止できるのは ${limits.maxInstances} 台までです。only で絞り込んでください。
contain.title: インスタンスにタグを付けて停止
contain.gate: >-
  ${vars.day} 以降の超過 ${vars.dollars} USD のため ${size(vars.ids)} 台を停止しますか？
  EBS は残りますが、メモリ・インスタンスストア・Elastic IP 以外のパブリック IP は失われます。
  GuardDuty ${steps.suspects.threats == "0" ? "の重大な検出はありません" : "は無効か参照できません。侵害されていた場合、停止すると証跡が失われます"}。
  ${vars.names}
tag.title: インスタンスにこの実行のタグを付与
stop.title: インスタンスを停止
finish-3.message: コストの封じ込めは未完了です。${vars.today} より後も異常が続いています。${vars.causes} を確認してください。
finish-4.message: '${vars.today} より後の異常は報告されていません（Cost Explorer の反映は最大 1 日遅れます）。停止したインスタンス: ${listed(vars.names, "なし")}。 ボリュームの課金は続きます。インスタンス（タグ tasuki:stopped-by）が不要なら、スナップショットを取得してから終了してください。'
untag.title: この実行のタグを削除
