// Addresses as `ss` and URLs write them. The functions are pure.

export function isLoopback(address: string): boolean {
  // For example 127.0.0.1, [::1], or [::ffff:127.0.0.1] for an IPv6 socket.
  return /^(127\.[\d.]+|\[?::1\]?|\[::ffff:127\.[\d.]+\]|localhost)$/.test(address);
}

export function withPort(address: string, port: number): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}
