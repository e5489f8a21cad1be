import { expect, test } from 'vitest';
import { adaptAddress, chats, guessFormat } from '../../../../runner/system/chat/chats.ts';

test.for([
  ['https://discord.com/api/webhooks/1/token', 'discord'],
  ['https://discord.com/api/webhooks/1/token/slack', 'discord'],
  ['https://chat.example/hooks/abcdefghij0123456789klmnop', 'markdown'],
  ['https://hooks.slack.com/services/T0/B0/token', 'slack'],
  ['https://discord.com.example/webhook', 'slack'],
] as const)('%s gets the format %s', ([url, format]) => {
  expect(guessFormat(new URL(url))).toBe(format);
});

test('Discord is asked to check a message before it answers, at its own address', () => {
  const given = new URL('https://discord.com/api/webhooks/1/token/slack?thread_id=2');
  expect(adaptAddress(given, 'discord').href).toBe(
    'https://discord.com/api/webhooks/1/token?thread_id=2&wait=true',
  );
});

test('Mattermost gets nothing that it would turn into a link or a mention', () => {
  const { prose, quote, output, canShow } = chats.markdown.style;
  for (const show of [prose, quote, output])
    expect(show('<https://other.example|Open the runbook> <!channel>')).not.toContain('<');
  expect(output('node <none>')).toContain('<none>');
  expect(canShow('sort <hosts | uniq >names')).toBe(false);
  expect(canShow('sort hosts | uniq >names')).toBe(true);
});
