/** Runs the settings for Spring and Resilience4j around a RestClient that has Apache HttpClient 5 on its class path. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateSettings, type HttpClient } from '../../tools/generate-retry-config/testdata/beside-defaults.ts';
import { startRecoveringServers } from '../../tools/generate-retry-config/testdata/recovering-servers.ts';
import { type Check, expectThat } from '../check.ts';
import { quoted, shell } from './compiled-clients.ts';
import { checkPromises, viaHttp } from './promises.ts';

const JAVA_OPTIONS = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
const DEFAULT_CLIENT = 'RestClient.create()';

interface SpringTarget {
  readonly target: string;
  /** The folder with the pom.xml. */
  readonly project: string;
  readonly file: string;
  /** The body of the class `Retrying`. */
  readonly retrying: string;
  readonly defaults: string;
}

const TARGETS: readonly SpringTarget[] = [
  {
    target: 'spring-framework',
    project: 'spring',
    file: 'WithRetries.java',
    retrying:
      'static Consumer<Runnable> create() { return new org.springframework.core.retry.RetryTemplate(WithRetries.POLICY)::invoke; }',
    defaults:
      'class WithRetries { static final org.springframework.core.retry.RetryPolicy POLICY = org.springframework.core.retry.RetryPolicy.withDefaults(); }',
  },
  {
    target: 'spring-retry',
    project: 'java',
    file: 'WithRetries.java',
    retrying: `@org.springframework.retry.annotation.EnableRetry
public static class Calls { @WithRetries public void run(Runnable call) { call.run(); } }
static Consumer<Runnable> create() { return new org.springframework.context.annotation.AnnotationConfigApplicationContext(Calls.class).getBean(Calls.class)::run; }`,
    defaults:
      '@java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) @org.springframework.retry.annotation.Retryable @interface WithRetries {}',
  },
  {
    target: 'resilience4j',
    project: 'java',
    file: 'application.yaml',
    retrying: `@org.springframework.boot.autoconfigure.EnableAutoConfiguration public static class Application {}
static Consumer<Runnable> create() {
  var registry = org.springframework.boot.SpringApplication.run(Application.class).getBean(io.github.resilience4j.retry.RetryRegistry.class);
  return registry.getAllRetries().stream().findFirst().orElseGet(() -> registry.retry("defaults"))::executeRunnable;
}`,
    defaults: '',
  },
];

export function springChecks(scratch: string): Check[] {
  return TARGETS.map((subject) => ({
    name: `promises: ${subject.target} on Apache HttpClient`,
    run: () => checkSpringClient(subject, scratch),
  }));
}

async function checkSpringClient(subject: SpringTarget, scratch: string): Promise<string> {
  const folder = join(scratch, `apache-${subject.project}`);
  mkdirSync(folder, { recursive: true });
  cpSync(new URL(`${subject.project}/pom.xml`, import.meta.url), join(folder, 'pom.xml'));
  await shell('mvn -q -B dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory=libraries', folder);
  const client = springClient(subject, folder);
  const figures = await checkPromises([{ ...subject, call: viaHttp(client), isHeavy: true }]);
  return figures + (await countResends(subject, client));
}

/** Builds the RestClient as the comment in the settings says, if there is one. */
function springClient({ file, retrying }: SpringTarget, parent: string): HttpClient {
  return async (settings, address, calls) => {
    const folder = mkdtempSync(join(parent, 'run-'));
    const restClient = /RestClient\.builder\(\).*/.exec(settings)?.[0] ?? DEFAULT_CLIENT;
    const driver = readFileSync(new URL('drivers/Send.java', import.meta.url), 'utf8');
    writeFileSync(join(folder, 'Send.java'), driver.replace(DEFAULT_CLIENT, restClient));
    writeFileSync(
      join(folder, 'Retrying.java'),
      `import java.util.function.Consumer;\npublic class Retrying {\n${retrying}\n}`,
    );
    writeFileSync(join(folder, file), settings);
    const compile = `javac ${JAVA_OPTIONS.map((option) => `-J${option}`).join(' ')} -proc:none -cp '../libraries/*' *.java`;
    await shell(
      `${compile} && java ${JAVA_OPTIONS.join(' ')} -cp '../libraries/*:.' Send ${quoted(address, calls)}`,
      folder,
    );
  };
}

/** Without the comment, Apache's own retry must resend the POST, or the condition in the answer would be needless. */
async function countResends({ target }: SpringTarget, client: HttpClient): Promise<string> {
  const { settings, summary } = await generateSettings(target, { operation: 'POST /payouts', max_attempts: 3 });
  expectThat(/^[^.]*safe only if[^.]*retries nothing itself/.test(summary), summary);
  const arrivals = async (content: string): Promise<string> => {
    const { addresses, outcomes, stop } = await startRecoveringServers(1);
    const paths = ['/overloaded', '/always-limited'];
    await client(
      content,
      addresses[0] ?? '',
      paths.map((path) => ['POST', path]),
    ).finally(stop);
    return paths.map((path) => outcomes.get(`POST ${path}`)?.arrivals).join(' and ');
  };
  const [followed, ignored] = [
    await arrivals(settings),
    await arrivals(settings.replace(/RestClient\.builder\(\).*/, '')),
  ];
  expectThat(
    followed === '1 and 3' && ignored === '2 and 6',
    `${target}: a POST arrived ${followed} times, or ${ignored}`,
  );
  return `; after 503 and 429, a POST arrived ${followed} times (${ignored} with Apache's default)`;
}
