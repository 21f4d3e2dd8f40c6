/** Lines with made-up secrets. The values are built at run time, so that no scanner takes this file for a leak. */
import { createHash, generateKeyPairSync } from 'node:crypto';

export interface Shape {
  readonly line: string;
  /** No answer may contain 8 of its characters in a row. */
  readonly secret: string;
}

const BASE62 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

export function randomText(length: number, seed = 0, alphabet = BASE62): string {
  const bytes = createHash('shake256', { outputLength: length }).update(`${seed}`).digest();
  return [...bytes].map((byte) => alphabet[byte % alphabet.length]).join('');
}

export function isShown(text: string, secret: string): boolean {
  const length = Math.min(8, secret.length);
  return Array.from({ length: secret.length - length + 1 }, (_, at) => secret.slice(at, at + length)).some((part) => text.includes(part));
}

/** `§` stands for the secret. */
export function shapesOf(templates: readonly string[], secret: string): Shape[] {
  return templates.map((template) => ({ line: template.replaceAll('§', secret), secret }));
}

export function privateKey(): { readonly pem: string; readonly lines: string[] } {
  const pem = String(generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey.export({ type: 'pkcs1', format: 'pem' }));
  return { pem: pem.trim(), lines: pem.trim().split('\n').slice(1, -1) };
}

