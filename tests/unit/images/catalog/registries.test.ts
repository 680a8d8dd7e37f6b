// @covers src/images/stand-in/known-software.ts
import { describe, expect, it } from 'vitest';
import { createCatalog, genericImages, imageFactsOf, standInImage } from '#images';
import { environmentOf, manifestDigest } from '../../../../src/node/containerd/oci/image.ts';

describe('the registries', () => {
  const catalog = createCatalog(genericImages, { fallback: standInImage });
  const crypto = { sha256: (text: string) => new TextEncoder().encode(text.padEnd(32)).subarray(0, 32) } as never;

  it('stand in for software the lab has no program for, and say so', () => {
    for (const reference of [
      'mysql:8.4',
      'postgres',
      'python:3.12-slim',
      'fluentd:v1.16',
      'kodekloud/ecommerce',
      'bitnami/kafka',
      'quay.io/team/app:v1',
      'ghcr.io/a/b',
    ])
      expect(catalog.resolve(reference, crypto).image.annotations, reference).toEqual({
        'tabernetes.dev/simulated': 'true',
        ...(imageFactsOf(reference) ? { 'tabernetes.dev/checked': 'true' } : {}),
      });
    for (const reference of ['nginx', 'redis:7', 'ghcr.io/tabernetes/guestbook:1.0'])
      expect(catalog.resolve(reference, crypto).image.annotations, reference).toBeUndefined();
  });

  it.each([
    [
      'ngnix',
      'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
    ],
    ['nginx:9.99', 'docker.io/library/nginx:9.99: not found'],
    ['quay.io/team/app:nosuchtag', 'quay.io/team/app:nosuchtag: not found'],
    ['registry.k8s.io/nope:1', 'registry.k8s.io/nope:1: not found'],
    ['registry.example.com/team/app:1', 'lookup registry.example.com: no such host'],
  ])('have no %s', (reference, text) => {
    expect(() => catalog.resolve(reference, crypto)).toThrow(text);
  });
});

const catalog = createCatalog(genericImages, { fallback: standInImage });
const crypto = {
  sha256: (text: string) =>
    Uint8Array.from({ length: 32 }, (_, at) => [...text].reduce((sum, char) => (sum * 31 + char.charCodeAt(0) + at) % 251, 7)),
} as never;
const versionOf = (reference: string): string => catalog.resolve(reference, crypto).release.version;

