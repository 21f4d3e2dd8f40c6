import { describe, expect, test } from 'vitest';
import { decisiveSettings } from './decisive-settings.ts';
import { classOf } from './setting-classes.ts';
import { PRODUCTS_BY_LIST, readList } from './testdata/setting-lists.ts';

describe.each(Object.entries(PRODUCTS_BY_LIST))('the recorded settings of %s', (list, products) => {
  const listed = readList(list);

  test.each(products)('each has a class for %s', (id) => {
    const settings = Object.fromEntries(listed.map(({ name }) => [name, 'other']));
    expect(
      decisiveSettings(id, settings, [])
        .map(({ name }) => name)
        .join(' '),
    ).toBe('');
  });

  test.skipIf(list === 'redis-sentinel')('defaults.json has the defaults of the decisive ones', async () => {
    const defaults: Record<string, string> = {};
    for (const { name, value, release } of listed) {
      if (value === '' || !products.some((id) => classOf(id, name)?.rules.length)) continue;
      const key = name.replace(/^(?:settings|members\.0|postgresql\.parameters)\./, '');
      defaults[key in defaults ? `${key}@${/^\d+\.\d+/.exec(release)?.[0]}` : key] = value;
    }
    await expect(`${JSON.stringify(defaults, undefined, 2)}\n`).toMatchFileSnapshot(`${list}/defaults.json`);
  });
});
