/** These tests type into vim, and read the rendered screen and the saved file. tests/real/vim.ts compares its edits with Vim's. */
// @covers src/os/shell/programs/vi.ts
// @covers src/os/shell/terminal/screen.ts
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Lab } from '#lab';
import { CURRENT } from '#releases';
import { createLab } from '../../../../../src/lab/library/simulated.ts';
import { editorMark } from '../../../../../src/os/shell/command-marks.ts';
import { bracketed, openTypist, type Step, type Typist } from '../../../../terminal/typist.ts';

const ESC = '\x1b';
const START = 'one two three\nfour five\nsix\n';
const YAML = 'metadata:\n  # note\n  name: "web"\nspec:\n  replicas: 3\n  run: |\n    a: 1\n';

let lab: Lab;
let typist: Typist;

const type = (...steps: Step[]): Promise<string> => typist.type(...steps);
const file = (name = 'f'): Promise<string> => lab.files.readText(name);
const cell = (row: number, column: number) => typist.screen.xterm.buffer.active.getLine(row)!.getCell(column)!;

async function open(content: string | Uint8Array, name = 'f'): Promise<string> {
  await lab.files.write(name, content);
  return type(`vi ${name}\r`);
}

beforeAll(async () => {
  lab = await createLab({ kubernetesVersion: CURRENT, controlPlanes: 1, workers: 1 });
  await lab.ready;
});
afterAll(() => lab.close());
beforeEach(async () => {
  await lab.run('rm -f f g f.yaml .vimrc');
  typist = await openTypist(lab, (ms) => lab.time.step(ms), { columns: 70, rows: 12, marks: true });
});
afterEach(() => typist.close());

