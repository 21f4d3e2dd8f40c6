/** The implication order of consistency models, used to derive which models a violation rules out. */

export interface RuledOutModels<Model extends string = string> {
  /** The weakest models that the history violates (Elle's `:not`). */
  readonly not: readonly Model[];
  /** The models that are violated because they imply a model in `not` (Elle's `:also-not`). */
  readonly alsoNot: readonly Model[];
  /** The strongest models for which no violation was found. */
  readonly strongestNotRuledOut: readonly Model[];
}

/** `implied` maps each model to the models it directly implies; the lattice is the transitive closure. */
export function latticeOf<Model extends string>(implied: Readonly<Record<Model, readonly NoInfer<Model>[]>>) {
  const models = Object.keys(implied) as Model[];
  /** Whether `model` provides every guarantee of `weaker`. */
  const implies = (model: Model, weaker: Model): boolean =>
    model === weaker || implied[model].some((next) => implies(next, weaker));
  const strongest = (candidates: readonly Model[]): readonly Model[] =>
    candidates.filter((model) => !candidates.some((other) => other !== model && implies(other, model)));
  const ruleOut = (violated: readonly Model[]): RuledOutModels<Model> => {
    const ruledOut = models.filter((model) => violated.some((weaker) => implies(model, weaker)));
    const not = ruledOut.filter((model) => !ruledOut.some((other) => other !== model && implies(model, other)));
    return {
      not,
      alsoNot: ruledOut.filter((model) => !not.includes(model)),
      strongestNotRuledOut: strongest(models.filter((model) => !ruledOut.includes(model))),
    };
  };
  return { models, implies, strongest, ruleOut };
}
