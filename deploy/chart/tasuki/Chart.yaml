apiVersion: v2
name: tasuki
description: Runbooks as Temporal workflows, with a worker for each pool and the starter that users, alerts and Slack reach.
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.30.0-0"
keywords: [runbooks, temporal, incident-response]
