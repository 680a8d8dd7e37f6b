id: lunchbox
title: Lunchbox Workshop
cluster: { controlPlanes: 1, workers: 1 }
files: files
content:
  - exercises/lunch-rush.md
  - exercises/reopen.md
builtInContent: false
