/** The expected results are those of bash. */
import { expect, it } from 'vitest';
import { expandHistory } from '../../../../src/os/shell/history-expansion.ts';

const HISTORY = ['kubectl get pods', 'tar xf /tmp/app.tar.gz "a b"', 'cp /etc/a.conf b.b'];

it.each([
  ['sudo !!', 'sudo cp /etc/a.conf b.b'],
  ['ls !$', 'ls b.b'],
  ['ls !*', 'ls /etc/a.conf b.b'],
  ['!1', 'kubectl get pods'],
  ['!kub -A', 'kubectl get pods -A'],
  ['!?app?:0', 'tar'],
  ['!-2:1-2', 'xf /tmp/app.tar.gz'],
  ['!-2:2*', '/tmp/app.tar.gz "a b"'],
  ['!^:h', '/etc'],
  ['!^:t', 'a.conf'],
  ['!^:r', '/etc/a'],
  ['!^:e', '.conf'],
  ['!!:s/b/&c/', 'cp /etc/a.conf bc.b'],
  ['!!:gs/b/c/', 'cp /etc/a.conf c.c'],
  ['^b.b^c', 'cp /etc/a.conf c'],
  ['echo "!$"', 'echo "b.b"'],
  ["echo '!!' \\!! a != b", "echo '!!' \\!! a != b"],
])('expands %s to %s', (typed, text) => {
  expect(expandHistory(typed, '', HISTORY)).toEqual({ text, isOnlyPrinted: false });
});

it.each([
  ['!nope', '!nope: event not found'],
  ['!!:5', ':5: bad word specifier'],
  ['!!:s/x/y/', ':s/x/y/: substitution failed'],
])('refuses %s', (typed, message) => {
  expect(() => expandHistory(typed, '', HISTORY)).toThrow(message);
});
