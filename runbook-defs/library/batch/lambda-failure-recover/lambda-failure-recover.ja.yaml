texts: ja
title: エラーやスロットリングが続く Lambda 関数の復旧
summary: >-
  承認後に変更を 1 つだけ行って残し、実際の呼び出しを監視します。
  エラーには、エイリアスの toVersion への切り替え、カナリアの除去（時期を問わず）、直近 ${limits.maxReleaseAge} のリリースの切り戻しのうち、最初に該当するものを行います。
  $LATEST が稼働中なら、使い切っているメモリを、そうでなければ到達しているタイムアウトを倍にします。
  スロットリングだけなら、設定済みの予約済み同時実行数を倍にします。
  skipRecords を指定すると、代わりに、必ず失敗するレコードをストリームが読み飛ばせるようにします。
  その場合も、エラー率が normal 以下でスロットリングがなければ何もしません。
  DLQ の再処理は手動で対応します。SQS なら third-party-outage-degrade を参照してください。
symptoms.1: リリース後に Lambda がエラーになる
symptoms.2: 関数がスロットリングされる
symptoms.3: 関数がタイムアウトする
symptoms.4: 関数がメモリ不足になる
parameters.name: 関数名
parameters.alias: 障害中のエイリアス。空なら唯一のエイリアス
parameters.toVersion: 正常と分かっているバージョン
parameters.skipRecords: 不正なレコードで Kinesis や DynamoDB のストリームが止まっている
parameters.region: リージョン。空なら対象のリージョン
parameters.normal: 平常時のエラー率（%）
parameters.steady: 最後に正常を保つべき時間
silent.message: CloudWatch に ${params.name} の直近 10 分のデータがないため、失敗しているかどうか判断できません。関数名・エイリアス・リージョンと、イベントソースから呼び出されているかを確認してください。
finish-1.message: 直近 10 分のエラー率は ${steps.rate.percent} % で、スロットリングはありません。イベントソースを確認してください。失敗が少なくても不正なレコードでストリームが止まっている場合は、skipRecords=true と normal=0 で開始してください。
finish-2.message: >-
  ${params.name} のエラー率は ${steps.rate.percent} %、スロットリングは ${steps.rate.throttled} 件です。
  バージョン ${steps.fn.version}（${steps.fn.modified}）に適用できる対処はありません。
  エラーならログ・ロール・呼び出し先を確認するか、toVersion か skipRecords を指定してください。
  スロットリングならアカウントのクォータと、予約数 0 で意図的に停止されていないかを確認してください。
finding.fix: '${params.name} の${vars.what.ja}を ${vars.to} に変更'
finding.message: >-
  ${params.name} のエラー率は ${steps.rate.percent} %、スロットリングは ${steps.rate.throttled} 件です。
  稼働バージョンは ${steps.fn.version}（${steps.fn.modified}）、最長実行時間は ${steps.fn.longest < 0 ? "不明" : string(steps.fn.longest)}（秒。上限は ${steps.fn.timeout}）です。
  実行すると${vars.what.ja}を ${vars.to} に変更します。
  ログと呼び出し先のシステムを確認してください。
rollBack.title: ${steps.fn.alias} をバージョン ${vars.version} に切り替え
rollBack.gate: >-
  ${params.name}:${steps.fn.alias} の全呼び出しをバージョン ${vars.version} に向けますか？
  現在のエラー率は ${steps.rate.percent} % です。
enlarge.title: メモリを倍増
enlarge.gate: ${params.name} のメモリを ${steps.fn.memory} MB から ${vars.doubledMemory} MB にしますか？実行時間あたりの料金は最大 2 倍になります。
shrink.title: メモリを元に戻す
prolong.title: タイムアウトを倍増
prolong.gate: ${params.name} のタイムアウトを ${steps.fn.timeout} 秒から ${vars.doubledTimeout} 秒にしますか？呼び出し元とキューも同じ時間待てる必要があります。
shorten.title: タイムアウトを元に戻す
widen.title: 予約済み同時実行数を倍増
widen.gate: ${params.name} の同時実行数を ${vars.doubledConcurrency} にしますか？呼び出し先の負荷は最大 2 倍になります。
narrow.title: 予約済み同時実行数を元に戻す
succeeds.title: エラー率が平常に戻るか、スロットリングがなくなるまで確認
finish-3.message: ${params.name} は復旧しました。変更をコードに反映し、DLQ を確認してください。
rollForward.title: エイリアスの向き先を元に戻す
succeeds.status: '${!result.fresh ? "変更後のデータは CloudWatch にまだありません" : result.rounded + (vars.fails ? " % の呼び出しが失敗" : " % の呼び出しがスロットリング")}'
finding.harm: 'Lambda 関数 ${params.name} の呼び出しの ${steps.rate.percent} % が失敗しています。${steps.rate.throttled > 0 ? "スロットリングは " + string(steps.rate.throttled) + " 件です。" : ""}'
finding.cause: ${vars.cause.ja}
finding.evidence.0: 稼働バージョンは ${steps.fn.version}（${steps.fn.modified}）です。
finding.evidence.1: '${steps.fn.longest < 0 ? "" : "最長の実行時間は " + string(steps.fn.longest) + " 秒、タイムアウトは " + string(steps.fn.timeout) + " 秒です。"}'
finding.advice: ログと呼び出し先のシステムを確認してください。
words:
  version: バージョン
  memory in MB: メモリ（MB）
  timeout in seconds: タイムアウト（秒）
  reserved concurrency: 予約済み同時実行数
  "{0} runs out of its {1} MB of memory.": "{0} がメモリ {1} MB を使い切っています。"
  Calls of {0} run into its timeout of {1} s.: "{0} の呼び出しが {1} 秒のタイムアウトに達しています。"
  "{0} gets more calls at once than the {1} reserved for it.": "{0} の同時呼び出しが、予約済み同時実行数 {1} を超えています。"
  A canary release of {0} is the likely cause.: "{0} のカナリアリリースが原因とみられます。"
  The latest release of {0}, version {1}, is the likely cause.: "{0} の最新リリース（バージョン {1}）が原因とみられます。"
