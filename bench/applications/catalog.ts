/** The benchmark's cases. Each has a folder with a test file and the glue code that starts the published package. */
import { npmInstall, pipInstall } from './install.ts';

export const VERSIONS = ['buggy', 'fixed'] as const;
export type Version = (typeof VERSIONS)[number];

export interface Application {
  /** The name of its folder. */
  readonly name: string;
  /** `tuning` and `held-out` are reported bugs. A `jobs` case has one version, and only counts for its own target. A `stores` case has a reported bug and a store that the stress test lacks. */
  readonly set: 'tuning' | 'held-out' | 'jobs' | 'stores' | 'upgrades' | 'topology';
  /** The release from which an `upgrades` case starts. */
  readonly oldRelease?: string;
  /** Defaults to `NAME/quorate.yaml`. */
  readonly file?: string;
  readonly releases: Readonly<Partial<Record<Version, string>>>;
  readonly installCommand: (release: string) => string;
  /** The real time that the stress test gives the package to recover a job, since it cannot move the clock. */
  readonly recoverySeconds?: number;
}

export const DJANGO = 'django==5.2.20 psycopg2-binary==2.9.13';
const DJANGO_3 = 'django==3.2.25 psycopg2-binary==2.9.13';
const KINTO_DEPENDENCIES =
  'pyramid==1.10.8 pyramid-multiauth==0.9.0 cornice==3.6.1 cornice-swagger==0.7.0 colander==1.8.3 jsonschema==3.2.0 sqlalchemy==1.3.24 zope.sqlalchemy==1.1 psycopg2-binary==2.9.13 setuptools==69.5.1';
/** Generating a client does not use the schema engine. Setting its path prevents the download. */
const PRISMA_GENERATE = 'CHECKPOINT_DISABLE=1 PRISMA_SCHEMA_ENGINE_BINARY=/bin/true node_modules/.bin/prisma generate';
const OAUTH_TOOLKIT = {
  set: 'upgrades',
  oldRelease: '2.4.0',
  installCommand: (release: string) =>
    pipInstall(`django==4.2.16 psycopg2-binary==2.9.13 django-oauth-toolkit==${release}`),
} as const;

