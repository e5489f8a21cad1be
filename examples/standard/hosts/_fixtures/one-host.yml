# The host on which the standard pages for hosts are tested. `runbook explain lab-file` has all keys.
reuse: true
operator:
  programs: [runbook-doctor]
hosts:
  web:
    packages: [nginx]
    # A small file system of its own, which a test can fill.
    setup: |
      echo 'tmpfs /srv/data tmpfs size=64m,nr_inodes=2000,mode=755 0 0' >> /etc/fstab
      mount --mkdir /srv/data
    service: { unit: nginx, ports: [80] }

ready: curl -fsS "$LAB_HOSTS_WEB" > /dev/null
