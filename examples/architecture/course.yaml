id: architecture
title: Kubernetes architecture
repository: false
