/** These tests type into the lab's terminal and read the rendered screen. `tests/simulation/os/shell/terminal/real-bash.test.ts` has what bash itself can confirm. */
// @covers src/cluster/shells/helm-tools.ts
// @covers src/cluster/shells/installed-kubectl.ts
// @covers src/os/host/terminal/pseudo-terminal.ts
// @covers src/os/shell/job-control.ts
// @covers src/tools/kubectl/commands/attach.ts
// @covers src/tools/workstation/terminals.ts
import type { Lab } from '#lab';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { startShellLab } from '../../../../real/bash.ts';
import { openTypist, type Typist } from '../../../../terminal/typist.ts';

const PROMPT = 'student@workstation:~$';
let lab: Lab;
let typist: Typist;
const type: Typist['type'] = (...steps) => typist.type(...steps);

beforeAll(async () => {
  lab = await startShellLab();
  await lab.run(
    'kubectl run box --image=busybox -- sleep 1d; kubectl run cache --image=redis; kubectl wait --for=condition=Ready pod --all',
  );
});
afterAll(() => lab.close());
beforeEach(async () => void (typist = await openTypist(lab, (ms) => lab.time.step(ms), { columns: 80, rows: 24 })));
afterEach(() => typist.close());

describe('a command with a remote terminal', () => {
  it.each([
    'kubectl exec -it box --',
    'kubectl run once -it --image=busybox --restart=Never --',
    'kubectl debug -it box --image=busybox --profile=general --',
    'ssh -t worker-1',
    "ssh -t worker-1 crictl exec -it '$(crictl ps -q --name box)'",
  ])('prints straight lines and stops at Ctrl+C: %s', async (command) => {
    expect(await type(`${command} ping 127.0.0.1\r`, 8_000)).toMatch(/^64 bytes .*\n64 bytes /m);
    expect(await type('\x03', 3_000, 'echo back\r')).toMatch(/^\^C\n--- 127.0.0.1 ping statistics[^]*\nback\n/m);
  });

  it("stops a loop in a container's first process", async () => {
    await type("kubectl run load -it --rm --image=busybox --restart=Never -- sh -c 'while true; do echo beat; sleep 1; done'\r", 5_000);
    expect((await lab.run('kubectl logs load')).stdout).toMatch(/^beat\nbeat\n/);
    expect(await type('\x03', 5_000)).toContain('pod "load" deleted');
  });

  it('attaches to a shell twice', async () => {
    await lab.run('kubectl run kept -it --attach=false --image=busybox; kubectl wait --for=condition=Ready pod/kept');
    await type('timeout 2 kubectl attach -it kept\r', 500, 'a=first\r', 2_000);
    expect(await type('kubectl attach -it kept\r', 500, 'echo $a; stty size\r')).toContain('\nfirst\n24 80\n/ #');
    expect(await type('exit 3\r', 1_000, 'echo $?\r')).toMatch(/Session ended[^]*\n0\n/);
  });

  it('knows the window size at once, and ignores Ctrl+Z without a shell', async () => {
    expect(await type({ columns: 70, rows: 21 }, 'kubectl exec -it box -- stty size\r', 500)).toContain('\n21 70\n');
    expect(await type('kubectl exec -it box -- cat\r', 500, '\x1a', 'a\r', '\x04', 500)).toContain(`^Za\na\n${PROMPT}`);
  });

  it.each([
    ['kubectl exec -it box -- sh', 'kubectl exec box -- ps'],
    ['ssh worker-1', 'ssh worker-1 ps aux'],
  ])('ends when the terminal closes: %s', async (login, list) => {
    await type(`${login}\r`, 500, 'sleep 4321\r');
    expect((await lab.run(list)).stdout).toContain('sleep 4321');
    typist.close();
    await lab.time.step(1_000);
    expect((await lab.run(list)).stdout).not.toContain('sleep 4321');
  });

  it('gets none if the input is a pipe', async () => {
    expect(await type('echo tty | kubectl exec -it box -- sh\r', 500)).toMatch(/Unable to use a TTY.*\nnot a tty\n/);
    expect(await type('echo hostname | ssh worker-1\r', 500)).toContain('stdin is not a terminal.\nworker-1\n');
  });

  it("edits and recalls a database client's lines", async () => {
    await type('kubectl exec -it cache -- redis-cli\r', 500, 'ncr n\x01i\r', '\x1b[A\r', '\x03', 500);
    expect(typist.screen.text).toContain(`(integer) 2\n127.0.0.1:6379> ^C\n${PROMPT}`);
  });
});

