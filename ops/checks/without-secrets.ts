/** A node logs no secret, but it quotes what it does not understand, such as a secret in the place of a path. */
export function withoutSecrets(text: string): string {
  return text.replaceAll(
    /engram_key_[\w-]+|[A-Za-z0-9+=]{32,}|(?<=:\/\/)[^/@\s]+(?=@)/g,
    '[hidden]',
  );
}
