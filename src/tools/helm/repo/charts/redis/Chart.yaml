apiVersion: v2
name: redis
description: One Redis server, on its own or as a subchart
type: application
version: 1.0.0
appVersion: "7.2"
keywords: [database, cache]
