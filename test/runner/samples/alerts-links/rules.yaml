groups:
  - name: disks
    rules:
      - alert: DiskFull
        expr: up == 0
      - alert: DiskFull
        expr: up == 0
        annotations:
          runbook_url: https://sre.example/page/?node=a#mitigaton
      - alert: DiskSlow
        expr: up == 0
        annotations:
          runbook_url: https://sre.example/diskslow/
      - alert: DiskGone
        expr: up == 0
        annotations:
          runbook_url: https://sre.example/diskgone/
