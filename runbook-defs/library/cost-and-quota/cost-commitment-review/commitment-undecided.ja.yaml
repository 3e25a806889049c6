texts: ja
title: 終了するコミットメントの方針が未決定
parameters.within: commitment-state と同じ
parameters.region: commitment-state と同じ
open.message: 終了するものはすべて方針が決定済みです。
