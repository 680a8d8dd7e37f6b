import { expect, it } from 'vitest';
import { addonManifests } from '#addons';
import { readYamlDocuments } from '#stdlib/yaml';
import { ingressNginxManifest } from '../../../../../src/tools/kubectl/documentation/ingress-nginx.ts';

const TRAITS = /is-default-class|without-class|NodePort|DaemonSet|Recreate|publish-service|controller:v[\d.]+/g;

it.each([
  ['cloud', 'controller-v1.12.1', 'Recreate controller:v1.12.1 publish-service'],
  ['cloud', 'controller-v0.44.0', 'Recreate controller:v1.0.0 without-class publish-service'],
  ['baremetal', 'main', 'NodePort Recreate controller:v1.13.0'],
  ['exoscale', 'main', 'DaemonSet controller:v1.13.0 publish-service'],
  ['kind', 'main', 'Recreate controller:v1.13.0 without-class publish-service'],
])('derives the manifest for %s at %s', (provider, ref, traits) => {
  const url = new URL(`https://raw.githubusercontent.com/kubernetes/ingress-nginx/${ref}/deploy/static/provider/${provider}/deploy.yaml`);
  const objects = [...readYamlDocuments(ingressNginxManifest(addonManifests['ingress']!, url))];
  expect(JSON.stringify(objects).match(TRAITS)?.join(' ')).toBe(traits);
});
