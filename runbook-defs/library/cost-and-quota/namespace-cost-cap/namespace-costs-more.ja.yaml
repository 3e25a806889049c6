texts: ja
title: Namespace のコストはまだ平常より高い
parameters.namespace: 名前。空ならいずれか
parameters.before: コストが平常だった時点（どれだけ前か）
parameters.rise: 増加とみなす 1 日あたりの金額
still.message: コストは平常に戻っています。
