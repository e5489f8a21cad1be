// Encrypts what lies beside the locks, where other accounts can read it. Only those who are told its code can open it.
import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto';

const nonceBytes = 12;
const tagBytes = 16;

/** Returns a part of a file's name that does not give the code away. */
export function nameSealed(code: string): string {
  return derive('name', code).toString('hex', 0, 8);
}

/** Returns one line of base64. */
export function seal(code: string, value: object): string {
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv('aes-256-gcm', derive('key', code), nonce);
  const body = Buffer.concat([cipher.update(JSON.stringify(value)), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), body]).toString('base64');
}

/** Returns undefined for a line that was not sealed with this code, or is not whole. */
export function unseal(code: string, line: string): unknown {
  const bytes = Buffer.from(line, 'base64');
  try {
    const nonce = bytes.subarray(0, nonceBytes);
    const options = { authTagLength: tagBytes };
    const decipher = createDecipheriv('aes-256-gcm', derive('key', code), nonce, options);
    decipher.setAuthTag(bytes.subarray(nonceBytes, nonceBytes + tagBytes));
    const body = decipher.update(bytes.subarray(nonceBytes + tagBytes));
    return JSON.parse(Buffer.concat([body, decipher.final()]).toString());
  } catch {
    return undefined;
  }
}

function derive(purpose: string, code: string): Buffer {
  return createHash('sha256').update(`${purpose} ${code}`).digest();
}
