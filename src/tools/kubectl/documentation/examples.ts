/** The YAML of the Kubernetes documentation's example manifests, and of flannel's manifest. This module is loaded on first use. */
import { writeOrderedYaml } from '#stdlib/yaml';
import { readFacts } from './facts.ts';
import facts from './facts.txt?raw';
import flannel from './flannel.yaml?raw';
import { buildObjects } from './objects.ts';

/** Returns the manifest for a path such as `pods/simple-pod.yaml`, or undefined if the lab doesn't have it. */
export function exampleManifest(path: string): string | undefined {
  if (path === 'kube-flannel.yml') return flannel;
  const rows = readFacts(facts).get(path);
  if (!rows) return undefined;
  return buildObjects(rows).map(writeOrderedYaml).join('---\n');
}
