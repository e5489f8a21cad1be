// Posts one message to the chat of the config.
import { isUserError } from '../../errors.ts';
import type { ChatConfig } from '../../project/config/runbook-config.ts';
import { chats, formatRequest, type Style } from '../../system/chat/chats.ts';

/** `folder` is that of the config. Resolves to the reason why the chat has not got the message, if there is one. */
export async function postToChat(
  { webhook: given, format: stated }: ChatConfig,
  folder: string,
  write: (style: Style) => readonly string[],
): Promise<string | undefined> {
  const [{ openWebhook }, { postMessage }] = await Promise.all([
    import('../../system/chat/webhook.ts'),
    import('../../system/chat/post.ts'),
  ]);
  try {
    const { format, ...webhook } = openWebhook(given, stated, 'chat.webhook', folder);
    const { style, mostCharacters } = chats[format];
    const text = write(style).join('\n').slice(0, mostCharacters);
    return (await postMessage(webhook, formatRequest({ text }, format)))?.reason;
  } catch (error) {
    if (isUserError(error)) return error.message;
    throw error;
  }
}
