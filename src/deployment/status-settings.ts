/** Reads the product of status output, with the settings in the configuration files that accompany it. */

import { decisiveSettings, outageTopics } from '../catalog/products/decisive-settings.ts';
import { expandSettings } from '../catalog/products/expand-settings.ts';
import type { ProductFacet } from '../catalog/products/product.ts';
import { classOf } from '../catalog/products/setting-classes.ts';
import { isModeled, omitSettings, translateSettings } from '../catalog/products/settings.ts';
import { releaseInSettings } from '../catalog/products/settings-version.ts';
import type { Damage } from '../engines/audit/status/account.ts';
import { isClientMessage, isDecoration } from '../engines/audit/status/noise.ts';
import { locationOf, matchingLines, readLines, type Source } from '../engines/audit/status/source.ts';
import type { ProductSettings } from '../engines/audit/status/status-format.ts';
import type { SettingValues } from '../engines/protocols/settings.ts';
import { present } from '../kernel/answer.ts';
import { defined } from '../kernel/defined.ts';
import { attempt, fail, renderReceived } from '../kernel/failure.ts';
import { type DeployedProduct, statedSettings } from './deployment.ts';
import { configureProduct } from './read-product.ts';
import { settingNamed, timerValues } from './timers.ts';

const ASSIGNMENT = /^\s*"?([a-z][\w.-]{5,80})"?(?:\s*[:=]\s*|\s+)['"]?([\w-]+(?:,[\w-]+)*)['"]?,?\s*(?:#.*)?$/i;
/** Short names, such as `acks` and `replicas`, are too likely to mean something else in a file. */
const QUALIFIED_NAME = /[._-]/;

/** Arguments override `name=value`, `name: value` and `name value` lines in the sources. */
export function settingsFor(
  product: ProductFacet<'replication'>,
  sources: readonly Source[],
  given: SettingValues,
  shownRelease?: string,
): ProductSettings & ReturnType<typeof configureProduct> {
  const inFiles = new Map<string, { readonly value: string; readonly location: string }>();
  readLines(sources, ASSIGNMENT, ([, name = '', value = ''], line) => {
    if (!QUALIFIED_NAME.test(name) || !isModeled(product, name)) return undefined;
    for (const [setting, text] of Object.entries(translateSettings(product, { [name]: value }))) {
      const earlier = inFiles.get(setting);
      if (earlier !== undefined && earlier.value !== text)
        failOnConflict(setting, [earlier.location, locationOf(line)], [earlier.value, text]);
      inFiles.set(setting, { value: text, location: locationOf(line) });
    }
    return true;
  });
  const release = releaseInSettings(given) ?? shownRelease;
  const configure = (settings: SettingValues) =>
    configureProduct({ ...product, ...defined({ release }) }, present([product.id, release]).join(' '), settings);
  const overridden = Object.keys(statedSettings(configure(given).product, ['given']));
  const ofFiles = Object.fromEntries([...inFiles].map(([name, { value }]) => [name, value]));
  const read = configure({ ...omitSettings(ofFiles, overridden), ...given });
  const { values, stated } = read.product;
  return { ...read, values, given: new Set([...Object.keys(stated), ...read.absent.map(({ name }) => name)]), release };
}

export function unmodeledByProduct(
  products: readonly DeployedProduct[],
  given: SettingValues,
  sources: readonly Source[],
): Map<string, SettingValues> {
  const isUsed = (setting: SettingValues): boolean =>
    products.some((product) =>
      Object.keys(product.normalizeSettings?.(setting) ?? setting).every((name) => isModeled(product, name)),
    );
  return new Map(
    products.map((product) => {
      const entries = Object.entries({
        ...decisiveInFiles(product, products, sources),
        ...expandSettings(product.id, given),
      });
      return [product.id, Object.fromEntries(entries.filter(([name, value]) => !isUsed({ [name]: value })))];
    }),
  );
}

const LEADING_NAME = /^[\s{"'-]*([a-z][\w.-]{5,80})["']?\s*(?:([:=])|$)/i;

/** Reports the unread lines that name a modeled setting, or end within its name, because its default would apply. */
export function unreadSettings(product: ProductFacet<'replication'>, sources: readonly Source[]): Damage[] {
  return matchingLines(sources, LEADING_NAME).flatMap((line) => {
    const [, name = '', separator] = LEADING_NAME.exec(line.text) ?? [];
    const isNamed = QUALIFIED_NAME.test(name) && isModeled(product, name);
    const isCut = separator === undefined && product.settings.some((setting) => setting.name.startsWith(name));
    if ((!isNamed && !isCut) || isDecoration(line.text) || isClientMessage(line.text)) return [];
    const what = `The setting at ${locationOf(line)} has no readable value`;
    return [{ what, remedy: 'write it as name=value, or remove the line and pass it in settings' }];
  });
}

function failOnConflict(setting: string, locations: readonly string[], values: readonly string[]): never {
  return fail('input/conflict', {
    message: `${locations.join(' and ')} set ${setting} to different values`,
    received: renderReceived(values),
    expected: 'one value',
    nextStep: 'Pass only the configuration that is in effect.',
  });
}

const ANY_ASSIGNMENT = /^[\s-]*"?([a-z][\w.-]{2,80})"?(?:\s*([:=])\s*|\s+)['"]?([^\s'"#,]+)['"]?,?\s*(?:#.*)?$/i;
/** A directive of redis.conf, whose value follows a space. A name with a digit or a dot is more likely a host. */
const SPACED_NAME = /^[a-z_-]+$/;

/**
 * The unread lines that give a decisive setting without a model. A name without a class is one only if it is
 * qualified, because a plain word may be any other text.
 */
function decisiveInFiles(
  { id, release }: DeployedProduct,
  products: readonly DeployedProduct[],
  sources: readonly Source[],
): SettingValues {
  const assigned = matchingLines(sources, ANY_ASSIGNMENT).flatMap(({ text }) => {
    const [, name = '', separator, value = ''] = ANY_ASSIGNMENT.exec(text) ?? [];
    const isUnclassed = products.every((each) => classOf(each.id, name) === undefined);
    const isSetting = isUnclassed
      ? QUALIFIED_NAME.test(name) && (separator !== undefined || SPACED_NAME.test(name)) && !isClientMessage(text)
      : classOf(id, name) !== undefined;
    return isSetting ? [[name, value] as const] : [];
  });
  const settings: SettingValues = Object.fromEntries(assigned);
  const decisive = decisiveSettings(id, settings, outageTopics(true), release);
  return Object.fromEntries(decisive.map(({ name }) => [name, settings[name] ?? '']));
}

/** A `name: value` or `name value` anywhere in a line, because `rs.conf()` may be a single one. */
const NUMBER_SETTING =
  /(?:^|[\s{,])["']?([a-z][\w.-]{1,60})["']?(?:\s*[:=]\s*|\s+)["']?(\d+(?:m?s)?)(?=["']?\s*(?:[,}#]|$))/gi;

/** Adds the timers in the configuration files, which an argument overrides. With contradictory ones, there is no detector. */
export function withTimersIn(sources: readonly Source[], product: DeployedProduct): DeployedProduct {
  const { detector, otherSettings } = product;
  if (detector === undefined) return product;
  const given = new Set(Object.keys(otherSettings).map((name) => settingNamed(detector, name)));
  const mentions = new RegExp(
    detector.settings.map(({ name }) => RegExp.escape(name.replace(/.*\./, ''))).join('|'),
    'i',
  );
  const timers = sources.flatMap(({ lines, isRead }) =>
    lines.flatMap((line, at) => {
      const pairs = mentions.test(line) ? [...line.matchAll(NUMBER_SETTING)] : [];
      const own = pairs.flatMap(([, name = '', value = '']) => {
        const setting = settingNamed(detector, name);
        return setting === undefined ? [] : [{ setting, value }];
      });
      if (own.length > 0) isRead[at] = 1;
      return own.filter(({ setting }) => !given.has(setting));
    }),
  );
  const values = Object.fromEntries(timers.map(({ setting, value }) => [setting.name, value]));
  const configured = { ...product, otherSettings: { ...otherSettings, ...values } };
  const isValid =
    timers.every(({ setting, value }) => values[setting.name] === value) &&
    attempt(() => timerValues(detector, configured.otherSettings)).ok;
  return isValid ? configured : { ...product, detector: undefined };
}
