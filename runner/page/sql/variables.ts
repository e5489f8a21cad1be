// The variables that psql sets itself.

/** psql sets these when it connects. */
export const connectionVariables: ReadonlySet<string> = new Set([
  'DBNAME',
  'ENCODING',
  'HOST',
  'PORT',
  'SERVER_VERSION_NAME',
  'SERVER_VERSION_NUM',
  'SERVICE',
  'USER',
  'VERSION',
  'VERSION_NAME',
  'VERSION_NUM',
]);

/** psql overwrites these while a step runs. */
export const resultVariables: ReadonlySet<string> = new Set([
  'ERROR',
  'LASTOID',
  'LAST_ERROR_MESSAGE',
  'LAST_ERROR_SQLSTATE',
  'ROW_COUNT',
  'SHELL_ERROR',
  'SHELL_EXIT_CODE',
  'SQLSTATE',
]);
