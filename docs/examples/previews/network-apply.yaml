runbook: network-apply
title: Apply the network stack
extends: tofu-apply
folder: network
runner: local
