import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

/** The bench's clock starts at 10:00. */
const at = (time: string): string => `2026-11-20T${time}:00Z`;

const PULLED = '40m Normal Pulled Pod/db Pulled it';
const BACK_OFF = '20m (x3 over 50m) Warning BackOff Pod/db It crashed';

it.each([
  ['', ['LAST SEEN TYPE REASON OBJECT MESSAGE', PULLED, BACK_OFF]],
  ['--types=Warning --no-headers', [BACK_OFF]],
  ['--types=normal --no-headers', [PULLED]],
  [
    '-A',
    ['NAMESPACE LAST SEEN TYPE REASON OBJECT MESSAGE', `shop ${PULLED}`, 'blog 30m Normal Started Pod/db Started it', `shop ${BACK_OFF}`],
  ],
])('events with "%s" prints %j', async (flags, rows) => {
  const { kubectl, put } = await createShopBench();
  const normal = { involvedObject: { kind: 'Pod', name: 'db' }, type: 'Normal' };
  const repeated = { count: 3, firstTimestamp: at('09:10'), lastTimestamp: at('09:40') };
  put('events', 'Event', { name: 'a' }, { ...normal, ...repeated, type: 'Warning', reason: 'BackOff', message: 'It crashed' });
  put('events', 'Event', { name: 'b' }, { ...normal, reason: 'Pulled', message: 'Pulled it', lastTimestamp: at('09:20') });
  put('events', 'Event', { name: 'c', namespace: 'blog' }, { ...normal, reason: 'Started', message: 'Started it', eventTime: at('09:30') });
  expect((await kubectl(`events ${flags}`)).trimEnd().replace(/ +/g, ' ').split('\n')).toEqual(rows);
});

it('events --for selects by kind and name, and says when there are none', async () => {
  const { kubectl, requests } = await createShopBench();
  expect(await kubectl('events --for deploy/web')).toBe('No events found in shop namespace.\n');
  expect(requests('GET').at(-1)!.query['fieldSelector']!.split(',')).toEqual(
    expect.arrayContaining(['involvedObject.kind=Deployment', 'involvedObject.name=web']),
  );
});
