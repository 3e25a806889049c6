#!/bin/sh
echo "percent=$(df --output=pcent /var/log/app | tr -dc 0-9)" >>"$TASUKI_OUTPUT"
