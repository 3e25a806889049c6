texts: ja
title: すべてのクラスターでイメージを検索
parameters.image: 検索するイメージ
parameters.fixed: 対象外とするイメージ。なければ空
parameters.clusters: 対象のクラスター。空ならすべて
parameters.namespace: 対象の Namespace。空ならすべて
clusters.title: 各クラスターを読み取り
found.title: ${cluster} のイメージ
words:
  'Not read: {0}.': '読み取れなかったクラスター: {0}。'
  'It may also be in {0} more, under another digest or path, such as: {1}.': 別のダイジェストやパスで、他の {0} 件も該当する可能性があります（{1} など）。
