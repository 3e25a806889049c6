texts: ja
title: ノード・URL・クラスターのアラートの調査
summary: >-
  専用のランブックがないアラート向けです。API サーバーの状態、ノードのコンディションとイベント、失敗中や待機中の Pod を読み取り、最初の Pod を診断します。
  ノードを指定すると、そのインスタンスについて CloudTrail と AWS Health も確認します。
  アラートが Namespace なしでワークロードを示している場合は、それを検索し、該当する Namespace が 1 つだけなら診断します。何も変更せず、適したランブックを提案します。
  外形監視のアラートでは、URL の先にある Service を診断します。URL へのリクエストは送信しません。
  原因が見つからなくても、正常とは限りません。
symptoms.1: node-exporter のアラートに対応するランブックがない
symptoms.2: スケジューラーやコントローラーマネージャーの停止が通知された
parameters.node: 名前、インスタンス ID、または IP アドレス。空ならクラスター全体
parameters.workload: "Namespace が分からないワークロード。例: Service/api"
parameters.url: 外形監視が失敗している URL またはアドレス
parameters.namespace: その URL の先に Service が見つからない場合に診断する Namespace
probed.title: URL の先を診断
api.title: API サーバーの状態を確認
apiFails.message: 'API サーバーが正常ではありません: ${listed(steps.api.failed, "応答なし")}。'
ofWorkload.title: ${params.workload} の原因を診断
workloadFound.message: ${params.workload} は ${vars.namespaces[0]} にあります。
nodes.title: ノードの読み取り
stranger.message: ${params.node} は ${target.name} のノードではないか、すでに削除されています。
pods.title: 失敗中・待機中の Pod を確認
events.title: ノードの警告を確認
why.title: 最初の Pod の原因を診断
aws.title: インスタンスについて CloudTrail と AWS Health を確認
nodeDown.fix: 'ノード ${steps.nodes.down[0]} を置き換え'
nodeDown.cause: ノード ${steps.nodes.down[0]} は Ready ではありません。
nodeDown.evidence.0: ${vars.seen.ja}
nodeFaulty.fix: ノード ${vars.node} を退役
nodeFaulty.cause: ノード ${vars.node} が異常を報告しています。
nodeFaulty.evidence.0: ${vars.seen.ja}
podFails.message: ${vars.seen.ja}
nodeQuiet.message: ${vars.seen.ja}アラートの内容は Kubernetes からは確認できません。続く場合はノードを退役させてください。
quiet.message: ${vars.seen.ja}原因は見つかりませんでしたが、正常とは限りません。
words:
  No namespace has {0}.: "{0} はどの Namespace にもありません。"
  "{0} was not diagnosed: {1} namespaces have one.": "{0} は {1} 個の Namespace にあるため、診断していません。"
  "Conditions: {0}.": "コンディション: {0}。"
  "{0} is Ready and reports no fault.": "{0} は Ready で、異常の報告はありません。"
  No node of {0} reports a fault.: "{0} 台のノードに異常の報告はありません。"
  "Warnings of the last hour: {0}.": "直近 1 時間の警告: {0}。"
  There was no warning about a node in the last hour.: 直近 1 時間にノードの警告はありません。
  "Pods that are not Ready: {0} of {1}.": "Ready でない Pod: {1} 個中 {0} 個。"
