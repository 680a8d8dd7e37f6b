/** What is too large, too deep or too many gets one line of error, and the shell keeps working. */
// @covers src/os/host/machine/exhaustion.ts
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { FILE_SPACE_BYTES } from '#host';
import { createWorkbench } from './workbench.ts';

const NO_SPACE = 'No space left on device (a machine in the lab holds at most 128 MiB of files)';
const EXHAUSTED = 'bash: line 1: memory exhausted';
const repeated = (text: string): string => `$(printf '%20000s' | tr ' ' '${text}')`;

describe('a refusal', () => {
  it.each([
    ['dd if=/dev/zero of=big bs=1M count=1024', `dd: error writing 'big': ${NO_SPACE}`],
    ['dd if=/dev/zero of=big bs=1G count=1', `dd: error writing 'big': ${NO_SPACE}`],
    ['dd if=/dev/null of=big bs=1G seek=9', `dd: error writing 'big': ${NO_SPACE}`],
    ['dd if=/dev/zero of=/dev/null bs=1G', 'dd: memory exhausted by input buffer of size 1073741824 bytes (1 GiB)'],
    ['truncate -s 10G f', `truncate: cannot open 'f' for writing: ${NO_SPACE}`],
    ['head -c 1G /dev/zero > /tmp/f', `head: write error: ${NO_SPACE}`],
    ['x=a; while true; do x=$x$x; done', EXHAUSTED],
    ['x=a; while true; do x+=$x; done', EXHAUSTED],
    ['x=$(yes)', EXHAUSTED],
    ['read x < /dev/zero', EXHAUSTED],
    ['x=$(printf %1000000s); while :; do a[i++]=$x$i; done', EXHAUSTED],
    ['set -- {1..2000}; set -- {1..999000} "$@"', EXHAUSTED],
    ["printf '%999999999s' a", EXHAUSTED],
    ['echo {1..99999999999}', 'bash: line 1: brace expansion: failed to allocate memory for 99999999999 elements'],
    ['echo {1..2000}{1..2000}', 'bash: line 1: brace expansion: failed to allocate memory for 4000000 elements'],
    ['shuf -i 1-1000000000', 'shuf: memory exhausted'],
    ['date -d @99999999999999999', "date: invalid date '@99999999999999999'"],
    ['yes | sort', 'sort: memory exhausted'],
    ['yes | tail -1', 'tail: memory exhausted'],
    ['xargs echo < /dev/zero', 'xargs: memory exhausted'],
    ['yes | jq -s .', 'jq: memory exhausted'],
    [`(echo [; yes 1111111111,) | jq .`, 'jq: memory exhausted'],
    ['od /dev/zero', 'od: memory exhausted'],
    ['awk 1 /dev/zero', 'awk: memory exhausted'],
    [`awk 'BEGIN {x = "a"; while (1) x = x x}'`, 'awk: memory exhausted'],
    [`awk 'BEGIN {x = sprintf("%999999s", ""); while (1) a[i++] = x}'`, 'awk: memory exhausted'],
    [`awk 'BEGIN {$999999999 = 1}'`, 'awk: memory exhausted'],
    [`awk 'function f() {f()} BEGIN {f()}'`, 'awk: program limit exceeded: function call nesting size=20000'],
    [`echo a | sed ':a;H;G;ba'`, 'sed: memory exhausted'],
    [`jq -n '"x" * 1e10'`, 'jq: error (at <unknown>): Repeat string result too long'],
    [`jq -n '.[999999999] = 1'`, 'jq: error (at <unknown>): Array index too large'],
    [`jq -n 'reduce range(99) as $i ("x"; . + .)'`, 'jq: memory exhausted'],
    [`jq -n 'reduce range(99) as $i ([1]; . + .)'`, 'jq: memory exhausted'],
    [`jq -n 'reduce range(99) as $i (1; [., .])'`, 'jq: memory exhausted'],
    [`jq -n 'reduce range(20000) as $i (1; [.])'`, 'jq: error (at <unknown>): Exceeds depth limit for printing'],
    [`jq -n '[repeat(1)]'`, 'jq: error (at <unknown>): stopped after 100000 levels of recursion'],
    [`jq -n 'def f: 1 + f; f'`, 'jq: stack overflow: the input is nested too deeply or is too long'],
    [`echo "${repeated('[')}${repeated(']')}" | jq .`, 'jq: parse error: Exceeds depth limit for parsing at line 1, column 401'],
    ['f() { f; }; f', 'environment: line 1: f: maximum function nesting level exceeded (512)'],
    ["x='eval $x'; eval $x", 'bash: line 1: eval: maximum eval nesting level exceeded (512)'],
    ["echo '. ./s' > s; . ./s", './s: line 1: .: maximum source nesting level exceeded (512)'],
    ["echo 'bash s' > s; bash s", 's: line 1: fork: retry: Resource temporarily unavailable'],
    ['while true; do sleep 1000 & done', 'bash: line 1: fork: retry: Resource temporarily unavailable'],
  ])('of %s is one line', async (line, message) => {
    const { stdout, stderr, code } = await (await createWorkbench()).alone(line);
    expect({ stdout, stderr }).toEqual({ stdout: '', stderr: `${message}\n` });
    expect(code).not.toBe(0);
  });

  it('ends arithmetic whose variables double the work at each level', async () => {
    const { stderr } = await (await createWorkbench()).alone('for i in {1..25}; do eval "v$i=v$((i+1))+v$((i+1))"; done; echo $((v1))');
    expect(stderr).toContain('expression recursion level exceeded');
  });

  it('stops a small file from unpacking to more than the disk holds', async () => {
    const bench = await createWorkbench();
    bench.machine.files.write('/tmp/z.gz', gzipSync(new Uint8Array(129 * 1024 ** 2), { level: 1 }));
    expect((await bench.alone('gunzip /tmp/z.gz')).stderr).toBe('gunzip: memory exhausted\n');
  });

  it('leaves the session usable', async () => {
    const bench = await createWorkbench();
    expect((await bench.run('x=a; while true; do x=$x$x; done')).code).toBe(2);
    expect((await bench.run('while true; do sleep 1000 & done')).code).toBe(254);
    expect(await bench.run('kill $(jobs -p); wait; echo ok')).toMatchObject({ stdout: 'ok\n', code: 0 });
    expect(bench.machine.counts().processes).toBe(1);
  });
});

