texts: ja
title: 失敗した更新について AWS サポートのケースを作成
summary: 同じアップグレードが再び失敗した場合は、既存のケースを使います。サポートプランがない場合は、オーナーへの通知だけを行います。
parameters.part: EKS の API と更新対象
parameters.version: 目標の Kubernetes バージョン
support.title: ケースを作成
tell.title: オーナーにケースを通知
words:
  'The upgrade of {0} has failed at {1}. Support case: {2}.': '{0} のアップグレードは {1} で失敗しました。サポートケース: {2}。'
  none could be opened, so open one: 作成できなかったため、手動で作成してください
