apiVersion: v2
name: jofka
description: A distributed message streaming platform with a REST API and Kafka's protocol
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.28.0-0"
