import { expect, test } from 'vitest';
import { policyAllows, repositoryOf, sitePathOf } from '../../../../src/ui/model/download-urls.ts';

test.each([
  ['https://raw.githubusercontent.com/Team/Shop/main/a.yaml', 'raw.githubusercontent.com/team/shop'],
  ['https://raw.githubusercontent.com/team/shop/%2e%2e/other/main/a.yaml', 'raw.githubusercontent.com/team/other'],
  ['https://team.github.io/charts/stable/index.yaml', 'team.github.io/charts'],
  ['https://team.github.io/index.yaml', 'team.github.io'],
  ['https://raw.githubusercontent.com/team/shop/..%2Fother/main/a.yaml', undefined],
  ['https://raw.githubusercontent.com/team/a.yaml', undefined],
  ['http://team.github.io/a.yaml', undefined],
  ['https://team.github.io:8443/a.yaml', undefined],
  ['https://me@team.github.io/a.yaml', undefined],
  ['https://team.github.io/a.yaml?token=1', undefined],
  ['https://team.github.io.example.org/a.yaml', undefined],
])('a permission for %s covers %s', (url, repository) => expect(repositoryOf(url)).toBe(repository));

test.each([
  ['https://example.org/my files/a.yaml', 'downloads/example.org/my%20files/a.yaml'],
  ['https://example.org/../../a.yaml', 'downloads/example.org/a.yaml'],
  ['https://example.org/..%2f..%2fa.yaml', undefined],
  ['https://example.org/..;/..;/a.yaml', undefined],
  ['https://../a.yaml', undefined],
  ['https://example.org/folder/', undefined],
])('the site supplies %s at %s', (url, path) => expect(sitePathOf(url)).toBe(path));

test.each([
  ['', true],
  ["frame-ancestors 'none'", true],
  ["default-src 'none'; connect-src https://*.github.io:443", true],
  ['connect-src team.github.io/charts/', true],
  ['default-src https:', true],
  ["default-src 'self'", false],
  ['default-src *; connect-src https://raw.githubusercontent.com', false],
  ["connect-src *, connect-src 'none'", false],
])('the policy "%s" allows a download: %s', (header, isAllowed) =>
  expect(policyAllows(header, 'https://team.github.io/charts/index.yaml', 'lab.example')).toBe(isAllowed),
);
