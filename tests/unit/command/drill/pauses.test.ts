import { expect, test } from 'vitest';
import { pauseOfCommand, pauseOfHook } from '../../../../src/command/drill/pauses.ts';

const env = [
  { name: 'WAIT', value: '60' },
  { name: 'SAME', value: '$(WAIT)' },
  { name: 'SECRET', valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } },
];
const container = { name: 'web', env };
const ofHook = (...command: string[]) => pauseOfHook({ exec: { command } }, container);

test.each<[string, number, boolean]>([
  ['sleep 60', 60, true],
  ['/bin/sleep 1m 0.5s', 60.5, true],
  ['sleep $WAIT; sleep "${SAME}s"', 120, true],
  ['sleep ${OTHER:-5}', 5, true],
  ['WAIT=7; export MORE=$WAIT; sleep $MORE', 7, true],
  ['echo bye > /proc/1/fd/1 && sleep 5 && exec sleep 5', 10, true],
  ['sleep 5 || sleep 9', 5, true],
  ['{ sleep 5; } > /dev/null; exit 0', 5, true],
  ['echo sleep 60 # sleep 60', 0, true],
  ['nginx -s quit; sleep 5', 5, false],
  ['sleep 5 && nginx -s quit', 5, false],
  ['[ -f /busy ] && sleep 60', 0, false],
  ['check || sleep 60', 0, false],
  ['if check; then sleep 60; fi', 0, false],
  ['until nc -z db 5432; do sleep 2; done', 0, false],
  ['for i in 1 2; do sleep 2; done', 0, false],
  ['check || exit 0; sleep 60', 0, false],
  ['check && WAIT=1; sleep $WAIT', 0, false],
  ['. /settings; sleep $WAIT', 0, false],
  ['pause() { sleep 60; }', 0, false],
  ['sleep 60 &', 0, false],
  ['sleep $SECRET', 0, false],
  ['sleep ${SECRET:-5}', 0, false],
  ["sleep '$WAIT'", 0, false],
  ['sleep $(WAIT)', 0, false],
  ['sleep infinity', 0, false],
  ['sleep 5; if', 0, false],
])('the hook `%s` is sure to sleep for %d s', (script, seconds, isComplete) => {
  expect(ofHook('sh', '-c', script)).toEqual({ seconds, isComplete });
});

test('a hook is read without a shell, and past the options of one', () => {
  expect(ofHook('sleep', '2m').seconds).toBe(120);
  expect(ofHook('/bin/bash', '-euo', 'pipefail', '-c', 'sleep 3').seconds).toBe(3);
  expect(pauseOfHook({ sleep: { seconds: 4 } }, container)).toEqual({ seconds: 4, isComplete: true });
  const unread = [
    ofHook('sleep', '$WAIT'),
    ofHook('sh', '/stop.sh'),
    ofHook('sh', '-c', 'sleep', '5'),
    pauseOfHook({ httpGet: { port: 80 } }, container),
  ];
  expect(unread).toEqual(unread.map(() => ({ seconds: 0, isComplete: false })));
});

test('the kubelet expands $(VAR) in a command, but not in a hook', () => {
  expect(pauseOfCommand({ ...container, command: ['sleep'], args: ['$(WAIT)'] }).seconds).toBe(60);
  expect(pauseOfCommand({ ...container, args: ['sh', '-c', 'sleep $(SAME)'] }).seconds).toBe(60);
  expect(ofHook('sleep', '$(WAIT)').isComplete).toBe(false);
});