export const APPLICATIONS: readonly Application[] = [
  {
    name: 'wagtail',
    set: 'tuning',
    releases: { buggy: '4.8.0', fixed: '5.3.1' },
    installCommand: (release) => pipInstall(`${DJANGO} wagtail==8.1.1 django-treebeard==${release}`),
  },
  {
    name: 'oscar',
    set: 'tuning',
    releases: { buggy: '4.1', fixed: '4.2.1' },
    installCommand: (release) =>
      pipInstall(`${DJANGO} django-oscar==${release} django-treebeard==7.0.3 sorl-thumbnail==12.11.0`),
  },
  {
    name: 'vendure',
    set: 'tuning',
    releases: { buggy: '3.6.1', fixed: '3.6.3' },
    installCommand: (release) => npmInstall(`@vendure/core@${release} pg@8.16.3`),
  },
  {
    name: 'better-auth',
    set: 'tuning',
    releases: { buggy: '1.6.10', fixed: '1.6.11' },
    installCommand: (release) => npmInstall(`better-auth@${release} pg@8.16.3`),
  },
  {
    name: 'kombu',
    recoverySeconds: 20,
    set: 'tuning',
    releases: { buggy: '5.3.7', fixed: '5.4.2' },
    installCommand: (release) => pipInstall(`celery==5.4.0 kombu==${release} redis==5.0.8`),
  },
  {
    name: 'asynq',
    recoverySeconds: 210,
    set: 'tuning',
    releases: { buggy: '0.18.0', fixed: '0.18.1' },
    installCommand: (release) => `go mod init jobs && go get github.com/hibiken/asynq@v${release} && go build`,
  },
  {
    name: 'spring-session',
    set: 'tuning',
    releases: { buggy: '2.4.6', fixed: '2.5.6' },
    installCommand: (release) =>
      `mvn --quiet --batch-mode -Drelease=${release} compile dependency:copy-dependencies >&2 && jar xf target/dependency/spring-session-jdbc-${release}.jar org/springframework/session/jdbc/schema-postgresql.sql`,
  },
  {
    name: 'prisma',
    set: 'tuning',
    releases: { buggy: '7.8.0', fixed: '7.10.1' },
    installCommand: (release) =>
      `${npmInstall(`prisma@${release} @prisma/client@${release} @prisma/adapter-pg@${release}`)} && ${PRISMA_GENERATE}`,
  },
  {
    name: 'kinto',
    set: 'held-out',
    releases: { buggy: '8.2.0', fixed: '9.0.1' },
    // uv rejects the wheel tag of these releases.
    installCommand: (release) =>
      `${pipInstall(`pip==23.2.1 wheel==0.42.0 ${KINTO_DEPENDENCIES}`)} && venv/bin/pip install kinto==${release}`,
  },
  {
    name: 'rq',
    set: 'held-out',
    releases: { buggy: '1.10.1', fixed: '1.11.1' },
    installCommand: (release) => pipInstall(`rq==${release} redis==4.6.0 click==8.1.7 setuptools==69.5.1`),
  },
  {
    name: 'arq',
    recoverySeconds: 30,
    set: 'held-out',
    releases: { buggy: '0.26.1', fixed: '0.26.3' },
    installCommand: (release) => pipInstall(`arq==${release} redis==4.6.0`),
  },
  {
    name: 'axes',
    set: 'held-out',
    releases: { buggy: '5.24.0', fixed: '5.26.0' },
    installCommand: (release) => pipInstall(`${DJANGO_3} django-axes==${release} setuptools==69.5.1`),
  },
  {
    name: 'oidc-provider',
    set: 'held-out',
    releases: { buggy: '0.8.0', fixed: '0.8.2' },
    installCommand: (release) => pipInstall(`${DJANGO_3} django-oidc-provider==${release}`),
  },
  {
    name: 'better-auth-sqlite',
    set: 'stores',
    releases: { buggy: '1.6.10', fixed: '1.6.11' },
    installCommand: (release) => npmInstall(`better-auth@${release} libsql@0.5.29`),
  },
  {
    name: 'better-auth-mongodb',
    set: 'stores',
    releases: { buggy: '1.6.10', fixed: '1.6.11' },
    installCommand: (release) => npmInstall(`better-auth@${release} mongodb@7.10.1`),
  },
  {
    name: 'mikro-orm',
    set: 'topology',
    releases: { buggy: '5.8.10', fixed: '5.9.0' },
    installCommand: (release) => npmInstall(`@mikro-orm/core@${release} @mikro-orm/postgresql@${release}`),
  },
  {
    name: 'typeorm',
    set: 'topology',
    releases: { buggy: '0.2.24', fixed: '0.3.20' },
    installCommand: (release) => npmInstall(`typeorm@${release} pg@8.16.3`),
  },
  {
    name: 'mysql2',
    set: 'topology',
    releases: { buggy: '3.17.1', fixed: '3.17.2' },
    installCommand: (release) => npmInstall(`mysql2@${release}`),
  },
  {
    name: 'ioredis',
    set: 'topology',
    releases: { buggy: 'default', fixed: 'reconnectOnError' },
    installCommand: (release) => `${npmInstall('ioredis@6.2.0')} && echo ${release} > variant`,
  },
  {
    name: 'graphile-worker',
    set: 'topology',
    releases: { buggy: '0.13.0', fixed: '0.16.6' },
    installCommand: (release) => npmInstall(`graphile-worker@${release}`),
  },
  {
    name: 'faststream',
    set: 'stores',
    releases: { buggy: '0.5.17', fixed: '0.5.18' },
    installCommand: (release) =>
      pipInstall(`faststream==${release} aiokafka==0.11.0 pydantic==2.8.2 fast-depends==2.4.8 anyio==4.4.0`),
  },
  {
    name: 'django-sessions',
    set: 'upgrades',
    oldRelease: '3.0.14',
    releases: { buggy: '3.1', fixed: '3.1.1' },
    installCommand: (release) => pipInstall(`django==${release} psycopg2-binary==2.9.13`),
  },
  { name: 'oauth-toolkit', ...OAUTH_TOOLKIT, releases: { buggy: '3.0.0', fixed: '3.0.1' } },
  { name: 'oauth-toolkit-rolling', ...OAUTH_TOOLKIT, file: 'oauth-toolkit/rolling.yaml', releases: { buggy: '3.0.1' } },
  {
    name: 'huey',
    set: 'upgrades',
    oldRelease: '1.5.6',
    releases: { buggy: '1.6.0', fixed: '1.6.1' },
    installCommand: (release) => pipInstall(`huey==${release} redis==2.10.6`),
  },
  {
    name: 'pg-boss',
    set: 'upgrades',
    oldRelease: '12.20.0',
    releases: { buggy: '12.22.0', fixed: '12.24.1' },
    installCommand: (release) => npmInstall(`pg-boss@${release}`),
  },
  {
    name: 'bullmq',
    recoverySeconds: 100,
    set: 'jobs',
    releases: { fixed: '6.7.12' },
    installCommand: (release) => npmInstall(`bullmq@${release} ioredis@6.2.0`),
  },
  {
    name: 'celery',
    recoverySeconds: 130,
    set: 'jobs',
    releases: { fixed: '5.7.0' },
    installCommand: (release) => pipInstall(`celery==${release} kombu==${release} redis==8.2.1 packaging==26.3`),
  },
  {
    name: 'sidekiq',
    recoverySeconds: 20,
    set: 'jobs',
    releases: { buggy: '6.4.1' },
    installCommand: (release) =>
      `puma --version && sidekiq --version | grep -F ${release} || { echo 'install the Debian 12 packages ruby-sidekiq and puma' >&2; exit 1; }`,
  },
];
