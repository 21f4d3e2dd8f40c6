/** Which consistency models imply which others, and what a history rules out that violates some of them. */

export interface Ruling<Model extends string = string> {
  /** The weakest models that the history cannot satisfy. */
  readonly not: readonly Model[];
  /** The others that it cannot satisfy, because they imply one of those. */
  readonly alsoNot: readonly Model[];
  /** Nothing found speaks against these, and everything stronger is ruled out. */
  readonly strongestNotRuledOut: readonly Model[];
}

/** `implied` has for each model those that it implies directly; the rest follows. */
export function latticeOf<Model extends string>(implied: Readonly<Record<Model, readonly NoInfer<Model>[]>>) {
  const models = Object.keys(implied) as Model[];
  /** Whether `model` promises everything that `weaker` does. */
  const implies = (model: Model, weaker: Model): boolean =>
    model === weaker || implied[model].some((next) => implies(next, weaker));
  const strongest = (some: readonly Model[]): readonly Model[] =>
    some.filter((model) => !some.some((other) => other !== model && implies(other, model)));
  const ruleOut = (violated: readonly Model[]): Ruling<Model> => {
    const out = models.filter((model) => violated.some((weaker) => implies(model, weaker)));
    const not = out.filter((model) => !out.some((other) => other !== model && implies(model, other)));
    return {
      not,
      alsoNot: out.filter((model) => !not.includes(model)),
      strongestNotRuledOut: strongest(models.filter((model) => !out.includes(model))),
    };
  };
  return { models, implies, strongest, ruleOut };
}
