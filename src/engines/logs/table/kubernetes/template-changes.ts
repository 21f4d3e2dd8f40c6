/** Lists what differs between the pod templates of two revisions. Only images and resources show their values. */
import { isObject } from '../../../../kernel/defined.ts';
import { objectOf, objectsIn, stringOf } from '../../input/signals/json-values.ts';
import type { JsonObject } from '../../syntax/fields.ts';

export function templateChanges(before: JsonObject, after: JsonObject): readonly string[] {
  const [old, now] = [before, after].map((template) => {
    const { containers, initContainers, ...spec } = objectOf(template.spec);
    const all = [...objectsIn(containers), ...objectsIn(initContainers)];
    return { spec, containers: byName(all), annotations: objectOf(objectOf(template.metadata).annotations) };
  }) as [Parts, Parts];
  const ofContainers = changedKeys(old.containers, now.containers).flatMap((name) => {
    if (!(name in old.containers && name in now.containers))
      return [`container ${name} ${name in now.containers ? 'added' : 'removed'}`];
    const changes = containerChanges(objectOf(old.containers[name]), objectOf(now.containers[name]));
    return Object.keys(now.containers).length > 1 ? changes.map((change) => `${name}: ${change}`) : changes;
  });
  return [
    ...ofContainers,
    ...changedKeys(old.spec, now.spec).map((key) => `${key} changed`),
    ...changedKeys(old.annotations, now.annotations).map((key) =>
      key === 'kubectl.kubernetes.io/restartedAt' ? 'a requested restart' : `annotation ${key} changed`,
    ),
  ];
}

type Parts = Readonly<Record<'spec' | 'containers' | 'annotations', JsonObject>>;

function containerChanges(before: JsonObject, after: JsonObject): readonly string[] {
  const arrow = (old: unknown, now: unknown): string => `${stringOf(old) || 'none'} → ${stringOf(now) || 'none'}`;
  const resources = (['limits', 'requests'] as const).flatMap((kind) => {
    const [old, now] = [before, after].map((each) => objectOf(objectOf(each.resources)[kind])) as [
      JsonObject,
      JsonObject,
    ];
    return changedKeys(old, now).map((name) => `${name} ${kind.slice(0, -1)} ${arrow(old[name], now[name])}`);
  });
  const [old, now] = [byName(objectsIn(before.env)), byName(objectsIn(after.env))];
  return [
    ...resources,
    ...(before.image === after.image ? [] : [`image ${arrow(before.image, after.image)}`]),
    ...changedKeys(old, now).map(
      (name) => `variable ${name} ${name in old ? (name in now ? 'changed' : 'removed') : 'added'}`,
    ),
    ...changedKeys(before, after).flatMap((key) => (/^(?:resources|image|env)$/.test(key) ? [] : [`${key} changed`])),
  ];
}

function byName(list: readonly JsonObject[]): JsonObject {
  return Object.assign(Object.create(null), Object.fromEntries(list.map((each) => [stringOf(each.name), each])));
}

function changedKeys(before: JsonObject, after: JsonObject): readonly string[] {
  // JSON and YAML order the keys differently.
  const textOf = (value: unknown): string | undefined =>
    JSON.stringify(value, (_, each: unknown) =>
      isObject(each) ? Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1)) : each,
    );
  return [...new Set([...Object.keys(before), ...Object.keys(after)])]
    .sort()
    .filter((key) => textOf(before[key]) !== textOf(after[key]));
}
