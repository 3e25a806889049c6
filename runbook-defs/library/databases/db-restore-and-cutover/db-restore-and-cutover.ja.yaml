texts: ja
title: データベースの時点復元と接続先の切り替え
summary: >-
  対象リージョンの RDS・Aurora・DocumentDB・Neptune・DynamoDB 用です。承認後に、破損したデータベースとは別にコピーを復元します。担当者がデータを確認して書き込みを止め、2 回目の承認後に、コピーが名前とエンドポイントを引き継ぎます。DynamoDB では代わりに、1 つの Namespace でテーブル名を持つ環境変数（variable）を変更します。appUrl を指定すると、最後にアプリケーションをテストします。何も削除しないため両方に費用がかかります。復元時点以降の書き込み、削除済みのデータベース、DocumentDB の Elastic クラスター、Neptune Analytics、テーブルの各種設定と他のクライアントは手動で対応します。
symptoms.1: 行やテーブルを誤って削除した
symptoms.2: データベースのデータが壊れた
symptoms.3: マイグレーションの失敗でバックアップからの時点復元が必要
parameters.database: RDS の識別子、またはテーブル名
parameters.kind: 識別子の種類
parameters.time: 破損の直前の時刻。省略すると破損を含む最新の状態
parameters.probeSchema: 書き込みを試すデータベース。空なら試さない
parameters.probeLogin: 書き込み確認用のユーザーとパスワード
finish-1.message: ${params.database} には継続的バックアップがありません。スナップショットと AWS Backup を確認してください。
assert-2.message: >-
  復元できるのは ${steps.backup.earliest} から ${steps.backup.latest} までで、${vars.time} は範囲外です。
  タイムゾーンを確認してください。
  それより前はスナップショットを確認してください。
finding.message: >-
  ${params.database}（${steps.backup.engine}）は ${steps.backup.earliest} から ${steps.backup.latest} までの任意の時点に復元できます。
  実行すると ${vars.time} 時点のコピーを復元します。
  以降 ${(run.started - vars.time).getMinutes()} 分間の書き込みは含まれません。
  破損が始まった時刻と書き込み元を確認してください。
copy.title: ${vars.stem}-new を復元
copy.gate: >-
  ${params.database} の ${vars.time} 時点を ${vars.stem}-new として復元しますか？
  数時間かかることがあり、削除するまで元と同額の費用がかかります。
  元のデータベースは変更しません。
  破損がこの時刻より後に起きた場合にだけ承認してください。
finish-2.message: >-
  テーブル ${vars.stem}-new に ${vars.time} 時点の項目を復元しました。
  DynamoDB は名前を変更できないため、項目を書き戻すか、アプリケーションの接続先を変更してください。
  その前に TTL・タグ・Auto Scaling・ストリーム・アラーム・ポリシー・バックアップを設定してください。
checked.text: >-
  コピーは ${steps.copy.endpoint} で接続できます。
  元と異なる設定は ${listed(steps.copy.differences, "なし")} です。
  内容を確認してください。
  一部の行だけが必要なら、書き戻してからこの実行を中止してください。
checked.checklist.0: コピーに必要なデータがあり、破損は含まれていない
checked.checklist.1: 復元時点のパスワードでアプリケーションが接続できる
checked.checklist.2: 元のデータベースへの書き込みをすべて止めた
switch.title: コピーの名前を ${params.database} に変更
switch.gate: >-
  ${params.database} を ${vars.time} 時点のデータに切り替えますか？
  数分間すべての接続が切れます。
  以降の書き込みとレプリカ・プロキシは ${vars.stem}-old 側に残ります。
  コピーは ${steps.checked.by.value()} が確認済みです。
switchInstance.title: インスタンスの名前を入れ替え
switchCluster.title: クラスターの名前を入れ替え
finish-3.message: '${params.database} は ${vars.time} 時点のデータになりました。 プロキシとレプリカは、付け替えるまで旧データベース側に残ります。${vars.tested.ja} ${vars.stem}-old には以降の書き込みがあるため、3 日以上残してください。${!vars.writes ? "書き込みはテストしていません。" : ""}${"masterUserSecret" in steps.copy.differences ? "管理対象のマスターパスワードは旧データベース側に残り、そちらでローテーション・削除されます。" + "新しい " + params.database + " でパスワード管理を有効にし、クライアントに新しいシークレットを設定してください。" : ""}${"resourceId" in steps.copy.differences ? "rds-db:connect のポリシーに新しいリソース ID を指定するまで、IAM 認証でのログインは失敗します。" : ""}'
assert-1.message: variable は kind=table 専用で、cluster も必要です。
parameters.appUrl: データベースを読むアプリケーションのページ。最後に応答を確認します
parameters.variable: DynamoDB の場合、テーブル名を持つ環境変数（ORDERS_TABLE など）
parameters.cluster: その環境変数を持つワークロードの Kubernetes クラスター
parameters.namespace: その Namespace
prepared.text: テーブル ${vars.stem}-new に ${vars.time} 時点の項目を復元しました。確認してください。一部の項目だけが必要な場合は、書き戻してこの実行を中止してください。
prepared.checklist.0: コピーに破損のないデータがある。
prepared.checklist.1: アプリケーションの IAM ポリシーが新しいテーブルを許可している。
prepared.checklist.2: 必要な TTL・タグ・Auto Scaling・ストリーム・アラーム・バックアップを設定した（復元では引き継がれません）。
prepared.checklist.3: 元のテーブルへの書き込みをすべて止めた。
resumed.text: 切り替えが完了しました。プロキシがあれば付け替え、停止したものを起動し、古い接続を持つクライアントを再起動してください。続いてアプリケーションをテストします。
switched.message: ${params.namespace} は ${vars.stem}-new を使用しています。${vars.tested.ja}${params.variable} の管理元も変更し、他のクライアントも切り替えてください。${params.database} には以降の書き込みがあるため、3 日以上残してください。
words:
  The application answers.: アプリケーションは応答しています。
  The application was not tested; start its writers again.: アプリケーションはテストしていません。書き込み元を再開してください。
