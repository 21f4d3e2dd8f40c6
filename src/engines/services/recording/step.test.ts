import { expect, test } from 'vitest';
import { maskValues } from '../model/masks.ts';
import { identityOf, routeOf } from './step.ts';

test.each([
  ['/api/2.0/runs/17/set-tag', '/api/2.0/runs/:id/set-tag'],
  ['/oauth2/v1beta1/2fa-setup', '/oauth2/v1beta1/2fa-setup'],
  ['/files/f81d4fae7dec/2024-01-05.csv', '/files/:id/:id.csv'],
  [`/orders/$order/item-\${item}x`, '/orders/:id/item-:idx'],
  ['/reset/a8f3k9', '/reset/:id'],
])('%s is shown as %s, and identified as in released ids', (path, shown) => {
  const route = routeOf({ method: 'POST', path, headers: {}, save: {} });
  const released = maskValues(path.replaceAll(/\$\{\w+\}|\$\w+/g, '?')).replaceAll('?', ':id');
  expect([route, identityOf(route)]).toEqual([`POST ${shown}`, `POST ${released}`]);
});

test('a selector that is a path is identified by its hash', () => {
  expect(identityOf('POST /index.php (rest_route=/wp/v2/posts) twice')).toBe(
    'POST /index.php (rest_route=#5d1b) twice',
  );
});
