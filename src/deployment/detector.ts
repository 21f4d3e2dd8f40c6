/** Selects the model of the failure detector that a product has in its release and with its settings. */

import { CALIBRATIONS, type Calibration, calibratedProductOf } from '../catalog/products/calibration.ts';
import {
  findBaseProduct,
  findTimeoutGuide,
  isUnmodeledProduct,
  productById,
  substitutionNote,
  TOPIC_WORD,
  unrecognizedWords,
} from '../catalog/products/catalog.ts';
import { namesOlderRelease } from '../catalog/products/older-release.ts';
import type { ProductFacet } from '../catalog/products/product.ts';
import { settingSections } from '../catalog/products/setting-sections.ts';
import type { TimeoutGuide } from '../catalog/products/timeout-guide.ts';
import { present } from '../kernel/answer.ts';
import { findName } from '../kernel/names.ts';
import type { Detector } from './deployment.ts';

const PLATFORM = /\s(?:on|in|with|across)\s.*/i;

/** Undefined unless the product's own detector is modeled. That of Patroni, for example, is none for PostgreSQL. */
export function detectorOf(
  product: ProductFacet<'replication'>,
  name: string,
  settings: readonly string[],
): Detector | undefined {
  const { id, release } = product;
  const isOwn = (model: Detector | undefined): boolean =>
    [id, CALIBRATIONS[id]?.detector ?? id].includes(model?.id ?? '');
  const implied = productById(id).timeoutGuides?.find(({ impliedBy = [] }) =>
    settings.some((setting) => findName(setting, impliedBy, settingSections(id)) !== undefined),
  );
  const named = findDetector(name);
  // The name of a distribution may select no detector, and that of a client selects another one.
  const plain = findDetector(named === undefined ? present([id, release]).join(' ') : id);
  const detector = [named, plain].find(isOwn);
  return implied === undefined || detector?.title === implied.model?.title ? detector : variantOf(implied);
}

/** Undefined if no real cluster with these timers was measured. Kafka with ZooKeeper, for example, has other ones. */
export function calibrationOf(detector: Detector | undefined): Calibration | undefined {
  const calibration = CALIBRATIONS[calibratedProductOf(detector?.id ?? '') ?? ''];
  const timers = (each: Detector | undefined): string | undefined => each?.settings.map(({ name }) => name).join();
  return calibration && timers(findDetector(detector?.id ?? '')) === timers(detector) ? calibration : undefined;
}

/** False for a misspelled name, which gets an error with a suggestion. */
export function lacksDetector(name: string): boolean {
  const guide = findTimeoutGuide(name);
  if (guide !== undefined) return guide.model === undefined;
  const model = findBaseProduct(name, 'elections');
  if (model === undefined) return isUnmodeledProduct(name, 'elections');
  // An unknown word usually names another failure detector (`Consul watch`, `MySQL Orchestrator`). A platform does not,
  // but it still refutes a substitute, which is only a guess.
  const subject = substitutionNote(name, 'elections') === '' ? name.replace(PLATFORM, '') : name;
  // `Alluxio with ZooKeeper` is a client, which has the usual timeout and not the modeled one.
  if (model.usualTimeout !== undefined && findBaseProduct(subject, 'elections') === undefined) return true;
  return variantWords(subject).length > 0;
}

/** The detector that a name selects, which may be that of a client, of a component or of a substitute. */
export function findDetector(name: string): Detector | undefined {
  if (lacksDetector(name)) return undefined;
  const guide = findTimeoutGuide(name);
  if (guide !== undefined) return variantOf(guide);
  const product = findBaseProduct(name, 'elections');
  if (product?.preVoteSince === undefined) return product;
  const { preVoteSince, ...model } = product;
  return namesOlderRelease(name, model.title, preVoteSince) ? { ...model, election: 'raft' } : product;
}

function variantOf({ model, fact, impliedBy }: TimeoutGuide): Detector | undefined {
  return model && { ...model, versions: [], facts: [fact], source: fact.url, selectedBy: impliedBy };
}

export function variantWords(name: string): string[] {
  return unrecognizedWords(name, 'elections').filter((word) => !TOPIC_WORD.test(word));
}
