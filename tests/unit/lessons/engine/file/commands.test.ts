import { describe, expect, it } from 'vitest';
import { commandsIn, findMark, marksOf, type Template } from '#lessons';
import { blocksOf, fence } from './fixtures.ts';

const linesOf = (script: string) => commandsIn(blocksOf(fence('sh', script))).map(({ text }) => text[0]);

describe('commands', () => {
  it('are split where the shell would begin a new one', () => {
    const commands = ['a; b', '# why\nc |\n  d \\\n  e', "cat <<'END'\nx\n\ny\nEND", 'for i in 1 2; do\n  f\ndone', 'g "1\n2" &'];
    expect(linesOf(commands.join('\n'))).toEqual(commands);
  });

  it('stay whole if the script has a syntax error', () => expect(linesOf('a\nif b')).toEqual(['a\nif b']));

  it.each([
    ['mark: "{{ etcd.leader }} ("', [0]],
    ['pattern: "^{{ etcd.leader }} .[0-9]"', [0, 2]],
    ['mark: "{{ etcd.term }}"', []],
  ])('mark their proof by %s', (mark, lines) => {
    const [command] = commandsIn(blocksOf(fence('sh', 'ls') + fence('output', `${mark}\nsays: this`)));
    const textOf = ([part]: Template) => (typeof part === 'string' ? part : part!.text === 'etcd.leader' ? 'a.b' : undefined);
    expect(findMark(marksOf(command!.output)[0]!, ['a.b (1)', 'axb (1)', 'a.b [2]'], textOf).map(({ line }) => line)).toEqual(lines);
  });

  it.each([
    ['mark: x', 'output has no field "says"'],
    ['ready: "true"', 'output has no field "waiting"'],
    ['fails: maybe', 'fails has to be true or false'],
    ['pattern: "("\nsays: x', "this isn't a valid pattern"],
  ])('refuse the output %s', (output, reason) => expect(() => blocksOf(fence('sh', 'ls') + fence('output', output))).toThrow(reason));
});
