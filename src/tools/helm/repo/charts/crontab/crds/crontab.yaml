apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: crontabs.charts.tabernetes.example
spec:
  group: charts.tabernetes.example
  scope: Namespaced
  names:
    kind: CronTab
    plural: crontabs
    singular: crontab
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns:
        - { name: Schedule, type: string, jsonPath: .spec.schedule }
        - { name: Command, type: string, jsonPath: .spec.command }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [schedule, command]
              properties:
                schedule:
                  description: When to run the command, in cron format.
                  type: string
                command:
                  description: The command to run.
                  type: string
