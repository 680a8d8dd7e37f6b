// APIService: registers the server for an API group and version (kube-aggregator registry/apiservice).
import {
  invalid,
  isDns1035Label,
  isDns1123Subdomain,
  isPathSegmentName,
  isValidPortNumber,
  path,
  required,
  type FieldError,
} from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { APIService } from '../types.ts';

function validate(object: APIService): FieldError[] {
  const {
    group = '',
    version = '',
    groupPriorityMinimum = 0,
    versionPriority = 0,
    service,
    caBundle,
    insecureSkipTLSVerify,
  } = object.spec ?? {};
  const wanted = `${version}.${group}`;
  const errors: FieldError[] = [];
  for (const field of ['generateName', 'name'] as const) {
    const name = object.metadata[field];
    if (name && name !== wanted)
      errors.push(invalid(path('metadata', field), name, `must be \`spec.version+"."+spec.group\`: ${JSON.stringify(wanted)}`));
  }
  if (!group && version !== 'v1')
    errors.push(required(path('spec', 'group'), 'only v1 may have an empty group and it better be legacy kube'));
  if (group) errors.push(...isDns1123Subdomain(group).map((message) => invalid(path('spec', 'group'), group, message)));
  errors.push(...isDns1035Label(version).map((message) => invalid(path('spec', 'version'), version, message)));
  if (groupPriorityMinimum <= 0 || groupPriorityMinimum > 20_000)
    errors.push(invalid(path('spec', 'groupPriorityMinimum'), groupPriorityMinimum, 'must be positive and less than 20000'));
  if (versionPriority <= 0 || versionPriority > 1_000)
    errors.push(invalid(path('spec', 'versionPriority'), versionPriority, 'must be positive and less than 1000'));
  const [bundle, insecure] = [path('spec', 'caBundle'), path('spec', 'insecureSkipTLSVerify')];
  if (!service) {
    if (caBundle)
      errors.push(
        invalid(bundle, `${Math.floor((caBundle.replace(/=+$/, '').length * 3) / 4)} bytes`, 'local APIServices may not have a caBundle'),
      );
    if (insecureSkipTLSVerify) errors.push(invalid(insecure, true, 'local APIServices may not have insecureSkipTLSVerify'));
    return errors;
  }
  for (const field of ['namespace', 'name'] as const) if (!service[field]) errors.push(required(path('spec', 'service', field)));
  for (const message of isValidPortNumber(service.port ?? 0))
    errors.push(invalid(path('spec', 'service', 'port'), service.port, `port is not valid: ${message}`));
  if (insecureSkipTLSVerify && caBundle) errors.push(invalid(insecure, true, 'may not be true if caBundle is present'));
  return errors;
}

export const apiService = defineKind<APIService>({
  group: 'apiregistration.k8s.io',
  version: 'v1',
  kind: 'APIService',
  plural: 'apiservices',
  categories: ['api-extensions'],
  scope: 'Cluster',
  schema: 'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService',
  storagePrefix: '/registry/apiregistration.k8s.io/apiservices',
  storageVersionHash: 'InPBPD7+PqM=',
  cachedOnDemand: true,
  subresources: [statusSubresource<APIService>('APIService')],
  strategy: {
    setDefaults({ spec }) {
      if (spec?.service) spec.service.port ??= 443;
    },
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    validateName: isPathSegmentName,
    validate,
    validateUpdate: validate,
  },
  columns: [
    nameColumn(),
    textColumn('Service', 'The Service that serves the API, or Local.', ({ spec }) =>
      spec?.service ? `${spec.service.namespace ?? ''}/${spec.service.name ?? ''}` : 'Local',
    ),
    textColumn('Available', 'Whether the API is available.', ({ status }) => {
      const condition = status?.conditions?.find(({ type }) => type === 'Available');
      if (!condition) return 'Unknown';
      return condition.status === 'True' ? 'True' : `${condition.status} (${condition.reason ?? ''})`;
    }),
    ageColumn(),
  ],
});
