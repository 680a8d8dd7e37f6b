/** The table of facts about well-known images, and how a name finds its row. */
import { describe, expect, it } from 'vitest';
import { IMAGE_FACTS, imageFactsOf } from '../../../../src/images/facts/index.ts';

describe('the table of image facts', () => {
  it('has at least 60 images, each of which can start and says where its facts come from', () => {
    expect(Object.keys(IMAGE_FACTS).length).toBeGreaterThanOrEqual(60);
    for (const [name, { source, entrypoint = [], cmd = [] }] of Object.entries(IMAGE_FACTS)) {
      expect(source, name).toMatch(/^(unconfirmed|[\w-]+\/[\w-]+)$/);
      expect([...entrypoint, ...cmd], name).not.toEqual([]);
    }
  });

  it.each([
    ['nginx', [80]],
    ['mirror.gcr.io/library/tomcat:10', [8080]],
    ['wordpress:6-fpm', [9000]],
    ['php:8.3-apache', [80]],
    ['ghcr.io/stefanprodan/podinfo:6.7.1', [9898]],
    ['quay.io/prometheus/alertmanager:v0.28.0', [9093, 9094]],
    ['docker.elastic.co/kibana/kibana:8.15.5', [5601]],
    ['us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5', [80]],
    ['istio/examples-bookinfo-reviews-v3:1.20.2', [9080]],
  ])('finds the ports of %s', (image, ports) => {
    expect(imageFactsOf(image)?.ports).toEqual(ports);
  });

  it('has no row for an unknown or invalid name', () => {
    expect(['acme/nginx', 'NGINX!', '', 'constructor'].map(imageFactsOf)).toEqual([undefined, undefined, undefined, undefined]);
  });
});
