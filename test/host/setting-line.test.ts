// What is quoted from a host is masked more strictly than a step's output.
import { expect, test } from 'vitest';
import { maskLikelySecrets, maskSettingLine } from '../../host/model/setting-line.ts';

test.each(['ab'.repeat(32), '0123456789abcdef'.repeat(2)])('a log does not show %j', (word) => {
  expect(maskLikelySecrets(`open ${word}`)).toBe('open [masked]');
});

test.each([
  ['password = two words', 'password = [masked]'],
  ['mysql -phunter2 db', 'mysql -p[masked]'],
  ['url = "https://chat.example/hunter2"', 'url = "https://chat.example/[masked]"'],
  ['secret_file = "/etc/x"', 'secret_file = "/etc/x"'],
  ['fastcgi_pass unix:/run/app.sock;', 'fastcgi_pass unix:/run/app.sock;'],
  ['proxy_pass http://bob:hunter2@app:8080;', 'proxy_pass http://[masked]@app:8080;'],
  ['smtp_pass hunter2', 'smtp_pass [masked]'],
  ['auth_mode = "none"', 'auth_mode = "none"'],
])('the setting %j is shown as %j', (line, shown) => {
  expect(maskSettingLine(line)).toBe(shown);
});
