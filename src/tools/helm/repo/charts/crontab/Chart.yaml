apiVersion: v2
name: crontab
description: A CustomResourceDefinition and one custom resource
type: application
version: 0.1.0
appVersion: v1
keywords: [crd]
