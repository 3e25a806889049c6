texts: ja
title: 停止したノードの Pod とボリュームの解放
summary: 停止したノードでは StatefulSet の Pod が Terminating のまま残り、ボリュームを手放しません。EC2 で停止を確認し、承認が得られたら、ノードを out-of-service にして別のノードで起動させます。taint は残るため、マシンを再び使う前に外してください。
symptoms.1: 停止したノードで Pod が Terminating のまま
symptoms.2: Multi-Attach エラー
symptoms.3: インスタンスが停止している
parameters.node: 停止したノード
node.title: ${params.node} のインスタンスを確認
assert-1.message: ${params.node} は EC2 インスタンスではないため、停止は手動で確認する必要があります。
power.title: インスタンスが停止しているか確認
assert-2.message: ${steps.node.instanceId} は ${steps.power.is} です。いま Pod を別のノードで起動すると、ボリュームに二重に書き込むおそれがあります。先にインスタンスを停止するか、node-replace を使ってください。
finding.fix: ${params.node} の Pod とボリュームを解放
finding.cause: ${params.node} の ${steps.node.instanceId} は ${steps.power.is} です。
finding.advice: 実行するとノードを out-of-service にし、Pod の削除とボリュームのデタッチが行われます。誰が停止したか、${steps.node.zone} のほかのノードに空きがあるかを確認してください。
record.title: ノード上の Pod を記録
record.evidence: 停止したノードの Pod
taint.title: ${params.node} を out-of-service に設定
taint.gate: ${steps.node.instanceId} は ${steps.power.is} です。${params.node} の Pod を削除し、ボリュームをデタッチしますか？
detached.title: ${params.node} のボリュームがすべて外れるまで確認
detached.status: 'アタッチされたままのボリューム: ${result.left} 個'
verified.message: ${params.node} にアタッチされたボリュームはありません。Pod が別のノードで起動したかは未確認です。マシンを再び使う前に taint を外してください。
