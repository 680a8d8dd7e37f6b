import { expect, test } from 'vitest';
import type { Process } from '#host';
import type { Store } from '../../../../src/images/databases/data-directory.ts';
import { sqlAnswers, type SqlData } from '../../../../src/images/databases/sql-server.ts';
import type { SessionState } from '../../../../src/images/databases/sql-table.ts';

/** A server's data in the format of version 0.4.0, which had no table privileges. */
const OLD_DATA = `{
  "users": [{"name": "postgres", "password": "", "grants": ["*"]}, {"name": "app", "password": "", "grants": []}],
  "databases": [{"name": "shop", "owner": "postgres", "tables": [
    {"name": "old", "owner": "postgres", "columns": [{"name": "a", "type": "int"}], "keys": [], "rows": [[1]]}
  ]}]
}`;

/** Starts a server on the old data. Returns a function that runs statements in a new session, and gives the last one's rows. */
function startServer() {
  const data = JSON.parse(OLD_DATA) as SqlData;
  const store: Store<SqlData> = { isNew: false, transact: (work) => Promise.resolve(data).then(work) };
  const process = { clock: { monotonicMs: () => 0, wallMs: () => 0 }, random: { below: () => 1 } } as unknown as Process;
  const answer = sqlAnswers(process, store, true, {});
  return async (user: string, script: string) => {
    let state: SessionState = {};
    let rows;
    for (const sql of script.split(';'))
      ({ state = {}, rows } = await answer({ user, password: '', database: 'shop', sql, state }, '127.0.0.1'));
    return rows;
  };
}

test('every user can still use a table that an earlier release stored', async () => {
  const run = startServer();
  await run('postgres', 'grant select on old to app');
  expect(await run('app', 'insert into old values (2); delete from old where a = 1; select a from old')).toEqual([[2]]);
});

test.each([
  'create table types (a int); GRANT SELECT ON types TO app',
  'create table types (a int); grant select on table public.types to app; grant usage on language plpgsql to app',
  'create table types (a int); ALTER TABLE public.types OWNER TO app',
  'alter default privileges for role postgres in schema public grant all on tables to app; create table types (a int)',
  'SET ROLE app; create table types (a int); RESET ROLE; create user other',
  'begin; set session authorization app; create table types (a int); commit; \\c shop; create user other',
])('a user can read a table after: %s', async (script) => {
  const run = startServer();
  await run('postgres', script);
  expect(await run('app', 'select a from types')).toEqual([]);
});

test.each([
  ['app', 'set role postgres', 'permission denied to set role "postgres"'],
  ['app', 'alter table own owner to app', 'must be owner of table own'],
  ['postgres', 'set role app; select a from own', 'permission denied for table own'],
  ['postgres', 'alter table own owner to typo', 'role "typo" does not exist'],
])('%s is refused: %s', async (user, script, message) => {
  const run = startServer();
  await run('postgres', 'create table own (a int)');
  await expect(run(user, script)).rejects.toThrow(message);
});