describe('editing', () => {
  it.each([
    ['inserts before the cursor', 'ihey \x1b', `hey ${START}`],
    ['appends at the end of the line', 'A!\x1b', START.replace('three', 'three!')],
    ['opens lines below and above', 'obelow\x1bOabove\x1b', START.replace('three\n', 'three\nabove\nbelow\n')],
    ['deletes lines with counts', '2dd', 'six\n'],
    ['deletes words and characters', 'dwxx', 'o three\nfour five\nsix\n'],
    ['changes a word and not the blank behind it', 'wcwTWO\x1b', START.replace('two', 'TWO')],
    ['yanks and puts lines', 'yyGp', `${START}one two three\n`],
    ['undoes', 'ddddu', 'four five\nsix\n'],
    ['undoes and redoes', 'dddduu\x12', 'four five\nsix\n'],
    ['goes to lines and ends', 'G$x:1\rx', 'ne two three\nfour five\nsi\n'],
    ['searches', '/fi\rD', START.replace(' five', ' ')],
    ['searches for a pattern', '/f.v\\w\rD', START.replace(' five', ' ')],
    ['keeps the text after a malformed pattern', 'x:s/\\(/y/\r/\\(\r', START.slice(1)],
    ['substitutes on all lines', ':%s/i\\(.\\)/<\\1>/g\r', 'one two three\nfour f<v>e\ns<x>\n'],
    ['joins and replaces', 'jJ0rF', 'one two three\nFour five six\n'],
    ['goes by arrows while inserting', 'i\x1b[B\x1b[C-\x1b', START.replace('four', 'f-our')],
    ['reads lazy and optional repeats', 'cG12x\x1b:s/\\d\\{-1,}x\\=/<&>/g\r', '<1><2x>\n'],
    ['asks before each substitution', ':%s/o/0/gc\rnyq', START.replace('two', 'tw0')],
    ['counts matches without a change', ':%s/o/0/gn\r', START],
    ['filters lines through a command', ':%!sort | tr o 0\r', 'f0ur five\n0ne tw0 three\nsix\n'],
    ["reads a command's output and a file", ':$r !echo %\r:0r f\r', `${START}${START}f\n`],
    ['reloads the file', 'dd:e!\r', START],
    ['edits and recalls a command line', ':s/o/junk\x170\r:set nu\r:s/\x1b[A\x7f1\r', START.replace('one two', '0ne tw1')],
    ['selects a block with Ctrl+Q', '\x11jI# \x1b', '# one two three\n# four five\nsix\n'],
    ['restores a line with U', 'xjxxU', START.slice(1)],
    ['reverts U with U', 'xxUU', START.slice(2)],
    ['maps a function key', ':map <F5> dd\r\x1b[15~', 'four five\nsix\n'],
    ['toggles paste with a function key', ':set ai pt=<F2>\rcG a\x1bOQ\r  b\x1bOQ\rc\x1b', ' a\n  b\n  c\n'],
    ["follows 'indentkeys'", ':setf yaml\r:set indentkeys-=<:>\rcGa: 1\rb: 2\x06\rc: 3\x1b', 'a: 1\nb: 2\n  c: 3\n'],
    ['pastes lines over lines', `Vj${bracketed('a\r')}`, 'a\nsix\n'],
    ['completes a word', 'Goth\x0e\x1b', `${START}three\n`],
    ['ends a recursive macro at the last line', 'qaA!\x1bj@aq@a', START.replaceAll('\n', '!\n')],
  ])('%s', async (_title, keys, text) => {
    expect(await open(START)).toMatch(/^one two three/);
    expect(await type(keys, ':wq\r', 'echo back\r')).toContain('\nback\n');
    expect(await file()).toBe(text);
  });

  it.each(['', 'i', 'R', 'v', 'V', 'd', 'f', '3"', 'gq', 'i\x12', ':set all\r', ':!true\r', ':set paste\ri'])(
    'keeps a paste unchanged after %j',
    async (keys) => {
      await type('vim f.yaml\r', ':set ai si\r', keys);
      await typist.paste(`${YAML}\t日本`);
      await type(ESC, 'ZZ');
      expect(await file('f.yaml')).toBe(`${YAML}\t日本\n`);
    },
  );

  it.each([
    'gqap',
    'gRdd',
    'cisdd',
    '"+dd',
    'q:dd',
    'Qdd',
    'zo',
    '\x17s',
    'i\x0ba:',
    ':a\rdd',
    ':sp g\rdd',
    ':set spell\r',
    ':set tw=9\r',
    ':s/o/\\=1\r',
  ])('reports %j and changes nothing', async (keys) => {
    await open(START);
    expect(await type(keys)).toMatch(/not supported in this vim/i);
    expect(await type(ESC, ':w\r')).toContain('written');
    expect(await file()).toBe(START);
  });

  it.each([
    ['999999999ix\x1b', 'E1240'],
    ['yy999999999p', 'E1240'],
    ['qa0@aq@a', 'Interrupted'],
    [':map a b\r:map b a\ra', 'E223'],
    ['qa:norm @a\rq@a', 'E169'],
  ])('ends %j and keeps working', async (keys, message) => {
    await open(START);
    expect(await type(keys, 3_000)).toContain(message);
    expect(await type(':q!\r')).toMatch(/\$$/);
  });

  it('interrupts a macro with Ctrl+C, and undoes it as a whole', async () => {
    await open(START);
    expect(await type('qa0@aq:map Q rx@a\rQ', 'dd\x03')).toMatch(/^xne[^]*\nInterrupted +1,1/);
    await type('u:wq\r');
    expect(await file()).toBe(START);
  });

  it('edits each of 10,000 lines within the limits', async () => {
    await open('a: 1\nb: 2\n'.repeat(5_000));
    await type('qaA!\x1bjq9999@a', ':%s/\\<a/c/\r', ':g/b/d\r', 'gg>GuZZ', 3_000);
    expect(await file()).toBe('c: 1!\n'.repeat(5_000));
  });
});

