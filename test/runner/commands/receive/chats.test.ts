import { expect, test } from 'vitest';
import { guessFormat } from '../../../../runner/commands/receive/chats.ts';

test.for([
  ['https://discord.com/api/webhooks/1/token', 'discord'],
  ['https://discord.com/api/webhooks/1/token/slack', 'slack'],
  ['https://chat.example/hooks/abcdefghij0123456789klmnop', 'markdown'],
  ['https://hooks.slack.com/services/T0/B0/token', 'slack'],
  ['https://discord.com.example/webhook', 'slack'],
] as const)('%s gets the format %s', ([url, format]) => {
  expect(guessFormat(new URL(url))).toBe(format);
});
