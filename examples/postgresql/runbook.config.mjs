// `PGHOST` on the operator's host lists both servers, and psql chooses the one that has the wanted role.
const clients = {
  sql: 'psql -d target_session_attrs=primary',
  old: 'psql -h "$OLD"',
  new: 'psql -h "$NEW"',
  // PgBouncer's console is a language of its own, without transactions.
  pgbouncer: 'psql -X -v ON_ERROR_STOP=1 -h pool -p 6432 pgbouncer',
};

// The lab stands in for production here. A real target has a shell such as `ssh ops@bastion`.
const shell = 'npx --no runbook-lab shell operator --';

export const config = {
  pages: ['pages'],
  template: [],
  clients,
  rules: { 'check/missing-undo': 'error' },
  targets: {
    lab: { shell },
    'lab-strict': { shell, policy: 'production' },
  },
};