describe('keys that come early', () => {
  it.each([
    ['cat\ronx\x7fe\r\x04echo two\r', /\none\none\n.*echo two\ntwo\n/],
    ['read -sp "Password: " p\rsecret\recho ${#p}\r', /Password: student.*\n6\n/],
    ['sleep 99\r\x03echo $?\r', /\^C\n.*\n130\n/],
    ['nano early\rtext\x13\x18cat early\r', /\ntext\n/],
    ['ssh worker-1 sleep 0.2\recho next\r', /\nnext\n/],
    ['ssh worker-1 wc -l\ra\rb\r\x04', /\n2\n/],
    ['ssh worker-1\rhostname\r', /\nworker-1\n/],
  ])('reach their program: %j', async (keys, shown) => expect(await type(keys, 1_000)).toMatch(shown));

  it("aren't taken by a killed reader or a background job", async () => {
    await type('cat\r', '\x1a', 'bg\r', 'timeout 0.1 cat; sleep 1\r', 300, 'jobs\r', 1_000);
    expect(typist.screen.text).toMatch(/\$ jobs\n\[1\]\+ {2}Stopped +cat\n/);
  });
});

describe('a program that changes the mode', () => {
  it.each(['etcdctl --user root get a', 'openssl passwd -1', 'helm repo add a https://a.invalid --username a'])(
    "doesn't echo a password: %s",
    async (line) => {
      expect(await type(`${line}\r`, 500, 'secret')).toMatch(/\nPassword:$/);
      expect(await type('\x03', 'cat\r', 'seen')).toMatch(/\nseen$/);
    },
  );

  it('leaves a usable terminal when it is killed', async () => {
    expect(await type('timeout -s KILL 1 nano a\r', 1_500, 'cat\r', 'a\r')).toMatch(/nano a\n[^]*cat\na\na$/);
  });

  it('waits in the background for fg', async () => {
    expect(await type('nano a &\r', 'jobs\r')).toMatch(/Stopped +nano a/);
    expect(await type('fg\r')).toContain('Write Out');
  });

  it('reads the keyboard beside a pipe', async () => {
    expect(await type('echo a b | xargs -pn1 echo\r', 'n\r', 'y\r')).toContain('echo a?...n\necho b?...y\nb\n');
    expect(await type('top\r', 'q', 'echo back\r')).toContain('\nback\n');
  });
});

describe('signals at a prompt', () => {
  it('reports a killed command, and takes the terminal back from a killed shell', async () => {
    expect(await type('ssh worker-1\r', 500, "kill $$; sh -c 'kill $$; sleep 1'\r")).toMatch(/\nTerminated\nroot@worker-1/);
    expect(await type('bash; read a; echo "<$a>"\r', 'kill -9 $$\r', 'x\r')).toContain('Killed\nx\n<x>\n');
  });

  it('runs a trap for Ctrl+C', async () => {
    expect(await type('trap "echo got" INT\r', 'abc', '\x03', 'echo $?\r')).toMatch(/abc\^C\ngot\n.*\n130\n/);
  });

  it('lets a script under sudo clean up', async () => {
    expect(await type(`sudo bash -c 'trap "sleep 0.1; echo clean" EXIT; sleep 9'\r`, '\x03', 300)).toContain('^Cclean\n');
  });

  it('interrupts a slow completion, and otherwise keeps the keys', async () => {
    expect(await type('f() { sleep 2; COMPREPLY=(one); }; complete -F f echo\r', 'echo \t', 'two\r', 2_500)).toContain('\none two\n');
    expect(await type('echo o\t', '\x03', 'echo back\r')).toMatch(/echo o\^C\n.*\nback\n/);
  });
});

it('passes a long paste to a program without delay', async () => {
  expect(await type('wc -l\r', 'line\r'.repeat(3_000), '\x04')).toContain('\n3000\n');
});

