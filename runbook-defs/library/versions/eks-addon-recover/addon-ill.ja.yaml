texts: ja
title: アドオンがまだ ACTIVE でないか、指定のバージョンでない
parameters.addon: アドオン名
parameters.version: 指定されたバージョン（空でも可）
ill.message: ${params.addon} は ACTIVE に戻りました。
