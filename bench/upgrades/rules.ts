/** The rules of squawk on locks and compatibility, each with a migration that breaks it and one that does not. Model-labelled. */

export const SCHEMA = `create type state as enum ('active', 'closed');
create domain code as text;
create table teams (id bigint primary key, title text);
create table users (id bigint primary key, name text not null, email varchar(80), age int, team bigint, token code, state state);
create index users_name on users (name);
create table visits (id bigint, day int) partition by range (day);
create table visits_1 partition of visits for values from (0) to (10);
create table tags (name text);
create view names as select name from users;
create function greet() returns text language sql as $$ select 'hello' $$;
create sequence numbers;
insert into teams values (1, 'red');
insert into tags values ('new');
insert into users values (1, 'Ann', 'ann@example.com', 30, 1, 'a', 'active');
`;

export interface Rule {
  readonly unsafe: string;
  readonly safe: string;
  /** A missing timeout counts only for the rule about it. */
  readonly isTimeout?: true;
}

const USERS = 'alter table users';
const CHECK = `${USERS} add constraint c check (age is not null) not valid; ${USERS} validate constraint c;`;

export const RULES: Readonly<Record<string, Rule>> = {
  'require-concurrent-index-creation': {
    unsafe: 'create index on users (age);',
    safe: 'create index concurrently on users (age);',
  },
  'require-concurrent-index-deletion': {
    unsafe: 'drop index users_name;',
    safe: 'drop index concurrently users_name;',
    isTimeout: true,
  },
  'require-concurrent-reindex': { unsafe: 'reindex table users;', safe: 'reindex table concurrently users;' },
  'require-concurrent-partition-detach': {
    unsafe: 'alter table visits detach partition visits_1;',
    safe: 'alter table visits detach partition visits_1 concurrently;',
    isTimeout: true,
  },
  'ban-concurrent-index-creation-in-transaction': {
    unsafe: 'begin; create index concurrently on users (age); commit;',
    safe: 'create index concurrently on users (age);',
  },
  'require-lock-timeout': {
    unsafe: `${USERS} add plan text;`,
    safe: `set lock_timeout = '1s'; ${USERS} add plan text;`,
    isTimeout: true,
  },
  'constraint-missing-not-valid': { unsafe: `${USERS} add constraint c check (age > 0);`, safe: CHECK },
  'adding-foreign-key-constraint': {
    unsafe: `${USERS} add foreign key (team) references teams;`,
    safe: `${USERS} add constraint f foreign key (team) references teams not valid; ${USERS} validate constraint f;`,
  },
  'adding-field-with-default': {
    unsafe: `${USERS} add key uuid default gen_random_uuid();`,
    safe: `${USERS} add plan text default 'free';`,
  },
  'adding-not-nullable-field': {
    unsafe: `${USERS} alter age set not null;`,
    safe: `${CHECK} ${USERS} alter age set not null;`,
  },
  'adding-required-field': {
    unsafe: `${USERS} add plan text not null;`,
    safe: `${USERS} add plan text not null default 'free';`,
  },
  'adding-serial-primary-key-field': {
    unsafe: 'alter table tags add id bigserial primary key;',
    safe: 'create unique index concurrently k on users (name); alter table users drop constraint users_pkey, add primary key using index k;',
  },
  'disallowed-unique-constraint': {
    unsafe: `${USERS} add unique (email);`,
    safe: `create unique index concurrently u on users (email); ${USERS} add unique using index u;`,
  },
  'changing-column-type': { unsafe: `${USERS} alter age type bigint;`, safe: `${USERS} alter email type text;` },
  'ban-alter-domain-with-add-constraint': {
    unsafe: "alter domain code add check (value <> '');",
    safe: "alter domain code add check (value <> '') not valid;",
  },
  'prefer-repack': { unsafe: 'vacuum full users;', safe: 'vacuum users;' },
  'renaming-column': { unsafe: `${USERS} rename age to years;`, safe: `${USERS} add years int;` },
  'renaming-table': {
    unsafe: 'alter table teams rename to groups;',
    safe: 'begin; alter table teams rename to groups; create view teams as table groups; commit;',
  },
  'ban-drop-column': { unsafe: `${USERS} drop age;`, safe: `${USERS} add scratch int; ${USERS} drop scratch;` },
  'ban-drop-table': { unsafe: 'drop table tags;', safe: 'create table scratch (id bigint); drop table scratch;' },
  'ban-drop-view': {
    unsafe: 'drop view names;',
    safe: 'begin; drop view names; create view names as select name, age from users; commit;',
  },
  'ban-drop-function': {
    unsafe: 'drop function greet;',
    safe: "begin; drop function greet; create function greet() returns text language sql as $$ select 'hi' $$; commit;",
  },
  'ban-drop-sequence': { unsafe: 'drop sequence numbers;', safe: 'alter sequence numbers cache 10;' },
  'ban-drop-not-null': { unsafe: `${USERS} alter name drop not null;`, safe: `${USERS} add nickname text;` },
  'ban-truncate-cascade': { unsafe: 'truncate teams cascade;', safe: 'delete from teams where id < 0;' },
};
