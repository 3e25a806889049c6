texts: ja
title: 片付ける
work.gate: 片付けますか？
