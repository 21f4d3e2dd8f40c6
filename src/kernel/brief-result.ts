/** A deep partial: any field may be omitted, and the remaining fields keep their meaning. */
export type BriefResult<Value> = Value extends readonly (infer Item)[]
  ? readonly BriefResult<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value]?: BriefResult<Value[Key]> | undefined }
    : Value;
