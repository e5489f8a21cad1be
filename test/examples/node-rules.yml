# Rules with the usual names of node_exporter's alerts.
groups:
  - name: node
    rules:
      - alert: NodeFilesystemSpaceFillingUp
        expr: predict_linear(node_filesystem_avail_bytes[6h], 86400) < 0
      - alert: NodeFilesystemAlmostOutOfSpace
        expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.05
      - alert: NodeFilesystemFilesFillingUp
        expr: predict_linear(node_filesystem_files_free[6h], 86400) < 0
      - alert: NodeFilesystemAlmostOutOfFiles
        expr: node_filesystem_files_free / node_filesystem_files < 0.05
      - alert: NodeSystemdServiceFailed
        expr: node_systemd_unit_state{state="failed"} == 1
      - alert: NodeSystemdServiceCrashlooping
        expr: increase(node_systemd_service_restart_total[5m]) > 2
      - alert: NodeMemoryHighUtilization
        expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.1
      - alert: NodeCPUHighUsage
        expr: avg by (instance) (rate(node_cpu_seconds_total{mode="idle"}[5m])) < 0.1
      - alert: NodeSystemSaturation
        expr: node_load1 > 16
      - alert: NodeDiskIOSaturation
        expr: rate(node_disk_io_time_weighted_seconds_total[5m]) > 10
