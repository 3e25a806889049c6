texts: ja
title: AWS のサービスクォータの引き上げ申請
summary: >-
  クォータと使用量を調べ、承認後に最大 ${limits.maxFactor} 倍までの引き上げを申請します。
  申請は取り下げられません。
  申請中のものがあればそれを追跡し、AWS の回答を最長 1 週間待ちます。
  不要なリソースの削除と、サポートケースでの AWS への回答は手動で対応します。
symptoms.1: サービスクォータの上限が近い
symptoms.2: LimitExceeded や VcpuLimitExceeded が出る
symptoms.3: アカウントの上限緩和が必要
symptoms.4: vCPU の上限でインスタンスやノードを起動できない
symptoms.5: Elastic IP などのリソースが最大数に達して作成できない
parameters.service: Service Quotas のサービスコード
parameters.quota: クォータコード（例 L-1216C47A）または名前の一部
parameters.usage: またはメトリクスの Resource と Class（例 vCPU Standard/OnDemand）
parameters.desired: 希望する値。省略時は現在の 1.5 倍
parameters.alarm: 障害を示す CloudWatch アラーム
parameters.region: リージョン。空なら対象のリージョン。グローバルなクォータは us-east-1
limits.maxFactor: 申請できる値の上限（現在のクォータの何倍か）
requests.evidence: このクォータの過去の申請
assert-1.message: 「${vars.quota.quotaName}」は引き上げできません。使用量を減らすか、アカウントやリージョンに分散してください。
assert-2.message: 現在のクォータは ${vars.value} です。desired はそれより大きく、${limits.maxFactor} 倍以下にしてください。
finding.fix: '${vars.pending ? "申請中の引き上げを追跡" : "クォータの引き上げを申請: " + string(vars.desired)}'
finding.cause: '「${vars.quota.quotaName}」の上限は ${vars.value} です。'
finding.evidence.0: '直近 1 時間の最大使用量は ${steps.used.found.orValue(false) ? string(int(steps.used.max.orValue(0.0))) : "不明"} です。'
finding.advice: '実行時の対処は「${vars.pending ? "申請中の依頼を追跡" : "引き上げを申請 → " + string(vars.desired)}」です。回答まで数日かかることがあります。削減できるものと、増加が意図したものかを確認してください。'
request.title: AWS に ${vars.desired} を申請
request.gate: >-
  「${vars.quota.quotaName}」を ${vars.value} から ${vars.desired} に引き上げるよう申請しますか？
  クォータは費用の暴走を防ぐ役割もあります。
request.undo: 申請は取り下げられません。
decided.title: AWS の回答を確認
applied.title: クォータの反映を確認
finish-1.message: >-
  「${vars.quota.quotaName}」は引き上げられませんでした（${steps.decided.status}）。
  サポートケースで理由を説明してください。
  既存のケースは ${listed(steps.decided.ticket, "なし")} です。
finish-2.message: 「${vars.quota.quotaName}」は ${steps.applied.value.orValue(0)} になりました。拒否された操作を再試行してください。
decided.status: 'リクエストの状態: ${result.status}。サポートケース: ${listed(result.ticket, "なし")}'
applied.status: '現在のクォータ: ${result.value}'