it('sends the password that curl has asked for', async () => {
  await type('curl -ksvo /dev/null -u me https://control-plane:6443/livez 2>&1 | grep Basic\r', 'secret\r', 500);
  expect(typist.screen.text).toContain(`Enter host password for user 'me':\n> Authorization: Basic ${btoa('me:secret')}\n`);
});

it("pages a remote terminal's output, and forces a terminal with ssh -tt", async () => {
  expect(await type('kubectl exec -it box -- seq 50 | less\r', 500, ' ')).toMatch(/^24\n25\n/);
  expect(await type('q', 'echo | ssh -tt worker-1 tty\r', 500)).toContain('\n/dev/pts/0\n');
});

it("follows watch's and less's options", async () => {
  expect(await type('watch -d "echo >>n; wc -l n"\r', 2_200)).toMatch(/^Every 2.0s: echo >>n; wc -l n +workstation: .*\n\n2 n$/);
  expect([0, 2].map((column) => typist.screen.xterm.buffer.active.getLine(2)!.getCell(column)!.isBgDefault())).toEqual([false, true]);
  expect(await type('\x1a')).toMatch(/Stopped +watch/);
  expect(await type('fg\r', '\x03', 'watch -ex ls "a b"; echo $?\r')).toMatch(/'a b'[^]*press a key to exit$/);
  expect(await type('x')).toContain('\n8\n');
  expect(await type('seq 30 | less -EX\r', 300, ' ')).toContain(`29\n30\n${PROMPT}`);
});

describe('the line editor', () => {
  it('edits a wrapped line after a prompt in the middle of a row', async () => {
    const words = 'word '.repeat(9);
    await type('clear; printf %040d 1\r', `${words}end`, '\x01', 'echo ');
    expect(typist.screen.cursor).toEqual({ row: 0, column: 68 });
    await type({ columns: 70, rows: 24 }, '\x05', '\x17');
    expect(typist.screen.buffer).toBe(`${'1'.padStart(40, '0')}${PROMPT} echo ${words.trim()}`);
  });

  it('scrolls within a command that is taller than the screen', async () => {
    await typist.paste(`c -l <<END\n${'line\n'.repeat(40)}END`);
    await type('\x01', 'w');
    expect(typist.screen.rows[typist.screen.cursor.row]).toBe(`${PROMPT} wc -l <<END`);
    expect(await type('\r')).toContain('line\nEND\n40\n');
  });

  it('treats an emoji and a letter with its accent as one character each', async () => {
    expect(await type('echo a😀e\u0301b', '\x02\x02\x02', '-', '\x06\x06\x7f')).toBe(`${PROMPT} echo a-😀b`);
    expect(typist.screen.cursor.column).toBe(PROMPT.length + 10);
  });

  it.each([
    ['kubectl -n kube-s', 'ystem'],
    ['kubectl --namespace=kube-s', 'ystem'],
    ['k -n kube-system get deploy cor', 'edns'],
    ['kubectl -o wide get po cac', 'he'],
    ['kubectl get -o wide po -A --show-la', 'bels'],
    ['kubectl rollout -n kube-system sta', 'tus'],
    ['kubectl exec -it bo', 'x'],
    ['sudo watch -n 1 kubectl get po cac', 'he'],
    ['kubectl apply --filename=.ku', 'be/'],
    ['kubectl get po >.ku', 'be/'],
    ['helm -n kube-s', 'ystem'],
    ['helm list --namespace=kube-s', 'ystem'],
  ])('completes %s', async (typed, added) => expect(await type(`${typed}\t`, 500)).toBe(`${PROMPT} ${typed}${added}`));

  it('completes kubectl on a node', async () => {
    expect(await type('ssh control-plane\r', 500, 'kubectl -n kube-s\t', 500)).toMatch(/# kubectl -n kube-system$/);
  });
});

it('runs an interactive shell over a pipe', async () => {
  const { stdout } = await lab.run('bash -i', { stdin: "ssh worker-1 'cat <<END\nsum=$((2+3))\nEND'\necho $((6*7))\n" });
  expect(stdout).toMatch(/sum=5\r\n[^]*42\r\n/);
});
