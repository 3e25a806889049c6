texts: ja
title: NotReady のノードは 1 台以下、または 20 % 以下です
assert-1.message: ${steps.nodes.all} 台中 ${steps.nodes.unhealthy} 台のノードが NotReady で、20 % を超えています。先にネットワーク、ゾーン、コントロールプレーンを確認してください。
