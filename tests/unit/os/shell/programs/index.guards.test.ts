/** Programs that download do only what they were asked to do. Lines that need no server are in `recorded/*-guards.txt`. */
// @covers src/os/shell/bc
import { beforeAll, describe, expect, it } from 'vitest';
import { curlWith, wgetWith } from '#shell';
import { apt } from '../../../../../src/os/shell/programs/system/apt.ts';
import { createWorkbench, type Workbench } from '../workbench.ts';

let bench: Workbench;

beforeAll(async () => {
  const pages = (_process: unknown, url: URL): Promise<string> => Promise.resolve(`${url.pathname}${url.search}\n`);
  bench = await createWorkbench({ curl: curlWith(pages), wget: wgetWith(pages), 'apt-get': apt });
});

describe('programs that write files', () => {
  it.each([
    ['rm -rf /', "it is dangerous to operate recursively on '/'"],
    ['rm -rf "$UNSET"/', "it is dangerous to operate recursively on '/'"],
    ['rm -rf --no-preserve-root=no /', "option '--no-preserve-root' doesn't allow an argument"],
    ['ln -s . here; rm -rf here/', 'Not a directory'],
    ['find ./ -maxdepth 0 -exec \\; -delete', "invalid argument `;' to `-exec'"],
    ['tar cf a ""', 'a member name may not be empty'],
    ['curl -o "" http://site/a', 'curl: (23)'],
    ['curl -O http://site/', 'curl: (23)'],
    ['curl -o a --bogus http://site/x', "unrecognized option '--bogus'"],
    ['wget -nc -O a http://site/x', "File 'a' already there; not retrieving."],
    ['wget -nz -O a http://site/x', "illegal option -- `-nz'"],
    ['wget -q -O "" http://site/x', 'No such file or directory'],
    ['sysctl -w /../../home/student/a=2', 'cannot stat'],
    ['sysctl -w kernel.x=1 bogus', '"bogus" must be of the form name=value'],
    ['chroot "" rm /home/student/a', 'No such file or directory'],
    ['chroot --userspec=5:5 / rm /home/student/a', 'Permission denied'],
    ['vi --bogus a', "unrecognized option '--bogus'"],
    ['vi ""', 'usage: vi FILE'],
  ])('%s is refused', async (line, error) => {
    const { stdout, stderr } = await bench.alone(`echo kept > a; ${line}; test $? != 0 && cat a`);
    expect(stderr).toContain(error);
    expect(stdout).toBe('kept\n');
  });

  it.each([
    ['curl -o a http://site/1 -o b http://site/2 http://site/3; cat a b', '/3\n/1\n/2\n'],
    ['curl -G -d labelSelector=app -d x=1 http://site/pods', '/pods?labelSelector=app&x=1\n'],
    ['wget -q -P d http://site/a; cat d/a', '/a\n'],
    [
      'mkdir -p /proc d/m; touch d/a d/m/b; echo "tmpfs $PWD/d/m tmpfs rw" > /proc/mounts; find d -xdev -type f -delete; find d -type f',
      'd/m/b\n',
    ],
  ])('%s', async (line, stdout) => expect(await bench.alone(line)).toEqual({ stdout, stderr: '', code: 0 }));
});
