texts: ja
title: Web ホストを設定
