/** A deep partial: any field may be omitted, and the remaining fields keep their meaning. */
export type BriefAnswer<Value> = Value extends readonly (infer Item)[]
  ? readonly BriefAnswer<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value]?: BriefAnswer<Value[Key]> | undefined }
    : Value;
