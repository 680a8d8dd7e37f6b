apiVersion: v2
name: webapp
description: A guestbook with a Redis subchart and a hook
type: application
version: 1.1.0
appVersion: "2.0"
keywords: [subchart, hook]
dependencies:
  - name: redis
    version: ^1.0.0
    repository: https://charts.tabernetes.example
    condition: redis.enabled