export const SHAPES: readonly Shape[] = [
  ...shapesOf(
    [
      'Invalid API Key provided: sk_live_§',
      "unable to access 'https://ghp_§@git.example.com/shop.git/'",
      'posting with xoxb-1234-5678-§ failed',
      'GET /maps?key=AIza§ HTTP/1.1',
      'DSN https://§@sentry.example.com/42 is unreachable',
      'POST https://hooks.slack.com/services/T01/B01/§ returned 404',
      'env SECRET_KEY_BASE=§',
      'env STRIPE_KEY=§',
      'invalid header value sb_secret_§',
      'aws configure set aws_secret_access_key § --profile deploy',
      'cannot import {"kty":"oct","k":"§"}',
      'GET /callback?state=1&code=§ HTTP/1.1',
      'GET https://s3.example.com/a?X-Amz-Expires=60&X-Amz-Signature=§',
      'GET https://blob.example.com/a?sv=2024-11-04&sig=§',
      'sent ["token","§"]',
      'sent ["auth","§"]',
      'unknown cookie sessionid=§',
      'sent {"auth.session":"§"}',
    ],
    randomText(36),
  ),
  ...shapesOf(
    [
      'dial failed dsn=app:§@tcp(db:3306)/shop',
      'could not connect to postgres://app:ab/§@db/shop',
      'could not connect to jdbc:oracle:thin:app/§@db:1521/shop',
      'conninfo host=db password=ab&§ dbname=shop',
      'Driver={ODBC};Pwd={a;§};Server=db',
      'Command failed: mongodump --password "§"',
      'Command failed: migrate --db-password § up',
      "Command '['mongodump', '--password', '§']' returned non-zero exit status 1",
      'CMD (mysqldump -u root -p§ shop) failed',
      "Command '['redis-cli', '-a', '§', 'ping']' timed out",
      'curl -u deploy:§ https://ci.example.com failed',
      'started redis-server --requirepass §',
      'sentinel auth-pass mymaster §',
      '[0 10.0.0.1:5000] "AUTH" "§"',
      'env [{"name":"DB_PASSWORD","value":"§"}]',
      'env [{Name:DB_PASSWORD Value:§}]',
      'binds [["password", "§"]]',
      'body <password>§</password>',
      'redirect to /login%3Fpassword%3D§',
      'Authorization: Bot §',
      "headers [(b'x-api-key', b'§')]",
      'sent <wsse:Password Type="text">§</wsse:Password>',
      'A temporary password is generated for root@localhost: §',
      'CREATE USER app IDENTIFIED BY "§"',
      'sent {"authorization":["Basic a","Basic §"]}',
      'sent {"credentials":{"db":[{"primary":"§"}]}}',
      'sent {"cookies":{"sid":"§"}}',
      'sent {"api_keys":["a","§"]}',
      'sent {"app.credentials.primary":"§"}',
      'cut {"password":{"old":"a","new":"§',
      'sent {"key":"cookie","value":{"arrayValue":{"values":[{"stringValue":"§"}]}}}',
      'sent {"key":"password","type":"string","value":"§"}',
      'sent [{"value":"§","name":"Authorization"}]',
      'sent [{"ParameterKey":"DbPassword","ParameterValue":"§"}]',
      'rawHeaders ["Host","shop","Authorization","Basic §"]',
      'env ["HOME=/root","DB_PASSWORD=a §"]',
      'args node,app.js,--db-password,§,--verbose',
      'header map[Accept:[*/*] Cookie:[theme=dark; sid=§]]',
      'header http.Header{"Authorization":[]string{"Basic a", "Basic §"}}',
      "config {'secrets': {'db': ('app', '§')}}",
      'config credentials=Basic(user=app, value=§)',
      'config { credentials: { primary: [ "§" ] } }',
      'stored password={noop}§',
      'POST password[new]=§&password_confirmation=§',
      'GET /cart;jsessionid=§?page=2',
      'GET /cart?page=2&sessionid=§',
      'GET /cart?PHPSESSID=§',
      'GET /cart;sid=§',
      'GET /maps?key=§ HTTP/1.1',
      'GET /maps?q=a\\u0026key=§',
      'GET /login?next=%2Fmaps%3Fkey%3D§',
      'sent {"url.query":"key=§&page=2"}',
      'sent {"query":{"page":"2","key":"§"}}',
      'sent AUTH § to the cache',
      'sent AUTH app §',
      'sent command="AUTH § (2 ms)"',
      'sent HELLO 3 AUTH app § SETNAME web',
      'sent {"db.statement":"auth §"}',
      '[0 10.0.0.1:5000] "auth" "app" "a §"',
      '[0 10.0.0.1:5000] "HELLO" "3" "AUTH" "app" "§"',
      '[0 10.0.0.1:5000] "CONFIG" "SET" "requirepass" "§"',
      'sent ["AUTH","app","§"]',
      "ReplyError { command: { name: 'auth', args: [ 'app', '§' ] } }",
      'sent *2\\r\\n$4\\r\\nAUTH\\r\\n$13\\r\\n§\\r\\n',
      'sent MIGRATE db2 6379 "" 0 5000 AUTH § KEYS a b',
      'sent MIGRATE db2 6379 a 0 5000 AUTH2 app §',
      'sent CONFIG SET masterauth §',
      'sent ACL SETUSER app on >§ ~cart:* +get',
      "ERR unknown command 'AUTH', with args beginning with: '§'",
      'bad rule in user app on ~cart:* >§ +get',
      '-> http.request.header.authorization: Slice(["Basic §"])',
      '-> credentials: Map({"db":"§"})',
      'sent SENTINEL SET mymaster auth-pass §',
      'failed {"command":{"name":"auth","args":["default","§"]}}',
      'failed {"cmd": "AUTH", "args": ["app", "§"]}',
      'failed {"args":["§"],"name":"auth"}',
      'Command [type=AUTH, args=[§]]',
      'command: (AUTH), params: [app, §]',
      'command: (AUTH), promise: Future@1f[Not completed], params: [§]',
      'sent {"db.operation.name":"AUTH","db.query.parameter.0":"§"}',
      'sent cs(Cookie)=theme=dark;+id=§ sc-status=500',
      'sent {"cs(Authorization)":"§"}',
      'sent {"%{Cookie}i":"§"}',
      'sent {"user[password]":"§"}',
      'sent [{"name":"user[password]","value":"§"}]',
      'body <secrets><a>1</a><b/><db>§</db></secrets>',
      'body <password><value>a §</value></password>',
      'body <password><![CDATA[a<b §]]></password>',
      'body <credentials a="1" db="§"/>',
      'body <tokenResponse><password><new>§</new></password></tokenResponse>',
      'body <password>§",a</password>',
      'cut <secrets><db>§',
      'GET /login?user%5Bpassword%5D=a%20§',
      'GET /login?user%5Bpass%5D=§',
      'GET /login?credentials%5Bdb%5D=§',
      'GET /login?next=%2Fa%3Fuser%255Bpassword%255D%3D§',
      'GET /a?q=%7B%22password%22%3A%22§%22%7D',
      'GET /a?q=%7B%22secrets%22%3A+%5B%22a+§%22%5D%7D',
      'body {&quot;password&quot;:&quot;a §&quot;}',
      'body {&#34;password&#34;: &#34;§&#34;}',
      'body &lt;password&gt;§&lt;/password&gt;',
      'tls-key-file-pass §',
      'GET /(S(§))/a.aspx',
      'GET /(X(1)S(abcdefgh)F(§))/a.aspx',
      'ran db.auth("app","§")',
      "ran jedis.auth('§')",
      '[0 10.0.0.1:5000] "hset" "u" "password" "§"',
      '[0 10.0.0.1:5000] "set" "user:1:password" "§"',
    ],
    'hunter2hunter',
  ),
];
