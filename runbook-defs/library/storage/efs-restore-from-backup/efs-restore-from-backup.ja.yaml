texts: ja
title: EFS の PVC を AWS Backup から復元して切り替え
summary: 承認後に、AWS Backup が PVC のファイルを同じファイルシステムの新しいフォルダーに復元します。上書きはしません。AWS はフォルダー名を返さないため、担当者が内容を確認してパスを入力します。続く承認の後、そのフォルダー用にアクセスポイントを複製し、PVC を使う Deployment と StatefulSet を停止して PVC を切り替え、再び起動します。appUrl を指定すると、最後にアプリケーションをテストします。古いファイルは残り、切り戻すとそれに戻ります。新しい PVC に元のラベルとアノテーションは付きません。削除済みのファイルシステム、他のクライアント、アクセスポイントを指定したポリシー、PVC を保持する終了済み Job の Pod は手動で対応します。EFS の自動バックアップのボールトは、アクセスポリシーを編集するまで復元を拒否します。これは承認依頼の前に確認します。
symptoms.1: EFS のファイルが削除された、または暗号化された
symptoms.2: 共有ファイルシステムを AWS Backup から復元したい
parameters.namespace: その Namespace
parameters.claim: PersistentVolumeClaim
parameters.time: 破損の直前の時刻。それ以前の最新のバックアップを復元します
parameters.role: AWS Backup が復元に使うロール。既定は AWSBackupDefaultServiceRole
parameters.folder: 復元済みのファイルのパス。指定すると復元を省略します
parameters.paused: ワークロードを管理する GitOps ツールやオペレーターを一時停止済み
parameters.appUrl: ファイルを読むアプリケーションのページ。最後に応答を確認します
backups.evidence: ファイルシステムのバックアップ
backedUp.message: AWS Backup に、${params.time} より前の ${steps.files.fileSystem} の完全なバックアップがありません。他のリージョンとアカウントを確認してください。
restorable.title: ボールトが復元を拒否していないことを確認
restorable.message: このままでは AWS Backup が復元を拒否します。${steps.vault.ja.orValue("")}
finding.message: ${params.claim} の実体は ${vars.place} です。実行すると、${vars.taken} のバックアップを別のフォルダーに復元します。バックアップには時間がかかるため、破損が始まる前に完了していたか確認してください。${steps.vault.ja.orValue("")}
copy.title: ファイルを新しいフォルダーに復元
job.title: 復元を開始
job.gate: ${vars.taken} 時点の ${vars.place} を、同じファイルシステムの新しいフォルダーに復元しますか？ 上書きはしません。数時間かかることがあり、削除するまでコピーの費用がかかります。${steps.vault.ja.orValue("")}
job.undo: フォルダーは削除するまで残ります。
restored.title: 復元の完了を確認
restored.status: 復元の状態は ${result.status} です
restored.give-up: 復元の状態は ${result.status} です。${result.why}
checked.text: ${steps.files.fileSystem} のルートをマウントし、最新の /aws-backup-restore_日時${steps.files.path} のファイルを確認してください。一部だけが必要な場合は、書き戻してこの実行を中止してください。アクセスポイントの制限により、パスが 100 文字または 4 階層を超える場合は、短いパスへ移動してください。
checked.checklist.0: フォルダーに破損のないファイルがある。
checked.fields.folder: そのフォルダーのフルパス
access.title: フォルダーのアクセスポイントを作成
access.gate: ${steps.files.accessPoint} と同じ設定のアクセスポイントを ${vars.folder} に作成しますか？ この時点ではどの Pod も使用しません。
switched.message: '${params.claim} は ${vars.folder} になりました。${params.appUrl.hasValue() ? "アプリケーションは応答しています。" : "アプリケーションはテストしていません。"}${vars.place} には以降の書き込みがあるため、3 日以上残してください。'