describe('within the limits', () => {
  it.each([
    ['echo {1..200000} | wc -w', '200000\n'],
    ["timeout 0.1 bash -c 'x=$(cat /dev/zero)'; echo $?", '124\n'],
    ['yes | timeout 0.1 xargs echo > /dev/null; echo $?', '124\n'],
    ['echo a | xargs -P -1 echo 2>&1 | sed 1!d', 'xargs: value -1 for -P option should be >= 0\n'],
    ['timeout 1 watch -n 0 true > /dev/null; echo $?', '124\n'],
    ['cd /tmp; mkdir d; touch d/a d/b d/c; timeout 1.5 find d -type f -exec sleep 1 \\; -delete; ls d | wc -l', '2\n'],
    ['shuf -i 1-1000000000 -n 3 | sort -u | wc -l', '3\n'],
    ['shuf -i 1-5 | sort | xargs; shuf -r -e a | head -n 2', '1 2 3 4 5\na\na\n'],
    ['cd /tmp; seq 3 > f; shuf -o f f; sort f', '1\n2\n3\n'],
    ["printf 'b c\\0a\\0' | shuf -z | sort -z | xargs -0 printf '<%s>'", '<a><b c>'],
    ['cd /tmp; seq 9000 > a; tac a > b; diff a b | grep -c "^[<>]"', '18000\n'],
    ['a=({1..200000}); a+=(x); printf "%s\\n" "${a[@]}" | wc -l', '200001\n'],
    ['a[999999999999]=1; echo ${#a[@]}', '1\n'],
    ["printf '%.200f' 1 | wc -c", '202\n'],
    ["jq -n '0 | until(. >= 20000; . + 1)'", '20000\n'],
    [`echo '1 "a\\"]"[2]{"b":[]}null' | jq -c .`, '1\n"a\\"]"\n[2]\n{"b":[]}\nnull\n'],
    ['while :; do :; done & sleep 0.1; kill %1; echo ok', 'ok\n'],
  ])('%s works', async (line, stdout) => {
    expect(await (await createWorkbench()).alone(line)).toEqual({ stdout, stderr: '', code: 0 });
  });
});

describe('a disk that is almost full', () => {
  const AVAILABLE = "df -k /tmp | tail -1 | awk '{print $2, $4}'";
  const nearlyFull = async (line: string): ReturnType<Awaited<ReturnType<typeof createWorkbench>>['alone']> =>
    (await createWorkbench()).alone(`cd /tmp; truncate -s 131000K big; ${line}`);

  it.each([
    ['yes > f', `yes: write error: ${NO_SPACE}`],
    ['seq 1e9 > f', `seq: write error: ${NO_SPACE}`],
    ['cat /dev/zero > f', `cat: write error: ${NO_SPACE}`],
    ['yes | dd of=f', `dd: error writing 'f': ${NO_SPACE}`],
    ['cp big f', `cp: cannot create regular file 'f': ${NO_SPACE}`],
    ['while printf %999s >> f; do :; done', `bash: line 1: printf: write error: ${NO_SPACE}`],
    ['while mkdir d$((i++)); do :; done 2>&1 | sed s/[0-9][0-9]*/N/ >&2', `mkdir: cannot create directory 'dN': ${NO_SPACE}`],
  ])('refuses %s', async (line, message) => {
    expect((await nearlyFull(line)).stderr).toBe(`${message}\n`);
  });

  it('has as much room as df says, and all of it again once the files are removed', async () => {
    const { stdout, stderr } = await nearlyFull(
      `${AVAILABLE}; truncate -s 53K a; truncate -s 10K b; mv a c; ${AVAILABLE}; rm big c; ${AVAILABLE}`,
    );
    expect(stdout).toBe('131072 56\n131072 2\n131072 131056\n');
    expect(stderr).toBe(`truncate: cannot open 'b' for writing: ${NO_SPACE}\n`);
  });
});

describe('a fork bomb', () => {
  it('of functions dies out', async () => {
    const bench = await createWorkbench();
    const { stdout, stderr } = await bench.alone(':(){ :|:& };:; sleep 2; echo alive | cat');
    expect(stdout).toBe('alive\n');
    expect(new Set(stderr.trim().split('\n'))).toEqual(new Set(['environment: line 1: fork: retry: Resource temporarily unavailable']));
  });

  it('of scripts lets time pass, and ends with its process group', async () => {
    const bench = await createWorkbench();
    expect((await bench.alone("echo './s | ./s & wait' > s; chmod +x s; timeout 0.2 ./s; echo $?; sleep 1")).stdout).toBe('124\n');
    expect(bench.machine.counts().processes).toBe(1);
  });
});

it('a prompt on a full disk still runs the line that frees it', async () => {
  const bench = await createWorkbench();
  bench.machine.files.write('/tmp/big', new Uint8Array(FILE_SPACE_BYTES));
  expect((await bench.alone("printf 'rm /tmp/big\\rexit\\r' | bash -i")).code).toBe(0);
  expect(bench.machine.files.stat('/tmp/big')).toBeUndefined();
});
