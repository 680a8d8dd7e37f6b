/** Hard links in archives that GNU tar wrote. */
import { describe, expect, it, test } from 'vitest';
import { createWorkbench } from '../workbench.ts';
import { check } from './check-lines.ts';

it.each([
  ['mkdir d; touch -d 2020-01-01 d/f d; tar cf t d; rm -r d; tar xf t; stat -c %y d d/f | grep -c ^2020', '2\n', 0],
  ['mkdir d; touch -d 2020-01-01 d/f d; tar cf t d; rm -r d; tar xmf t; stat -c %y d d/f | grep -c ^2020', '0\n', 1],
])("`%s` gives GNU's result", async (line, stdout, code) => {
  const bench = await createWorkbench();
  expect(await bench.alone(line)).toMatchObject({ stdout, code });
});

/** d/b links to d/a, d/c to a file with a long name, and d/t to a symbolic link. */
const ARCHIVES = {
  gnu: 'H4sIAAAAAAACA+3Xuw6CMBgF4H/2KfoE9EIvq7u8BEqiRAUDmPj4Nrgog8ShFe35lhJgO5yftuIlhSY8q/W4etPVy5+u/X0phNPEBEVw7YeyY4y6th3evTf3/Ecd6hVBuiq+XUD/xbT/2jhisoownBLvf8Yzvi7aZl/UzfFL+UsrJ/lLKySxAvM/Qv9vUWHippf//Pw3r/3PrZMG+78YTn70YweYrsX+/wWxDfqP/z8Ezn+3vPNf7pR7nP/Cf5DJ97+Pkr/zgX5w/ndKE1N8OF8w/wPnPywxf5Orsf/hP87E8wcAAAAAAACA/3cHNWplwQAoAAA=',
  pax: 'H4sIAAAAAAACA+3YS27CMBAGYK85RU5QxuNnFuy77BUCQQWVlxJX4vhN0wUltKRUtYHm/zZBBMmKzPzjSTl+KvaP86KcV/W4EFFQw2rdXhvdK5FTh8/v30vS1olsLxJ4rUNRNcuLYVKUFWG5nk+ky73NnfH04H3uybPhEefZ7OSu89paLUcC7l8Zq+gvqX/q1r9UTouMUtZ/td2Gc7/ru999uDuxWKKOh13/n/r/9Hb6vyP0f/R/iF//0+hr9Pd/6vZ/Z5rzv0xxOBl4/z/K/30cffvP1h7vv9JWM/I/Bcmc7YqwmJSxdv8bo/Odp7l72nk8OW2Vz9F6/rD+4291f/6b4/rXxNJg/kthtd08o5ww/7X9f3ad8x87Pp3/0P8T9X+brZabF5wBhlr/s+hrXDz/aTLuY/6L/x/E/HfI//pa7/90N/+NRP7fwPu/rxPYNAd2JocE/hf5X0dfoy3xJtB//v6PmbXIeBzWO8x/6fI/3FD+K+Q/8h/i13+IvsYv8p8Ut+f/Oln9DzT/AQAAAAAAAAAAAAAAAAAAAAAAAOD+vAGWNDELAFAAAA==',
};

test.each(Object.entries(ARCHIVES))('hard links in the %s format become copies', async (_format, archive) => {
  const bench = await createWorkbench();
  bench.machine.files.write('/links.tgz', new Uint8Array(Buffer.from(archive, 'base64')));
  expect((await bench.run('tar tvf /links.tgz d/b')).stdout).toMatch(/^hrw.* d\/b link to d\/a\n/);
  const alone = await bench.run('tar xf /links.tgz d/b');
  expect(alone.stderr).toContain("d/b: Cannot hard link to 'd/a'");
  expect(alone.code).toBe(2);
  expect((await bench.run('tar xf /links.tgz && cat d/b d/c && readlink d/t')).stdout).toBe('hi\nlong\n/tmp\n');
  expect((await bench.run('rm -r d; tar xf /links.tgz --strip-components 1 && cat b')).stdout).toBe('hi\n');
});

describe('tar', () => {
  check([
    [
      'takes a tree through a pipe, as kubectl cp does',
      'mkdir -p /tmp/a/b /tmp/to && echo one > /tmp/a/b/f && ln -s f /tmp/a/b/l && tar cf - -C /tmp a | tar -xmf - -C /tmp/to && cat /tmp/to/a/b/f /tmp/to/a/b/l',
      'one\none\n',
    ],
    [
      'says that it takes the leading slash away',
      'mkdir -p /tmp/a && echo x > /tmp/a/f && tar cf /tmp/a.tar /tmp/a/f && tar tf /tmp/a.tar',
      'tmp/a/f\n',
      0,
      "tar: Removing leading `/' from member names\n",
    ],
    [
      'keeps names that are longer than a header holds',
      `n=$(printf 'x%.0s' $(seq 120)) && echo long > /tmp/$n && tar cf - -C /tmp $n | tar tf - | wc -c`,
      '121\n',
    ],
    ['refuses what is no archive', 'echo no | tar xf -', '', 2, 'tar: This does not look like a tar archive\n'],
    [
      'goes on when one of its operands is not there',
      'cd /tmp && echo x > f && tar cf all.tar nope f; echo $?; tar tf all.tar',
      '2\nf\n',
      0,
      'tar: nope: Cannot stat: No such file or directory\ntar: Exiting with failure status due to previous errors\n',
    ],
  ]);
});