describe('the screen', () => {
  it('shows line numbers and refuses unknown commands', async () => {
    expect(await open(START)).toMatch(/"f" 3L, 28B +1,1 +All$/);
    expect(await type(':set nu\r')).toContain('  2 four five');
    expect(await type(':set rnu\rj')).toContain('  1 one two three\n2   four five\n  1 six\n~');
    expect(await type(':frobnicate\r')).toContain('E492: Not an editor command: frobnicate');
    expect(await type('u')).not.toContain('E492');
  });

  it('lays out tabs, control characters, wide characters and long lines', async () => {
    expect(await open(`\ta\x1b[2J\n${'x'.repeat(69)}日本z\n`)).toContain(`        a^[[2J\n${'x'.repeat(69)}>\n日本z\n~`);
    expect(await type('j$:set list\r')).toContain('^Ia^[[2J$');
    expect(typist.screen.cursor).toEqual({ row: 2, column: 4 });
    await type({ columns: 30, rows: 8 });
    expect(typist.screen.cursor).toEqual({ row: 3, column: 13 });
  });

  it('colors YAML, the selection and matches', async () => {
    await open(YAML, 'f.yaml');
    expect([cell(0, 0), cell(1, 4), cell(2, 9), cell(4, 12), cell(6, 4)].map((one) => one.getFgColor())).toEqual([6, 4, 2, 5, -1]);
    expect(await type('Vj')).toContain('-- VISUAL LINE --');
    expect([0, 1, 2].map((row) => cell(row, 3).getBgColor())).toEqual([7, 7, -1]);
    await type(ESC, ':set hls\r/spec\r');
    expect(cell(3, 1).getBgColor()).toBe(3);
    await type(':noh\r');
    expect(cell(3, 1).getBgColor()).toBe(-1);
  });

  it('reports unsaved text to the page', async () => {
    await type('vim f\r', 'ia', ESC);
    expect(typist.screen.output).toContain(editorMark('unsaved', true));
    await type(':w\r');
    expect(typist.screen.output).toContain(editorMark('unsaved', false));
  });

  it('keeps its text through shell commands, Ctrl+C and Ctrl+Z', async () => {
    await open(START);
    expect(await type('dd:w !wc -l\r')).toContain('\n2\n\nPress ENTER');
    expect(await type(':!sleep 99\r', '\x03', '\r')).toMatch(/^four five/);
    expect(await type(':%!sleep 99\r', '\x03')).toMatch(/^four five/);
    expect(await type('\x1a')).toContain('Stopped');
    expect(await type('fg\r')).toMatch(/^four five/);
    expect(await type(':!rev\r', '\x1a')).toMatch(/Stopped.*\n.*\$$/);
    expect(await type('fg\r', 'abc\r', '\x04')).toContain('cba\n\nPress ENTER');
    expect(await type(':sh\r', 'echo $((6*7))\r')).toContain('\n42\n');
    expect(await type('exit\r')).toMatch(/^four five/);
  });
});

