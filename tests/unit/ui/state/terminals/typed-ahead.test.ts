import { expect, test } from 'vitest';
import { ShellCommand } from '../../../../../src/ui/state/terminals/command-tracker.svelte.ts';
import { TypedAhead } from '../../../../../src/ui/state/terminals/typed-ahead.svelte.ts';

function typedDuring(line: string, keys: string, written = ''): TypedAhead {
  const ahead = new TypedAhead();
  ahead.typeDuring(Object.assign(new ShellCommand(line), { written }), keys, false);
  return ahead;
}

test.each([
  ['ls\r\rpwd\rhalf', ['ls', 'pwd']],
  ['lx\x7fs\r\x7fid\r', ['ls', 'id']],
  ['ls\rwrong\x15id\r', ['ls', 'id']],
  ['ls\r\x03id\r', ['id']],
  ['l\x1b[As\r', ['ls']],
])('the keys %j leave the lines %j waiting', (keys, lines) => expect(typedDuring('sleep 9', keys).lines).toEqual(lines));

test.each([
  ['kubectl apply -f -', ''],
  ['cat > notes', ''],
  ['kubeadm reset', 'Proceed? [y/N]: '],
])('%s reads the keys itself', (line, written) => expect(typedDuring(line, 'y\r', written).lines).toEqual([]));

test('a line stops waiting when the shell has read it, and all do if the shell reads another', () => {
  const ahead = typedDuring('sleep 9', 'ls\rpwd\rid\r');
  ahead.onLine('ls');
  expect(ahead.lines).toEqual(['pwd', 'id']);
  ahead.onLine('date');
  expect(ahead.lines).toEqual([]);
});
