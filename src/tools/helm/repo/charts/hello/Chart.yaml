apiVersion: v2
name: hello
description: An nginx page for practicing upgrade and rollback
type: application
version: 1.2.0
appVersion: "1.28"
keywords: [nginx, web, http]
