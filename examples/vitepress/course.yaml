id: lunchbox
title: Lunchbox Workshop
cluster: { controlPlanes: 1, workers: 1 }
files: files
pages: [docs]
content:
  - exercises/lunch-rush.md
  - exercises/reopen.md
builtInContent: false
