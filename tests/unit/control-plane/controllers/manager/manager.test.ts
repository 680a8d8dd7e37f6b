import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { controllers } from '../../../../../src/control-plane/controllers/all-controllers.ts';
import { enabledControllers, unknownControllers } from '../../../../../src/control-plane/controllers/manager/manager.ts';

/** What `--controllers` of the real one knows, but for those of clouds. */
const KNOWN = `bootstrap-signer-controller certificatesigningrequest-approving-controller certificatesigningrequest-cleaner-controller
certificatesigningrequest-signing-controller clusterrole-aggregation-controller cronjob-controller daemonset-controller deployment-controller
device-taint-eviction-controller disruption-controller endpoints-controller endpointslice-controller endpointslice-mirroring-controller
ephemeral-volume-controller garbage-collector-controller horizontal-pod-autoscaler-controller job-controller
kube-apiserver-serving-clustertrustbundle-publisher-controller legacy-serviceaccount-token-cleaner-controller namespace-controller
node-ipam-controller node-lifecycle-controller persistentvolume-attach-detach-controller persistentvolume-binder-controller
persistentvolume-expander-controller persistentvolume-protection-controller persistentvolumeclaim-protection-controller
pod-garbage-collector-controller replicaset-controller replicationcontroller-controller resourceclaim-controller resourcequota-controller
root-ca-certificate-publisher-controller selinux-warning-controller service-cidr-controller serviceaccount-controller
serviceaccount-token-controller statefulset-controller storage-version-migrator-controller storageversion-garbage-collector-controller
taint-eviction-controller token-cleaner-controller ttl-after-finished-controller ttl-controller validatingadmissionpolicy-status-controller
volumeattributesclass-protection-controller`.split(/\s+/);

describe('--controllers', () => {
  const names = (words: string[]) => enabledControllers(controllers, words).map(({ name }) => name);
  it('takes all but what is off by default, by old names too, and leaves out what has a minus', () => {
    expect(names(['*'])).not.toContain('token-cleaner-controller');
    expect(names(['*', 'bootstrapsigner', 'tokencleaner'])).toEqual(controllers.map(({ name }) => name));
    expect(names(['*', '-nodelifecycle'])).not.toContain('node-lifecycle-controller');
    expect(names(['job'])).toEqual(['job-controller']);
    expect(names([])).toEqual(names(['*']));
  });

  it('finds the names that select nothing', () => {
    const words = ['*', 'tokencleaner', '-job-controller', '-replicaste', 'selinux-warning-controller'];
    expect(unknownControllers(controllers, words)).toEqual(['-replicaste', 'selinux-warning-controller']);
  });

  it('knows every controller of kube-controller-manager 1.33, or docs/reference/DIFFERENCES.md says why not', () => {
    const own = new Set(controllers.map(({ name }) => name));
    const said = readFileSync('docs/reference/DIFFERENCES.md', 'utf8');
    expect(KNOWN.filter((name) => !own.has(name) && !said.includes(name))).toEqual([]);
    expect(KNOWN.filter((name) => own.has(name) && said.includes(`\`${name}\``))).toEqual([]);
    // What is none of them has another's place in a real cluster.
    expect([...own].filter((name) => !KNOWN.includes(name))).toEqual(['local-path-provisioner']);
  });
});
