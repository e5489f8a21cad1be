// Commands that change files. Whether that matters depends on where the files are.
import type { RecognisedChange } from '../../../model/runbook.ts';
import { type Call, optionValue } from '../shell/inner-commands.ts';
import { readOptions } from '../shell/program.ts';
import { type PathKind, placeOf } from '../shell/scope.ts';
import { destructive, mutating, type Recogniser, textsOf } from './change.ts';

interface FileTool {
  /** Short options that take a value. */
  readonly letters?: string;
  /** The operands that it changes. Default: all. */
  readonly changes?: 'last' | 'all but the first';
  /** It is the usual way to keep output, which is harmless in the run's own folder and in `/tmp`. */
  readonly isOutput?: true;
  /** It only changes files with an option that matches. */
  readonly needs?: RegExp;
  /** It changes nothing with an option that matches. */
  readonly unless?: RegExp;
}

const compressor: FileTool = { unless: /^-[a-z0-9]*[clt]|^--(?:stdout|list|test)$/ };
const tools = new Map<string, FileTool>(
  Object.entries({
    rm: {},
    rmdir: {},
    unlink: {},
    mv: {},
    truncate: { letters: 'rs' },
    fallocate: { letters: 'lo' },
    cp: { changes: 'last' },
    ln: { changes: 'last' },
    install: { letters: 'gmo', changes: 'last' },
    scp: { letters: 'cFiJloP', changes: 'last' },
    rsync: { letters: 'e', changes: 'last', unless: /^-[a-zA-Z]*n|^--list-only$/ },
    chmod: { changes: 'all but the first' },
    chown: { changes: 'all but the first' },
    chgrp: { changes: 'all but the first' },
    chattr: { changes: 'last' },
    setfacl: { letters: 'mx' },
    sed: { changes: 'last', needs: /^-[nErsuz]*i|^--in-place/ },
    perl: { changes: 'last', needs: /^-[0-9anlpw]*i/ },
    yq: { changes: 'last', needs: /^-i$|^--in-?place$/ },
    awk: { changes: 'last', needs: /^inplace$/ },
    gawk: { changes: 'last', needs: /^inplace$/ },
    tee: { isOutput: true },
    sponge: {},
    mkdir: { letters: 'm', isOutput: true },
    touch: { letters: 'drt', isOutput: true },
    gzip: compressor,
    gunzip: compressor,
    bzip2: compressor,
    xz: compressor,
  }),
);

export const fileChange: Recogniser = (call, folder) => {
  const tool = tools.get(call.name);
  if (tool === undefined) return otherChange(call, folder);
  const texts = textsOf(call);
  const has = (option: RegExp): boolean => texts.some((text) => option.test(text));
  if ((tool.needs && !has(tool.needs)) || (tool.unless && has(tool.unless))) return undefined;
  const places = pathsOf(call, tool).map((path) =>
    /^[^/]+:/.test(path) && !/^[$`]/.test(path) ? 'system' : placeOf(path, folder),
  );
  const isCopy = tool.changes === 'last' && tool.needs === undefined;
  const isHarmless = (place: PathKind): boolean =>
    isOwn(place) ||
    (place === 'temporary' && isCopy) ||
    (tool.isOutput === true && place !== 'system' && call.caller !== 'sudo');
  // Without operands, the files come from `xargs`.
  const isFed = places.length === 0 && call.caller === 'xargs';
  const removesSources = has(/^--remove-source-files$/);
  if (!isFed && !removesSources && places.every(isHarmless)) return undefined;
  return mutating(tool.needs ? `${call.name} -i` : call.name);
};

function isOwn(place: PathKind): boolean {
  return place === 'scratch' || place === 'device';
}

function pathsOf({ name, args }: Call, { letters = '', changes }: FileTool): readonly string[] {
  const long = ['--exclude', '--include', '--size', '--mode'];
  const operands = readOptions(args, letters, { long }).operands.map(({ text }) => text);
  // The mode of `chmod -x FILE` looks like an option.
  if (changes === 'all but the first') return operands.slice(operands.length > 1 ? 1 : 0);
  if (changes === undefined) return operands;
  const folder = name === 'rsync' ? undefined : optionValue(args, /^(?:-t|--target-directory)$/);
  return folder === undefined ? operands.slice(-1) : [folder.text];
}

function otherChange(call: Call, folder: PathKind): RecognisedChange | undefined {
  const { name, args } = call;
  const texts = textsOf(call);
  const areOwn = (paths: readonly string[]): boolean =>
    paths.length > 0 && paths.every((path) => isOwn(placeOf(path, folder)));
  const into = (option: RegExp): PathKind =>
    placeOf(optionValue(args, option)?.text ?? '.', folder);
  switch (name) {
    case 'dd': {
      const path = texts.find((text) => text.startsWith('of='))?.slice(3);
      if (path === undefined || areOwn([path])) return undefined;
      return /^\/dev\/(?!shm\/)/.test(path) ? destructive('dd of=/dev/…') : mutating('dd');
    }
    case 'shred':
      return areOwn(texts.filter((text) => !text.startsWith('-'))) ? undefined : destructive(name);
    case 'find': {
      const roots = texts.slice(
        0,
        texts.findIndex((text) => /^[-(!]/.test(text)),
      );
      return texts.includes('-delete') && !areOwn(roots) ? mutating('find -delete') : undefined;
    }
    case 'tar': {
      const has = (option: RegExp): boolean =>
        texts.some((text, index) => option.test(index === 0 ? text.replace(/^-?/, '-') : text));
      if (texts.includes('--remove-files')) return mutating('tar --remove-files');
      const extracts = has(/^-[a-zA-Z]*x|^--extract$/) && !has(/^-[a-zA-Z]*O|^--to-stdout$/);
      if (extracts)
        return into(/^(?:-C|--directory)$/) === 'system' ? mutating('tar -x') : undefined;
      const creates = has(/^-[a-zA-Z]*c[a-zA-Z]*$|^--create$/);
      return creates && into(/^(?:-?[a-zA-Z]*f|--file)$/) === 'system'
        ? mutating('tar -c')
        : undefined;
    }
    case 'unzip':
      return into(/^-d$/) === 'system' && !texts.some((text) => /^-[a-z]*[lptv]/.test(text))
        ? mutating(name)
        : undefined;
    default:
      return undefined;
  }
}
