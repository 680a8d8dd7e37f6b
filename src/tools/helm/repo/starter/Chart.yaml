apiVersion: v2
name: <CHARTNAME>
description: A Helm chart for Kubernetes

# You can install an "application" chart. A "library" chart only holds named
# templates for other charts to use.
type: application

# The version of this chart, as a semantic version (https://semver.org).
# Raise it whenever you change the chart.
version: 0.1.0

# The version of the application that the chart runs. The Deployment uses it as
# the default image tag. Keep the quotes, or YAML reads 1.20 as the number 1.2.
appVersion: "1.16.0"
