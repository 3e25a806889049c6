texts: ja
title: 脆弱なイメージを全クラスターで検索して置換または隔離
summary: Inspector や Security Hub の検出結果、またはイメージ名から、そのイメージを実行中または今後起動するワークロードを全クラスターで一覧します。fixed を指定すると、Deployment・StatefulSet・DaemonSet を 1 件ずつ承認を得てそのイメージに固定し、正常性を確認します。切り戻すと元のイメージに戻ります。quarantine を指定すると、代わりにそれぞれの compromised-workload-quarantine を開始しますが、後継の Pod は元のイメージのままです。CronJob・Job などの他の種類、注入されたコンテナ、保護対象のワークロード、GitOps が元に戻すものは、名前を示して担当者に任せます。修正済みイメージのビルドやスキャン、古いイメージの禁止は行いません。
symptoms.1: コンテナイメージの CVE が悪用されている
symptoms.2: Inspector や Security Hub がイメージの脆弱性を検出した
symptoms.3: このイメージがどのクラスターで動いているか知りたい
parameters.image: リポジトリ。レジストリ・タグ・ダイジェストは省略可（shop/api:1.7 など）
parameters.vulnerability: 脆弱性の ID。承認者に表示されます
parameters.fixed: 代わりに固定するイメージ（ダイジェスト付き）
parameters.quarantine: 代わりに Pod を隔離
parameters.clusters: 対象のクラスター。空ならすべて
parameters.namespace: 対象の Namespace。空ならすべて
parameters.downtime: Pod が不足するロールアウトを許容
parameters.steady: 新しい Pod が正常であり続けるべき時間
limits.maxContainers: 1 回の実行で扱うワークロードのコンテナ数の上限
either.message: fixed と quarantine のどちらか一方を指定してください。
chosen.message: fixed と quarantine のどちらか一方を指定してください。
absent.message: ${params.image} を使うワークロードはありません。
unsure.message: ${params.image} を使うワークロードは確認できませんでした。${steps.search.doubts.ja}
finding.fix: イメージを置換または隔離
finding.cause: ${steps.search.count} 件のワークロードが、${listed(params.vulnerability, "脆弱性")} を含むイメージを使っています。
finding.evidence.0: ${steps.search.places.join(", ")}。
finding.evidence.1: ${steps.search.doubts.ja}
finding.advice: Pod が乗っ取られた可能性がある場合は、イメージの置換で証跡が失われるため、先に隔離してください。そうでなければ修正済みのイメージに固定します。
few.message: 該当するコンテナは ${size(steps.search.uses)} 個で、1 回の上限は ${limits.maxContainers} 個です。clusters か namespace で絞り込んでください。
remedy.text: '修正済みのイメージを入力するか、隔離を選んでください。各変更には別途承認が必要です。該当するワークロード: ${steps.search.places.join(", ")}。'
remedy.fields.fixed: 固定するイメージ（ダイジェスト付き）
remedy.fields.quarantine: 代わりに Pod を隔離
suspects.title: 各ワークロードの隔離を開始
started.message: 承認が必要な compromised-workload-quarantine の実行は ${size(steps.suspects.orValue([]))} 件です。新しい Pod は脆弱なイメージのままなので、fixed を指定して開始し直してください。${steps.search.doubts.ja}
each.title: 修正済みのイメージに固定
replace.title: ${use.workload} のイメージを置換
replace.gate: ${listed(params.vulnerability, "脆弱性")} への対応として、${use.cluster} の ${use.namespace}/${use.workload} を修正済みのイメージに変更しますか？ すべての Pod が入れ替わり、侵入の痕跡も失われます。ロールアウト中も ${steps.app.kept} 個の Pod が稼働します。
left.message: 'まだこのイメージを使っているもの: ${steps.after.places.join(", ")}。定義元で ${vars.fixed} を設定してください。GitOps が元に戻すもの、保護対象、一時停止中、他の種類、注入されたコンテナ、downtime=true が必要なものは変更していません。${steps.after.doubts.ja}'
replaced.message: ワークロードは ${vars.fixed} になりました。管理元にもコミットし、古いイメージを禁止してください。${steps.after.doubts.ja}
