texts: ja
title: EFS のスループットをバーストから Elastic に変更
parameters.id: ファイルシステムの ID
bursts.message: >-
  ${params.id} は ${steps.system.modes} です。変更できるのは bursting, generalPurpose
  だけです。クライアント側を確認してください。
finding.fix: ${params.id} を Elastic スループットに変更
finding.cause: ${params.id} はバーストクレジットに依存しています。
finding.advice: 実行すると Elastic スループットに変更します。費用の見積もりに MeteredIOBytes を確認してください。
elastic.gate: ${params.id} を Elastic スループットに変更しますか？ 以降は読み書きの量に応じて課金されます。
elastic.title: Elastic スループットに変更
bursting.title: バーストスループットに復元
switched.status: '状態とスループットモード: ${listed(result.fileSystems.map(f, f.lifeCycleState + " " + f.throughputMode), "なし")}'
