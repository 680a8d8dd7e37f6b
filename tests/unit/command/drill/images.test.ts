import { expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { mistakenImages } from '../../../../src/command/drill/images.ts';

test('tells mistakes from private images and newer versions', async () => {
  const plausible = [
    'registry.corp.test:5000/shop/web:1.4',
    'localhost:5000/web',
    'myapp:dev',
    'nginx:1.27',
    'ghcr.io/acme/web:2',
    'prom/prometheus:v7.11.3',
    'registry.k8s.io/metrics-server/metrics-server:v0.9.0',
  ];
  const mistaken = ['nginx:no-such-tag', 'nginx:1.999', 'ngnix', 'does-not-exist:1', 'shop/web:${TAG}'];
  expect(await mistakenImages([...plausible, ...mistaken], CURRENT)).toEqual(mistaken);
});

test("doesn't judge a private image's tag, or a hash or date in a public one's", async () => {
  const tags = ['8fb97c653d1e4a999b0c2f7e5a6d3b1c4e8f0a27', 'build-1999', 'sha-4f999ab', '999', '1.0.9999', 'fix-typo'];
  const repositories = [
    'web',
    'acme/web',
    'ghcr.io/acme/web',
    'registry.corp.test/web',
    '999999999999.dkr.ecr.eu-west-1.amazonaws.com/web',
  ];
  const ofPrivate = repositories.flatMap((repository) => tags.map((tag) => `${repository}:${tag}`));
  const ofPublic = ['martinhelmich/typo3:12', 'acme/cache-invalidator', 'ubuntu:jammy-20240111', 'prom/prometheus:v3.1.0-4f999ab'];
  const mistaken = ['nginx:9999', 'nginx:99999999', 'nginx:doesnotexist', 'nginx:latset', 'acme/wrongimage', 'ghcr.io/acme/wrongimage:1.0'];
  expect(await mistakenImages([...ofPrivate, ...ofPublic, ...mistaken], CURRENT)).toEqual(mistaken);
});