describe('files', () => {
  it('does not quit over unsaved changes unless told so', async () => {
    await open(START);
    expect(await type('dd:q\r')).toContain('E37: No write since last change (add ! to override)');
    expect(await type(':q!\r', 'echo $?\r')).toContain('\n0\n');
    expect(await type('vi f\r', 'dd:cq\r', 'echo $?\r')).toContain('\n1\n');
    expect(await file()).toBe(START);
  });

  it.each([
    ['vi -R f', 'dd:wq\r', 'E45'],
    ['vi -M f', 'dd', 'E21'],
    ['vi f', 'dd:wq g\r', 'E13'],
    ['vi f', ':1,2w\r', 'E140'],
    ['vi f', 'x:2wq part\r', 'E37'],
    ['vi f', ':d junk\r', 'E488'],
    ['vi f', ':wq missing/f\r', 'E212'],
    ['vi f g', ':q\r', 'E173'],
    ['vi', ':wq\r', 'E32'],
    ['vi /tmp', '', 'Is a directory'],
    ['vi f', 'dd:!touch f\r\r:w\r', 'changed since reading'],
  ])('refuses in %j %j', async (line, keys, message) => {
    for (const name of ['f', 'g']) await lab.files.write(name, START);
    expect(await type(`${line}\r`, keys)).toContain(message);
    expect([await file('f'), await file('g')]).toEqual([START, START]);
  });

  it.each([
    ['vi -c "2,3w g" -c q f', '', 'four five\nsix\n'],
    ['vi +2 f', ':.w g\r:1w >> g\r', 'four five\none two three\n'],
    ['vi +/six f', ':.w g\r', 'six\n'],
    ['cat f | vim -', ':wq g\r', START],
    ['vim', 'ia\x1b:w g\rAb\x1bZZ', 'ab\n'],
    ['vim f g', 'yy:n\rVpZZ', 'one two three\n'],
  ])('starts as %j', async (line, keys, text) => {
    await lab.files.write('f', START);
    await type(`${line}\r`, keys);
    expect(await file('g')).toBe(text);
  });

  it.each([
    ['xa\r\nb\r\n', '[dos]', 'a\r\nb\r\n'],
    ['xa', '[noeol]', 'a\n'],
    ['x\xfc\n', '[converted]', '\xfc\n'],
    ['\xef\xbb\xbfxa\n', '1L', '\xef\xbb\xbfa\n'],
  ])('keeps the format of %j', async (bytes, tag, saved) => {
    expect(await open(new Uint8Array(Buffer.from(bytes, 'latin1')))).toContain(tag);
    await type('xZZ');
    expect((await lab.run('base64 f')).stdout.trim()).toBe(btoa(saved));
  });

  it('reads ~/.vimrc, and names the lines that it cannot run', async () => {
    const lines = [
      'set spell et ts=2 sw=2 sts=2 ai si nu rnu cuc " exam',
      'syntax on',
      'filetype plugin indent on',
      'autocmd FileType yaml setlocal sw=4',
      'inoremap jk <Esc>',
      'if 0',
      'set list',
      'endif',
    ];
    await lab.files.write('.vimrc', lines.join('\n'));
    expect((await type('vim f.yaml\r')).match(/line \d/g)).toEqual(['line 1', 'line 6']);
    expect(await type('\r', 'ia:\rj', 1_500)).toContain('  1 a:\n2       j\n');
    await type('k: 1jkZZ');
    expect(await file('f.yaml')).toBe('a:\n    jk: 1\n');
  });

  it('needs a terminal', async () => {
    expect(await lab.run('vi f')).toMatchObject({ stdout: '', stderr: 'vi: Output is not to a terminal\n', exitCode: 1 });
  });
});

describe('other places', () => {
  it('is the editor of kubectl edit', async () => {
    await lab.run('kubectl create configmap c --from-literal=a=old');
    await type('kubectl edit configmap c\r', 1_000, '/old\r', 'cwnew\rb: two', ESC, ':r !echo "  c: three"\r', 'ZZ', 1_000);
    expect((await lab.run('kubectl get configmap c -o jsonpath={.data}')).stdout).toBe('{"a":"new","b":"two","c":"three"}');
  });

  it('keeps kubectl edit running when Ctrl+C ends a shell command', async () => {
    await lab.run('kubectl create configmap d --from-literal=a=old');
    await type('kubectl edit configmap d\r', 1_000, ':%s/old/new\r', ':!sleep 99\r', '\x03', '\r', 'ZZ', 1_000);
    expect((await lab.run('kubectl get configmap d -o jsonpath={.data.a}')).stdout).toBe('new');
  });

  it('runs on a node', async () => {
    expect(await type('ssh worker-1\r', 1_000, 'vim /tmp/f\r', ':r !hostname\r', 'ZZ', 'cat /tmp/f\r')).toContain('\nworker-1\n');
  });

  it('runs in a container, where a file may be unwritable', async () => {
    await lab.run(
      `kubectl run b --image=busybox --overrides='{"spec":{"securityContext":{"runAsUser":1000}}}' -- sleep 999 && kubectl wait --for=condition=Ready pod/b`,
    );
    expect(await type('kubectl exec -it b -- vi /etc/passwd\r', 1_000)).toContain('[readonly]');
    expect(await type(':%!hostname\r', ':w!\r')).toContain('Permission denied');
    await type(':wq /tmp/f\r');
    expect((await lab.run('kubectl exec b -- cat /tmp/f')).stdout).toBe('b\n');
  });
});
