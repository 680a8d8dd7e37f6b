/** What the comparison of builtins with the real shells can't check. */
import { describe, expect, it, vi } from 'vitest';
import { createShellSession } from '#shell';
import { allBuiltins } from '../../../../../src/os/shell/builtins/index.ts';
import { messageFor } from '../../../../../src/os/shell/dialect.ts';
import { copyShellState } from '../../../../../src/os/shell/saved-state.ts';
import { builtins } from '../../../../real/shell/builtins.ts';
import { generateCases } from '../../../../real/shell/case.ts';
import { createWorkbench } from '../workbench.ts';

describe('builtins', () => {
  it('accept no option that the comparison leaves out', () => {
    const texts = new Set(generateCases(builtins, 'options', 20_000).flatMap(({ line }) => line.split(/[;\n]/)));
    const commands = [...texts].filter((text) => / [-+]/.test(text)).map((text) => text.split(' '));
    const unused = [...allBuiltins().values()].flatMap(({ name, letters = '' }) => {
      if (!letters) return [];
      const words = new Set(commands.filter((command) => command.includes(name)).flat());
      return (messageFor(letters, 'bash').match(/\w/g) ?? [])
        .filter((letter) => !words.has(`-${letter}`) && !(name === 'set' && words.has(`+${letter}`)))
        .map((letter) => `${name} -${letter}`);
    });
    expect(unused).toEqual([]);
  });

  it('accept no option that they leave undeclared', async () => {
    const bench = await createWorkbench();
    // To these, a word such as `-x` is an operand.
    const withoutOptions = /^(:|true|false|test|let|break|continue)$/;
    const undeclared: string[] = [];
    for (const { name, letters = '' } of allBuiltins().values()) {
      if (withoutOptions.test(name)) continue;
      const others = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'].filter(
        (letter) => !messageFor(letters, 'bash').includes(letter),
      );
      const probe = `case $(${name} -$o 2>&1) in *-$o* | *bash:*) ;; *) echo "${name} -$o";; esac`;
      undeclared.push((await bench.run(`f() { for o in ${others.join(' ')}; do ${probe}; done; }; f`)).stdout);
    }
    expect(undeclared.join('')).toBe('');
  });

  it.each([
    ['dash', 'for i in 1 2; do echo a | { read -t 5 v; echo $v; }; done', 'a\na\n'],
    ['dash', 'echo a | { read; echo $REPLY; }', 'a\n'],
    ['dash', 'trap "echo a" SIGTERM; kill $$; sleep 1', 'a\n'],
    ['dash', 'trap "echo a" ERR; false', 'a\n'],
    ['dash', 'sleep 1 & kill -SIGTERM $! && echo a', 'a\n'],
    ['dash', "printf %s $'a\\tb'", 'a\tb'],
    ['dash', "printf '\\x41'", 'A'],
    ['dash', 'type -t cd', 'builtin\n'],
    ['dash', 'set -o errtrace; echo a', 'a\n'],
    ['dash', "echo 'echo $1' >f; . ./f a", 'a\n'],
    ['dash', 'f() { return -1; }; f; echo $?', '255\n'],
    ['busybox', 'printf -v v a; echo $v', 'a\n'],
    ['busybox', 'f() { local -r v=a; echo $v; }; f', 'a\n'],
    ['busybox', 'v=ab; echo ${v/#a/b}', 'bb\n'],
    ['busybox', '[ -v HOME ] && echo a', 'a\n'],
    ['bash', 'printf "--- %s" a', '--- a'],
  ] as const)('of %s lack what `%s` needs', async (shell, line, stdout) => {
    const bench = await createWorkbench();
    expect((await bench.alone(line, shell)).stdout).not.toBe(stdout);
  });

  it("accept both bash's and ash's forms in a stand-in image, without a warning", async () => {
    const bench = await createWorkbench();
    const session = createShellSession(bench.process, { programs: bench.session.programs, dialect: 'dash' });
    session.state.isLenient = true;
    await bench.drive(session.run("{ trap : SIGTERM; read -t 1; printf '--%s' $'\\t'; } >out 2>&1"));
    expect((await bench.run('cat out')).stdout).toBe('--\t');
  });

  it('report a failed download, and try again', async () => {
    const bench = await createWorkbench();
    const load = vi.fn(bench.process.load).mockRejectedValueOnce(new Error('offline')) as typeof bench.process.load;
    const session = createShellSession({ ...bench.process, load }, { programs: bench.session.programs });
    expect(await bench.drive(session.run('umask 2>out'))).toBe(126);
    await bench.drive(session.run('umask >>out'));
    expect((await bench.run('cat out')).stdout).toMatch(/Input\/output error .*offline.*\n0022\n$/);
  });

  it.each(['set -o posix', 'set -k', 'shopt -s cdspell', 'shopt -u extglob', 'ulimit -n 100', 'complete -d x'])(
    'warn that %s has no effect',
    async (line) => {
      const bench = await createWorkbench();
      expect(await bench.run(line)).toMatchObject({ code: 0, stderr: expect.stringContaining('has no effect in this lab') });
    },
  );

  it('refuse an option that only the real builtin has', async () => {
    const bench = await createWorkbench();
    expect(await bench.run('enable -n cd')).toMatchObject({ code: 2, stderr: 'bash: enable: -n: not supported in this lab\n' });
  });

  it('leave a late line to the next read after a timeout', async () => {
    const bench = await createWorkbench();
    const { stdout } = await bench.run('{ sleep 2; echo late; } | { read -t 0; echo $?; read -t 1 v; echo $?; read v; echo $v; }');
    expect(stdout).toBe('1\n142\nlate\n');
  });

  it('keep their settings in a saved shell', async () => {
    const bench = await createWorkbench();
    const first = createShellSession(bench.process, { programs: bench.session.programs });
    await bench.drive(first.run('umask 77; set +B; declare -n r=v; v=1; f() { echo f; }; export -f f; getopts ab o -ab'));
    await bench.drive(copyShellState(first, bench.session));
    expect((await bench.run('umask; getopts ab o -ab; echo {x,y} $r $o; bash -c f')).stdout).toBe('0077\n{x,y} 1 b\nf\n');
  });
});
