texts: ja
first.title: 最初の確認まで待つ
read.message: 措置が終わったかどうかを確認できません（${state.inForce} ${failure.inForce}）。
later.title: 次の確認まで待つ
