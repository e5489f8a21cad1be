// Watches folders with file system events. Not single files, because saving by rename creates a new file. An event only
// triggers a check; the file versions tell what has changed.
import { type FSWatcher, statSync, watch } from 'node:fs';
import { UserError } from '../../errors.ts';
import { Bell } from './bell.ts';

const pollMs = 500;

export interface ChangeSource {
  /** Replaces the watched folders. Absolute paths; missing folders are ignored. */
  readonly watch: (folders: ReadonlySet<string>) => void;
  /** Resolves after a possible change when there are no further events, or when `signal` aborts. */
  readonly next: (signal: AbortSignal) => Promise<void>;
  readonly close: () => void;
}

/** For file systems without events for changes by other hosts. */
export function pollFolders(): ChangeSource {
  const bell = new Bell();
  const timer = setInterval(() => bell.ring(), pollMs);
  return {
    watch: () => undefined,
    next: (signal) => bell.next(signal),
    close: () => clearInterval(timer),
  };
}

export function watchFolders(): ChangeSource {
  const bell = new Bell();
  const watchers = new Map<string, FSWatcher>();
  const open = (folder: string): FSWatcher | undefined => {
    try {
      const watcher = watch(folder, () => bell.ring());
      watcher.on('error', () => {
        watcher.close();
        bell.ring();
      });
      return watcher;
    } catch (error) {
      const { code = 'an error' } = error as NodeJS.ErrnoException;
      if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
      throw new UserError(
        `\`${folder}\` cannot be watched for changes (${code})`,
        '`--poll` reads the files twice a second instead',
        { cause: error },
      );
    }
  };
  return {
    watch(folders) {
      const wanted = new Map([...folders].flatMap((folder) => identify(folder)));
      for (const [key, watcher] of watchers) {
        if (wanted.has(key)) continue;
        watcher.close();
        watchers.delete(key);
      }
      for (const [key, folder] of wanted) {
        if (watchers.has(key)) continue;
        const watcher = open(folder);
        if (watcher === undefined) continue;
        watchers.set(key, watcher);
        // Changes before the watch started caused no event, so the folder is checked once.
        bell.ring();
      }
    },
    next: (signal) => bell.next(signal),
    close: () => {
      for (const watcher of watchers.values()) watcher.close();
    },
  };
}

/** A recreated folder has a new inode, and the old watcher does not see it. */
function identify(folder: string): readonly (readonly [key: string, folder: string])[] {
  const found = statSync(folder, { throwIfNoEntry: false });
  return found?.isDirectory()
    ? [[`${folder}\0${found.dev}:${found.ino}:${found.birthtimeMs}`, folder]]
    : [];
}
