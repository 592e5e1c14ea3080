apiVersion: v2
name: statushive
description: An uptime monitor with alerts and status pages, as a cluster of equal nodes
type: application
version: 0.1.0
appVersion: 0.1.0
# Pod security levels are stable since 1.25.
kubeVersion: ">=1.25.0-0"
