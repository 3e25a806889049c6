texts: ja
title: クラスターのサブネットのアドレスがまだ不足している
short.message: 'サブネットのアドレスに空きが戻りました: ${steps.latest.free}。'
