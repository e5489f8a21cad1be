groups:
  - name: disks
    rules:
      - alert: DiskFull
        expr: up == 0
        annotations:
          runbook_url: https://sre.example/page/
