runbook: web-configure
title: Configure the web hosts
extends: ansible-apply
folder: web
runner: local
