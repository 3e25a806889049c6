texts: ja
title: 別クラスターへのトラフィックの切り替え
summary: トラフィックを「受ける側」のクラスターで開始します。移行元には一切アクセスしません。承認後に Deployment を拡張し、Route 53 のレコードの重みを 10・50・100 % の順に移し、指定したアラームが発報したら停止します。トラフィックを戻すのは担当者が指示したときだけです。データベースは先に切り替えてください（db-failover）。Route 53 の変更は us-east-1 の稼働が前提です。使えない場合や Global Accelerator は、Application Recovery Controller やトラフィックダイヤルで手動で切り替えます。
symptoms.1: 待機系クラスターにフェイルオーバーしたい
symptoms.2: リージョン障害
symptoms.3: クラスターから退避したい
symptoms.4: クラスターのブルーグリーン切り替え
parameters.zone: ホストゾーン ID（このクラスターのアカウント内）
parameters.name: 加重レコードの DNS 名
parameters.type: レコードタイプ（タイプごとに実行）
parameters.from: 移行元レコードのセット識別子
parameters.to: このクラスターのレコードのセット識別子
parameters.namespace: 移行先で応答する Deployment の Namespace
parameters.deployment: その Deployment
parameters.pods: 全トラフィックに必要な Pod 数（2 割の余裕を含む）
parameters.alarms: 発報したら停止する、このクラスターの CloudWatch アラーム
parameters.hold: 各段階の監視時間
parameters.permanent: 元に戻す場合など、このまま残す切り替え。リマインドしません
here.evidence: トラフィックを受ける Deployment
both.message: 'from と to には ${params.name} のセット識別子から異なる 2 つを指定してください: ${listed(steps.dns.known, "なし")}。'
moved.message: ${params.from} の重みは 0 で、${params.to} は ${steps.dns.to} です。
finding.message: '重みは ${params.from} が ${steps.dns.from}、${params.to} が ${steps.dns.to} です。${target.name} の Pod は必要な ${params.pods} 個中 ${steps.here.available} 個です。実行すると拡張してから重みを移します。クライアントは各段階から ${steps.dns.ttl} 秒以内に追従します。ここからデータベースに書き込めるか、正しいリリースかを確認してください: ${steps.here.images.join(", ")}。'
grow.title: Deployment を拡張
grow.gate: ${target.name} の ${params.deployment} を ${steps.here.replicas} 個から ${params.pods} 個に増やしますか？
grow.undo: 新しいアドレスをキャッシュしたクライアントが来続けます。縮小は後で行ってください。
grown.title: Pod が利用可能であることを確認
shift.title: 重みを段階的に移す
shift.gate: '${params.name} のトラフィックを ${params.from} から ${params.to}（${steps.dns.address}）に移しますか？このアドレスが ${target.name} のもので、そこからデータベースに書き込める場合だけ承認してください。停止条件のアラーム: ${listed(params.alarms, "なし（自分で監視してください）")}。'
bears.title: Pod がトラフィックに耐えていることを確認
mended.message: ${params.from} の重みは 0 になりました。リクエストはテストしていません。既存の接続は残るため、移行元の書き込みは手動で止めてください。戻すには、もう一方のクラスターで from と to を入れ替え、permanent=true を付けて実行します。
grown.status: Pod ${params.pods} 個中 ${result.availableReplicas} 個が利用可能
bears.status: Pod ${result.replicas} 個中 ${result.availableReplicas} 個が利用可能
