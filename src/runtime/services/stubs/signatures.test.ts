import { expect, test } from 'vitest';
import { signatureHeaders } from './signatures.ts';

test('a Standard Webhooks signature equals the test vector of its reference libraries', () => {
  const endpoint = { path: '/', signature: 'standard', secret: 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw' } as const;
  const message = { id: 'msg_p5jXN8AQM9LWM0D4loKWxJek', body: '{"test": 2432232314}' };
  expect(signatureHeaders(endpoint, message, 1_614_265_330_900)).toMatchObject({
    'webhook-id': message.id,
    'webhook-timestamp': '1614265330',
    'webhook-signature': 'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=',
  });
});

test('a plain HMAC equals test case 2 of RFC 4231', () => {
  const endpoint = { path: '/', signature: 'hmac', secret: 'Jefe', header: 'X-Hub', prefix: 'sha256=' } as const;
  expect(signatureHeaders(endpoint, { id: '', body: 'what do ya want for nothing?' }, 0)).toEqual({
    'X-Hub': 'sha256=5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843',
  });
});
