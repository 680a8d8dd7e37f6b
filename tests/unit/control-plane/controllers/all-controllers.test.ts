/** kubeadm runs each controller under its own service account, so a controller without a bootstrap role gets 403 on every write. */
// @covers src/control-plane/apiserver/bootstrap/controller-roles.ts
import { controllers } from '../../../../src/control-plane/controllers/all-controllers.ts';
import { expect, test } from 'vitest';
import { namespacedBindings, namespacedRoles } from '../../../../src/control-plane/apiserver/bootstrap/component-roles.ts';
import { controllerBindings, controllerRoles } from '../../../../src/control-plane/apiserver/bootstrap/controller-roles.ts';

/** A real cluster has these roles too, but their controllers don't run in the lab's kube-controller-manager. */
const ROLES_WITHOUT_CONTROLLER = [
  'device-taint-eviction-controller',
  'selinux-warning-controller',
  'validatingadmissionpolicy-status-controller',
  'expand-controller',
  'route-controller',
  'service-controller',
  'service-cidrs-controller',
  'legacy-service-account-token-cleaner',
  'kube-apiserver-serving-clustertrustbundle-publisher',
  'podcertificaterequestcleaner',
  'storage-version-migrator-controller',
];

// The empty account stands for kube-controller-manager's own credentials.
const accounts = controllers.map(({ name, account = name }) => account).filter(Boolean);

test('the service account of every controller is bound to a bootstrap role', () => {
  const roles = [...controllerRoles, ...namespacedRoles].filter(({ rules }) => rules?.length).map(({ metadata }) => metadata.name);
  const bound = [...controllerBindings, ...namespacedBindings]
    .filter(({ roleRef }) => roles.includes(roleRef.name))
    .flatMap(({ subjects = [] }) => subjects.filter(({ kind, namespace }) => kind === 'ServiceAccount' && namespace === 'kube-system'))
    .map(({ name }) => name);
  expect(accounts.filter((account) => !bound.includes(account))).toEqual([]);
});

test('every controller role belongs to a controller, or is listed as having none', () => {
  const names = controllerRoles.map(({ metadata }) => metadata.name.replace('system:controller:', ''));
  expect(names.filter((name) => !accounts.includes(name)).toSorted()).toEqual(ROLES_WITHOUT_CONTROLLER.toSorted());
});
