// Compares a JSON value with the structure that a schema describes. Pure, and without a library, because nearly every
// command needs it at its start.

/** The part of JSON Schema that a reader relies on. Ranges and patterns are left out. */
export type Shape = {
  readonly type?: string | readonly string[];
  readonly enum?: readonly unknown[];
  readonly format?: string;
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly required?: readonly string[];
  /** The values of a map. */
  readonly additionalProperties?: Shape;
  readonly items?: Shape;
  readonly anyOf?: readonly Shape[];
};

const formats: Readonly<Record<string, (text: string) => boolean>> = {
  uri: (text) => URL.canParse(text),
  'date-time': (text) => !Number.isNaN(Date.parse(text)),
};

/** The first difference, such as "`members[0].id` is missing". Additional fields are none. */
export function differenceOf(value: unknown, shape: Shape, path = ''): string | undefined {
  const name = path === '' ? 'the body' : `\`${path}\``;
  if (shape.anyOf !== undefined) {
    const found = shape.anyOf.map((one) => differenceOf(value, one, path));
    return found.includes(undefined) ? undefined : found[0];
  }
  const type = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
  const listed = typeof shape.type === 'object' ? shape.type : [shape.type ?? type];
  const types = listed.map((one) => (one === 'integer' ? 'number' : one));
  if (!types.includes(type)) return `${name} is of type ${type}, expected ${types.join(' or ')}`;
  if (shape.enum?.includes(value) === false) return `${name} is none of ${shape.enum.join(', ')}`;
  if (typeof value === 'string' && formats[shape.format ?? '']?.(value) === false)
    return `${name} is no ${shape.format}`;
  if (typeof value !== 'object' || value === null) return undefined;
  return differenceInside(value, shape, path);
}

function differenceInside(value: object, shape: Shape, path: string): string | undefined {
  const isList = Array.isArray(value);
  const below = (key: string): string =>
    isList ? `${path}[${key}]` : path === '' ? key : `${path}.${key}`;
  const missing = shape.required?.find((key) => !Object.hasOwn(value, key));
  if (missing !== undefined) return `\`${below(missing)}\` is missing`;
  for (const [key, inner] of Object.entries(value)) {
    const wanted = isList ? shape.items : (shape.properties?.[key] ?? shape.additionalProperties);
    const found = wanted && differenceOf(inner, wanted, below(key));
    if (found !== undefined) return found;
  }
  return undefined;
}
