/** Signs a webhook as Stripe does, as the Standard Webhooks specification does, or with a plain HMAC of its body. */
import { createHmac } from 'node:crypto';
import type { WebhookEndpoint } from '../../../kernel/services/stubs.ts';

/** The format is valid in all three schemes. */
export const TEST_SECRET = `whsec_${btoa('quorate webhook test key')}`;

export function signatureHeaders(
  endpoint: WebhookEndpoint,
  { id, body }: { readonly id: string; readonly body: string },
  nowMs: number,
): Record<string, string> {
  const { signature, secret = TEST_SECRET } = endpoint;
  const timestamp = String(Math.floor(nowMs / 1_000));
  if (signature === 'stripe') {
    const digest = createHmac('sha256', secret).update(`${timestamp}.${body}`).digest('hex');
    return { 'stripe-signature': `t=${timestamp},v1=${digest}` };
  }
  if (signature === 'standard') {
    const key = Buffer.from(secret.replace(/^whsec_/, ''), 'base64');
    const digest = createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64');
    const fields = Object.entries({ id, timestamp, signature: `v1,${digest}` });
    // Vendors that deliver through Svix use the same scheme with another prefix.
    return Object.fromEntries(
      ['webhook', 'svix'].flatMap((prefix) => fields.map(([name, value]) => [`${prefix}-${name}`, value])),
    );
  }
  const { header = 'x-signature', prefix = '', algorithm = 'sha256', encoding = 'hex' } = endpoint;
  return { [header]: prefix + createHmac(algorithm, secret).update(body).digest(encoding) };
}
