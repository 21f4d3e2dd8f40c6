/** The Supabase CLI, as read from `ExecBatch` in its `pkg/migration`: a file is one pipeline. No test runs the real tool. */
import { NUMBERED, type Tool, versioned, whole } from './tool.ts';

export const SUPABASE: Tool = {
  title: 'Supabase',
  naming: 'a name such as 20260101120000_add_plan.sql',
  recognizer:
    ({ home }) =>
    (name) =>
      home.endsWith('/supabase/migrations') && NUMBERED.test(name),
  list: ({ names }) => versioned(names, NUMBERED),
  parse: ({ text }) => whole(text, 'pipeline'),
  byteOrderMark: 'none',
};

/** A project with one of these statements has its own stand-ins. */
export const OWN_PLATFORM =
  /create\s+(?:(?:schema\s+"?auth|role\s+"?anon)\b|table\s+(?:if not exists\s+)?"?auth"?\."?users\b)/i;

const ROLES = ['anon', 'authenticated', 'service_role'];

/** Stand-ins for the objects that most projects use. The default privileges follow the initial schema of supabase/postgres. */
export const PLATFORM = `
  ${ROLES.map((role) => `create role ${role};`).join('')} alter role service_role bypassrls;
  create schema auth; create schema extensions; grant usage on schema auth, extensions to ${ROLES.join()};
  create extension pgcrypto schema extensions; create extension "uuid-ossp" schema extensions;
  alter role current_user set search_path = "$user", public, extensions;
  create publication supabase_realtime;
  create table auth.users (id uuid primary key, email varchar(255), phone text, raw_app_meta_data jsonb,
    raw_user_meta_data jsonb, email_confirmed_at timestamptz, last_sign_in_at timestamptz, created_at timestamptz,
    updated_at timestamptz);
  create function auth.jwt() returns jsonb language sql stable
    as $$ select nullif(current_setting('request.jwt.claims', true), '')::jsonb $$;
  create function auth.uid() returns uuid language sql stable as $$ select (auth.jwt() ->> 'sub')::uuid $$;
  create function auth.role() returns text language sql stable as $$ select auth.jwt() ->> 'role' $$;
  create function auth.email() returns text language sql stable as $$ select auth.jwt() ->> 'email' $$;
  alter default privileges in schema public grant all on tables to ${ROLES.join()};
  alter default privileges in schema public grant all on sequences to ${ROLES.join()};
  alter default privileges in schema public grant all on functions to ${ROLES.join()};`;
