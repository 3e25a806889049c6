texts: ja
title: Kubernetes Secret のローテーションと利用元の再起動
summary: 通常の Secret では、担当者が新しい値を保存するか、承認後に Tasuki が generate のキーの値を生成します。External Secrets の Secret では、担当者がストアの値を変更し、承認後に Tasuki が同期させます。次の承認後に、その Secret を使う Pod の Deployment・StatefulSet・DaemonSet を再起動して確認します。値は履歴に残らず、古い値に戻すこともありません。古い値の失効、Git や Helm にある値の更新、Job・その他の Pod・API から Secret を読むプログラムの再起動は手動で対応します。値の生成や変更の確認には、この Secret への権限を別途付与してください。
symptoms.1: Kubernetes Secret をローテーションしたい
symptoms.2: ExternalSecret を同期して Pod を再起動したい
parameters.namespace: その Namespace
parameters.secret: Secret の名前
parameters.generate: ランダムな値を設定するキー（クラスター外では使われないセッション鍵など）
parameters.stored: 新しい値は保存済みのため、担当者に依頼しない
parameters.downtime: 新しい Pod の起動前に稼働中の Pod が止まることを許容
parameters.steady: 新しい Pod が正常であり続けるべき時間
own.message: ${params.secret} は ${steps.before.controller} が書き込むため、そちらでローテーションしてください。Certificate には leaked-secret-rotate を使います。
mutable.message: ${params.secret} は変更不可か、ExternalSecret が更新しない設定です。新しい Secret を作成し、利用元をそれでデプロイしてください。
plain.message: 生成した値は ExternalSecret ${steps.before.externalSecret} に上書きされます。generate を指定せずに開始し直してください。
finding.fix: ${params.secret} をローテーション
finding.message: '${params.secret} ${vars.external ? "は External Secrets が書き込みます" : "を書き込む ExternalSecret はありません"}。ローテーション後に再起動するもの: ${listed(steps.using.workloads, "なし")}。手動での再起動が必要なもの: ${listed(steps.using.others, "なし")}。'
rotate.title: 新しい ${params.generate.value()} を生成
rotate.gate: ${params.namespace}/${params.secret} の ${params.generate.value()} に新しいランダムな値を設定しますか？ 古い値は失われ、その値でしか復号できないデータも読めなくなります。古い値を期待する外部のサーバーは新しい値を拒否します。
byHand.text: 発行元から新しい値を取得し、${listed(steps.before.store, params.namespace + "/" + params.secret)} に保存してください。Git からデプロイしている場合は Git を更新します。値はここに書かないでください。
byHand.checklist.0: 新しい値を保存した。
rotated.message: ${params.secret} をローテーションしました。${steps.consumers.summary.ja}古い値は、発行元で失効させるまで有効です。
using.evidence: 古い値を持っていたワークロード
