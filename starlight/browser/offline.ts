// Has the browser keep a copy of the site. The service worker itself marks the pages that come from that copy.

export async function startOffline(): Promise<void> {
  const worker = document.querySelector<HTMLElement>('.offline')?.dataset['worker'];
  if (worker === undefined || !('serviceWorker' in navigator)) return;
  // A browser that refuses, such as in a private window, shows the site as it did before.
  await navigator.serviceWorker.register(worker).catch(() => undefined);
}
