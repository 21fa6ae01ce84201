apiVersion: v2
name: covey
description: A masterless key-value cluster that speaks the DynamoDB API
type: application
version: 0.3.0
appVersion: 0.3.0
kubeVersion: ">=1.27.0-0"
keywords: [database, dynamodb, key-value]
annotations:
  artifacthub.io/license: Apache-2.0
