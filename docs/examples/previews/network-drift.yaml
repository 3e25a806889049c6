runbook: network-drift
title: Look for drift in the network stack
extends: tofu-drift
folder: network
runner: local
