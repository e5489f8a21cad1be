// Spells out the types that are inferred from schemas, because the packages' users have no zod to infer them with.
import { globSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as z from 'zod';

type Schema = z.core.$ZodType;
/** The names of a file's types. The key is a schema's definition, which its copies with a description share. */
type TypeNames = ReadonlyMap<z.core.$ZodTypeDef, string>;

/** Matches `export type Trace = Inferred<typeof traceSchema>;`. */
const inferredType = /^export type (\w+) = Inferred<typeof (\w+)>;$/gm;
/** Matches `import type { Inferred } from './schemas/inferred.ts';`, and the same import of schemas. */
const schemaImport = /^import type \{ (?:Inferred|\w+Schema(?:, \w+Schema)*) \} from '(.+)';\n/gm;

/** Rewrites the declarations in `target`, which were compiled from the sources in `root`. */
export async function writePlainTypes(root: string, target: string): Promise<void> {
  for (const name of globSync('**/*.d.ts', { cwd: target })) {
    const text = await readFile(join(target, name), 'utf8');
    // A file that has schemas of its own is not part of the public API.
    if (text.search(inferredType) < 0 || text.includes(" from 'zod';")) continue;
    await writeFile(join(target, name), await spellOutTypes(text, dirname(join(root, name))));
  }
}

async function spellOutTypes(declarations: string, folder: string): Promise<string> {
  const imported: Record<string, Schema> = {};
  for (const [, path = ''] of declarations.matchAll(schemaImport))
    Object.assign(imported, await import(pathToFileURL(join(folder, path)).href));
  const findSchema = (name: string): Schema => {
    const schema = imported[name];
    if (schema === undefined) throw new Error(`No file in ${folder} imports \`${name}\` as a type`);
    return schema;
  };
  const names: TypeNames = new Map(
    declarations
      .matchAll(inferredType)
      .map(([, type = '', schema = '']) => [findSchema(schema)._zod.def, type]),
  );
  return declarations
    .replaceAll(schemaImport, '')
    .replaceAll(
      inferredType,
      (_, type, schema) => `export type ${type} = ${formatType(findSchema(schema), names)};`,
    );
}

function formatType(schema: Schema, names: TypeNames): string {
  const format = (inner: Schema): string => names.get(inner._zod.def) ?? formatType(inner, names);
  const { def } = (schema as z.core.$ZodTypes)._zod;
  switch (def.type) {
    case 'string':
    case 'number':
    case 'boolean':
      return def.type;
    case 'literal':
      return def.values.map((value) => JSON.stringify(value)).join(' | ');
    case 'enum':
      return Object.values(def.entries)
        .map((value) => JSON.stringify(value))
        .join(' | ');
    case 'union':
      return def.options.map(format).join(' | ');
    case 'nullable':
      return `${format(def.innerType)} | null`;
    case 'catch':
      return format(def.innerType);
    case 'optional':
      return schema instanceof z.ZodExactOptional
        ? format(def.innerType)
        : `${format(def.innerType)} | undefined`;
    case 'array':
      return `ReadonlyArray<${format(def.element)}>`;
    case 'record': {
      const record = `Readonly<Record<${format(def.keyType)}, ${format(def.valueType)}>>`;
      return def.partial ? `Partial<${record}>` : record;
    }
    case 'object': {
      const properties = Object.entries(def.shape).map(
        ([key, value]) => `${formatKey(key, value)}: ${format(value)};`,
      );
      return `{\n${properties.join('\n').replaceAll(/^/gm, '    ')}\n}`;
    }
    default:
      throw new Error(`The type of a zod \`${def.type}\` cannot be spelled out yet`);
  }
}

/** Returns the name of a property, below its description as a comment. */
function formatKey(key: string, schema: Schema): string {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  const isOptional = def.type === 'optional';
  const description = describe(schema) ?? (isOptional ? describe(def.innerType) : undefined);
  const comment = description === undefined ? '' : `/** ${description} */\n`;
  return `${comment}readonly ${key}${isOptional ? '?' : ''}`;
}

function describe(schema: Schema): string | undefined {
  return z.globalRegistry.get(schema)?.description?.replaceAll('*/', '*\\/');
}
