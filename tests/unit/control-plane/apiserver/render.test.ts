import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from './lab/server.ts';

describe('answers', () => {
  let lab: Lab;
  beforeAll(async () => {
    lab = await startLabWithAccount();
  });
  afterAll(() => lab.server.stop());

  it.each([
    ['curl/8.5.0', '', true],
    ['Wget/1.21', '', true],
    ['Mozilla/5.0 (X11)', '', true],
    ['curl/8.5.0', '?pretty=false', false],
    ['kubectl/v1.33.1', '', false],
    ['kubectl/v1.33.1', '?pretty=true', true],
    ['kubectl/v1.33.1', '?pretty=no', false],
  ])('%s%s gets lines: %s', async (agent, query, isPretty) => {
    for (const path of ['/api/v1/namespaces/default', '/api/v1/namespaces', '/apis', '/api/v1/namespaces/none']) {
      const { text, json } = await lab.ask({ path: path + query, headers: { 'user-agent': agent } });
      // What is indented ends with its last brace, as Go writes it.
      expect(text).toBe(isPretty ? JSON.stringify(json, null, 2) : `${JSON.stringify(json)}\n`);
    }
  });
});
