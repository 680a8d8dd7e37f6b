{{- /* The annotations make this Job a hook. Helm creates it after the other objects and waits until it has finished. */}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "webapp.fullname" . }}-sign
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  activeDeadlineSeconds: 120
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: sign
          image: redis:7.2
          env:
            - name: ADDRESS
              value: {{ ternary (printf "%s-redis:6379" .Release.Name) .Values.externalRedis .Values.redis.enabled | quote }}
            - name: ENTRY
              value: Helm deployed chart {{ .Chart.Version }}
          command:
            - sh
            - -c
            - until redis-cli -h "${ADDRESS%:*}" -p "${ADDRESS#*:}" lpush guestbook "$ENTRY"; do sleep 2; done
