{{- if .Values.rules.enabled }}
groups:
  - name: disks
    rules:
      - alert: DiskFull
        expr: up == 0
{{- end }}
