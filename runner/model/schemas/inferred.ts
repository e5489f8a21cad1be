import type * as z from 'zod';

/**
 * The type of the values that a schema returns, read-only at every depth. The npm packages have no zod, so a type of
 * their API must be written `export type Name = Inferred<typeof nameSchema>`, apart from its schema's file.
 * `scripts/bundle/plain-types.ts` then spells it out.
 */
export type Inferred<Schema extends z.ZodType> = DeepReadonly<z.output<Schema>>;

type DeepReadonly<Value> = Value extends readonly (infer Item)[]
  ? readonly DeepReadonly<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> }
    : Value;
