/** Lists the valid names for a check: `check_model {"protocol":"raft","variant":"list"}`. */

import { MODELS, modelNamed } from '../../src/engines/model-checker/models/catalog.ts';
import { prepareSubject } from '../../src/engines/model-checker/subject.ts';
import { findProtocol, getProtocol } from '../../src/engines/protocols/catalog.ts';
import { declaredOrList, LIST, protocolNames, settingNames, variantNames } from '../../src/engines/protocols/names.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { findName } from '../../src/kernel/names.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { checkRequestFrom } from './request.ts';
import type { ModelCheckNames, ModelCheckToolRequest } from './schema.ts';

/** Returns undefined unless the input requests a listing. */
export function modelCheckNames(input: ModelCheckToolRequest): ModelCheckNames | undefined {
  const { protocol, model, variant, ...rest } = input;
  if (![protocol, model, variant].includes(LIST)) return undefined;
  const named = [protocol, model].find((name) => name !== undefined && name !== LIST);
  if (named === undefined)
    return {
      answer: {
        outcome: 'Nothing was checked: these are the available protocols and reference models.',
        remedy: text`Pass one with ${arg('variant', LIST)} for its options.`,
      },
      names: { protocols: protocolNames(), models: MODELS.map(({ name }) => name) },
    };
  const subject = protocol === named ? { protocol } : { model: named };
  const { title, ownProperties } = prepareSubject(checkRequestFrom({ ...rest, ...subject }));
  const options =
    protocol === named
      ? { variants: variantNames(getProtocol(named)), settings: settingNames(getProtocol(named)) }
      : { config: settingNames(modelNamed(named)) };
  return {
    answer: {
      outcome: `Nothing was checked: these are the options for ${title}. Settings are shown with their defaults.`,
    },
    names: { ...options, properties: [...ownProperties] },
  };
}

/** A reference model also has the aliases of its protocol, such as `2pc`. */
export function respellModel({ model }: ModelCheckToolRequest): Adjustment<ModelCheckToolRequest> | undefined {
  if (model === undefined) return undefined;
  const names = MODELS.map(({ name }) => name);
  const declared = findName(findProtocol(model)?.name ?? model, names) ?? declaredOrList(model, names);
  return { change: { model: declared } };
}
