import { expect, test } from 'vitest';
import { Tab } from '../../../../../../src/ui/features/inspect/browser/tab.svelte.ts';

const NOTHING = { services: [], ingresses: [], gateways: [], httpRoutes: [], nodes: [] };

/** Posts a form to a made-up curl, which gives these heads in turn and then repeats the last one. */
async function post(...heads: string[]) {
  const lines: string[] = [];
  const run = async (line: string) => {
    const head = heads[lines.length] ?? heads.at(-1);
    lines.push(line.split(' -sS')[0]!);
    return { stdout: `HTTP/1.1 ${head}\r\n\r\ndone`, stderr: '', exitCode: 0 };
  };
  const tab = new Tab();
  await tab.visit({ run } as never, NOTHING, { url: new URL('http://a.test/form'), body: 'x=1' });
  return { lines, visited: tab.visited };
}

test('only 307 and 308 repeat a form, and each host gets its own latest cookies', async () => {
  const { lines, visited } = await post(
    '307 Again\r\nLocation: /second\r\nSet-Cookie: id=1; Path=/\r\nSet-Cookie: mode=dark',
    '303 See Other\r\nLocation: third\r\nSet-Cookie: id=2',
    '302 Found\r\nLocation: http://b.test:81/',
    '201 Created\r\nLocation: /ignored',
  );
  expect(lines).toEqual([
    `curl -i --data-raw 'x=1' 'http://a.test/form'`,
    `curl -i -H 'Cookie: id=1; mode=dark' --data-raw 'x=1' 'http://a.test/second'`,
    `curl -i -H 'Cookie: mode=dark; id=2' 'http://a.test/third'`,
    `curl -i 'http://b.test:81/'`,
  ]);
  expect(visited).toMatchObject({
    answer: { status: '201 Created', text: 'done', isCut: false },
    redirects: ['307 Again http://a.test/form', '303 See Other http://a.test/second', '302 Found http://a.test/third'],
  });
});

test('a loop ends after ten redirects', async () => {
  expect((await post('302 Found\r\nLocation: /')).visited?.redirects).toHaveLength(10);
});