describe('the registries', () => {
  it.each([
    ['nginx:1.19.8', '1.19.8'],
    ['nginx:1.19.9', '1.19.9'],
    ['redis:7-alpine', '7.4.7-alpine'],
    ['ubuntu:jammy', '22.04'],
    ['python:3.9-slim-buster', '3.9.25-slim'],
    ['node:lts-alpine', '24.12.0-alpine'],
    ['mysql:5.7', '5.7.44'],
    ['busybox:1.38.0', '1.38.0'],
    ['nginx:1.30', '1.30.0'],
    ['nginx:1.28.3-alpine3.24', '1.28.3-alpine'],
    ['ubuntu:26.04', '26.04'],
    ['debian:14', '14.0'],
    ['redis:9', '9.0.0'],
    ['postgres:19.2', '19.2'],
    ['node:26-slim', '26.0.0-slim'],
    ['python:3.16-slim-forky', '3.16.0-slim'],
    ['traefik:v2.10', '2.10.0'],
    ['k8s.gcr.io/pause', '3.10.2'],
    ['public.ecr.aws/docker/library/busybox:1.31.0', '1.31.0'],
    ['k8s.gcr.io/e2e-test-images/agnhost:2.33', '2.33'],
    ['registry.k8s.io/e2e-test-images/httpd:2.4.38-4', '2.4.38-4'],
    ['registry.k8s.io/e2e-test-images/busybox:1.36.1-1', '1.36.1-1'],
    ['us-docker.pkg.dev/google-samples/containers/gke/hello-app:1.0', '1.0'],
  ])('have %s', (reference, version) => {
    expect(versionOf(reference)).toBe(version);
  });

  it.each([
    'weaveworksdemos/front-end:0.3.12',
    'someteam/their-app:blue',
    'bitnami/nginx',
    'sonatype/nexus',
    'gitlab/gitlab-ee',
    '123456789012.dkr.ecr.eu-central-1.amazonaws.com/shop/cart:7f3a',
    'shop.azurecr.io/cart:v1',
    'registry.k8s.io/ingress-nginx/controller:v1.12.1@sha256:d2fbc4ec70d8aa2050dd91a91506e998765e86c96f32cffb56c503c9c34eed5b',
  ])('stand in for %s', (reference) => {
    expect(catalog.resolve(reference, crypto).image.annotations).toEqual({
      'tabernetes.dev/simulated': 'true',
      ...(imageFactsOf(reference) ? { 'tabernetes.dev/checked': 'true' } : {}),
    });
  });

  it('have what well-known demos and tutorials ask for', () => {
    const references = `gcr.io/google-samples/microservices-demo/adservice:v0.2.0 busybox:latest@sha256:${'a'.repeat(64)} mongo:3.4 rabbitmq:3
      openzipkin/zipkin postgres:9.4 kodekloud/examplevotingapp_vote:v1 robotshop/rs-web:2.1.0 rabbitmq:3.7-management-alpine redis:4.0.6
      redis:6.2-alpine redis:7.0.7 wordpress:4.8-apache mysql:5.6 gcr.io/google-samples/xtrabackup:1.0 gcr.io/google_samples/gb-redisslave:v3
      registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10 registry.k8s.io/guestbook:v3 registry.k8s.io/redis-slave:v2 registry.k8s.io/nginx-slim:0.21
      registry.k8s.io/nginx-slim:0.24 registry.k8s.io/redis@sha256:cb111d1bd870a6a471385a4a69ad17469d326e9dd91e0e455350cacf36e1b3ee
      registry.k8s.io/e2e-test-images/agnhost:2.39 registry.k8s.io/echoserver:1.4 gcr.io/google-samples/node-hello:1.0 kicbase/echo-server:1.0
      gcr.io/google-samples/hello-go-gke:1.0 hashicorp/http-echo:1.0 cr.l5d.io/linkerd/proxy:stable-2.14.10 bitnamilegacy/postgresql:16
      cr.fluentbit.io/fluent/fluent-bit:3.1 zookeeper:3.9-jre-17 registry.k8s.io/fluentd-gcp:1.30 curlimages/curl:8.16.0`;
    for (const reference of references.split(/\s+/)) expect.soft(() => versionOf(reference), reference).not.toThrow();
  });

  const denied = 'pull access denied, repository does not exist or may require authorization';
  it.each([
    ['nginx:1.999', 'docker.io/library/nginx:1.999: not found'],
    ['nginx:1.161', 'docker.io/library/nginx:1.161: not found'],
    ...'nginx:1.91 nginx:2 nginx:1.14.3 nginx:1.28.99 nginx:1.030 nginx:1.30.0.1 busybox:latset python:4 ubuntu:26.05 postgres:99 centos:9'
      .split(' ')
      .map((reference) => [reference, `${reference}: not found`]),
    ['busybx', denied],
    ...['bitnami/ngnix', 'bitnamii/redis', 'grafana/grafna', 'curlimage/curl', 'hashicorp/http_echo'].map((name) => [name, denied]),
    ['quay.io/prometheus/promethues', 'promethues:latest: not found'],
    ['someteam/nonexistent', denied],
    ['consul', 'docker.io/library/consul:latest: not found'],
    ['registry.k8s.io/e2e-test-images/nosuchthing:1', 'nosuchthing:1: not found'],
    ['k8s.gcr.io/stress:v1', 'k8s.gcr.io/stress:v1: not found'],
    ['elasticsearch', 'docker.io/library/elasticsearch:latest: not found'],
    ['prom/prometheus:2.45.0', 'docker.io/prom/prometheus:2.45.0: not found'],
    ['gcr.io/authenticated-image-pulling/alpine:3.7', denied],
    ['localhost:5000/app', 'dial tcp 127.0.0.1:5000: connect: connection refused'],
    ['invalid.registry.k8s.io/invalid/alpine:3.1', 'lookup invalid.registry.k8s.io: no such host'],
  ])('refuse %s', (reference, text) => {
    expect(() => catalog.resolve(reference, crypto)).toThrow(text);
  });

  it('give what a digest names, and the version to the environment', () => {
    const tagged = catalog.resolve('nginx:1.19.8-alpine', crypto);
    expect(environmentOf(tagged)['NGINX_VERSION']).toBe('1.19.8');
    const digest = manifestDigest(crypto, tagged);
    expect(() => catalog.resolve(`nginx@${digest}`, crypto)).not.toThrow();
    expect(() => catalog.resolve(`nginx@sha256:${'0'.repeat(64)}`, crypto)).toThrow('not found');
  });
});
