groups:
  - name: disks
    rules:
      - alert: DiskFull
        expr: up == 0
        annotations:
          summary: 'The disk of {{ $labels.instance }}
          is full.'
          runbook_url: https://sre.example/page/
