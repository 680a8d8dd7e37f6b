import { expect, test } from 'vitest';
import { refusalOf } from '../../../../../src/ui/state/lab/refusal.ts';

test.each([
  ['application/json', '{"kind":"Status","message":"pods is forbidden"}', 'pods is forbidden'],
  ['application/yaml', 'kind: Status\nmessage: pods is forbidden\n', 'pods is forbidden'],
  ['text/plain', 'no access\n', 'no access'],
  ['text/plain', '', '403 Forbidden'],
])('the %s body %j gives the message %j', async (type, body, message) => {
  const response = new Response(body, { status: 403, statusText: 'Forbidden', headers: { 'content-type': type } });
  expect(await refusalOf(response)).toMatchObject({ message, code: 403 });
});
