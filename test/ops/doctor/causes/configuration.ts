import type { Code } from '../../../../ops/commands/doctor/codes.ts';
import { type Cause, inPassing, onHost } from './cause.ts';

const newSecret = 'openssl rand -hex 32 >/etc/engram/cluster-secret';
const names = 'DNS:node-2,IP:10.0.1.11';

/** A certificate for node-2 from the cluster's authority. */
function certificate(name: string, code: Code, shows: RegExp, words: string): Cause {
  return { ...onHost(name, code, shows, ''), make: `issue node-2 ${words}; on node-2 <<<restart` };
}

export const configurationCauses: readonly Cause[] = [
  onHost(
    'a misspelled key',
    'config-invalid',
    /Unexpected key `router.request_timeout`/,
    `printf '[router]\\nrequest_timeout = 5\\n' >>/etc/engram/engram.toml; restart`,
  ),
  onHost(
    'a key was corrected after systemd had given up',
    ['restart-needed', 'service-crashing'],
    /engram.toml has changed since the last start failed/,
    `printf '[router]\\nrequest_timeout = 5\\n' >>/etc/engram/engram.toml; drop_in Restart=no
until systemctl -q is-failed engram; do :; done; edit '/^request_timeout =/d'`,
  ),
  inPassing(
    'a syntax error that waits for the next start',
    'config-invalid',
    /engram.toml:\d+:\d+/,
    `echo '[router' >>/etc/engram/engram.toml`,
    `edit '$d'`,
  ),
  onHost(
    'another timeout on one host',
    'config-differs',
    /`router.request_timeout_ms` is 4000 here/,
    `printf '[router]\\nrequest_timeout_ms = 4000\\n' >>/etc/engram/engram.toml; restart`,
  ),
  onHost(
    'TLS is off on one host',
    'config-differs',
    /TLS is disabled here/,
    `edit '/^.server.tls/,/^ca_file/d'; restart`,
  ),
  onHost(
    'the secret belongs to root',
    'secret-file-unusable',
    /Cannot read the cluster secret/,
    'chown root /etc/engram/cluster-secret; restart',
  ),
  {
    ...onHost(
      'a new secret reached one node',
      'cluster-secret-differs',
      /than on node-1, node-3/,
      `${newSecret}; restart`,
    ),
    end: '',
  },
  onHost(
    'the secret was put right without a restart',
    'restart-needed',
    /cluster-secret had before/,
    'cat /root/engram/cluster-secret >/etc/engram/cluster-secret',
  ),
  inPassing(
    'a new API key reached one node',
    'api-keys-differ',
    /Keys here: operator, app; on node-1: operator/,
    'engram key create --file /etc/engram/api_keys.json --name app --scope admin; chown engram /etc/engram/api_keys.json',
    'cp -p /root/engram/api_keys.json /etc/engram',
  ),
  {
    name: 'the operator has an old key',
    reports: ['operator-key-refused cluster'],
    shows: /Every node refuses/,
    make: `cp .config/engram-ops.env settings
engram-ops config set ENGRAM_API_KEY "$(ssh node-1 engram key create --file old.json --name old --scope admin | grep -o 'engram_key_[[:alnum:]_-]*' | head -n 1)"`,
    end: 'mv settings .config/engram-ops.env',
  },
  certificate(
    'a certificate that has expired',
    'certificate-expired',
    /expired at/,
    `${names} -30 -1`,
  ),
  certificate(
    'a certificate from tomorrow',
    'certificate-not-yet-valid',
    /valid from/,
    `${names} 1 90`,
  ),
  certificate(
    'a certificate with three days left',
    'certificate-expiring',
    /in 3 days/,
    `${names} -30 3`,
  ),
  certificate(
    'a certificate without the address',
    'certificate-wrong-name',
    /not for 10.0.1.11/,
    'DNS:node-2 -1 90',
  ),
  onHost(
    'a self-signed certificate',
    'certificate-untrusted',
    /not trusted on node-1, node-3/,
    `cd /etc/engram; openssl req -x509 -key node.key -subj /CN=own -days 90 -addext subjectAltName=${names} -out node.pem; restart`,
  ),
  inPassing(
    'another authority in `ca_file`',
    'certificate-untrusted',
    /ca.pem it does not trust node-1, node-3/,
    'cd /etc/engram; openssl req -x509 -key node.key -subj /CN=other -out ca.pem',
    'cp -p /root/engram/ca.pem /etc/engram',
  ),
  onHost(
    'a new key without its certificate',
    'certificate-key-mismatch',
    /Cannot use the certificate/,
    'openssl ecparam -name prime256v1 -genkey -noout >/etc/engram/node.key; restart',
  ),
];
