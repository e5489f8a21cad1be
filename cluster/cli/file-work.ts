/** The commands that work on files: `engram backup`, `config`, `data`, `restore`, `wal-backup` and `wal-replay`. */
import type { BackupEdges, BackupOutput } from './backup/edges.ts';
import type { FileWork } from './program.ts';

export async function runFileWork(work: FileWork, edges: BackupEdges): Promise<BackupOutput> {
  switch (work.kind) {
    case 'check':
      return (await import('./config/check.ts')).runConfigCheck(work, edges);
    case 'data':
      return (await import('./data/show.ts')).runData(work, edges);
    case 'restore':
      return (await import('./restore/run.ts')).runRestore(work, edges);
    case 'revert':
      return (await import('./restore/revert.ts')).runRevert(work, edges);
    case 'wal-backup':
      return (await import('./wal/backup.ts')).runWalBackup(work, edges);
    case 'wal-replay':
      return (await import('./wal/replay.ts')).runWalReplay(work, edges);
    default:
      return (await import('./backup/run.ts')).runBackup(work, edges);
  }
}
