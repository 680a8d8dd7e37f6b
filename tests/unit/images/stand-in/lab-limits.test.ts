// @covers src/images/catalog/entries
// @covers src/images/facts
import { describe, expect, it } from 'vitest';
import { labLimitOf } from '../../../../src/images/stand-in/lab-limits.ts';

const causeOf = (image: string, text: string, serviceAccountName = 'default') =>
  labLimitOf(
    { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec: { serviceAccountName, containers: [{ name: 'c', image }] } },
    'c',
    text,
  );

describe('the limits of the lab', () => {
  it.each([
    ['alpine', 'WARNING: the lab has no Internet: its mirror has only packages of programs the lab knows.', /no internet access/],
    ['busybox', "** server can't find google.com: NXDOMAIN", /no internet access/],
    [
      'registry.corp.com/a',
      'failed to do request: Head "https://…": dial tcp: lookup registry.corp.com: no such host',
      /no internet access/,
    ],
    ['busybox:1.36', 'sh: unzip: not found', /real image has the command "unzip"/],
    ['ubuntu', 'exec: "/usr/bin/perl": stat /usr/bin/perl: no such file or directory', /real image has the command "perl"/],
    ['mysql', 'ERROR 1064 (42000): SIMULATED: the lab does not know "join".\n', /reported: ERROR 1064/],
    ['calico/node', 'hostPath type check failed: /sys/fs/bpf is not a directory', /they lack \/sys\/fs\/bpf\./],
  ])('explain a failure of %s: %s', (image, text, cause) => {
    expect(causeOf(image, text)).toMatch(cause);
  });

  it.each([
    ['busybox', 'sh: slep: not found'],
    ['nginx:alpine', 'sh: perl: not found'],
    ['busybox', 'Welcome to the lab\n'],
    ['busybox', "** server can't find web.default.svc.cluster.local: NXDOMAIN"],
    ['registry.example.com/a', 'failed to do request: Head "https://…": dial tcp: lookup registry.example.com: no such host'],
    ['nginx', '[warn] the lab ignores the "gzip" directive\n[emerg] unknown directive "lisen"'],
    ['mysql', 'SIMULATED: the lab has no program for the image mysql. A small MySQL stands in for it.\n[ERROR] no password'],
    ['nginx', 'hostPath type check failed: /devel/site is not a directory'],
    ['acme/web', 'secret "db" not found'],
  ])("don't excuse a real failure of %s: %s", (image, text) => {
    expect(causeOf(image, text)).toBeUndefined();
  });

  it("suspect a missing Secret only of a publisher's image with its own ServiceAccount", () => {
    expect(causeOf('quay.io/metallb/speaker', 'secret "memberlist" not found', 'speaker')).toContain('creates the Secret "memberlist"');
    expect(causeOf('docker.io/library/nginx', 'secret "db" not found', 'web')).toBeUndefined();
  });
});
