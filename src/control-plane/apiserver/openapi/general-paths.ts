/** OpenAPI for the paths outside any group version: group discovery, /version and OpenID. Each has its own v3 document. */
import type { Kind } from '#api';
import type { Fields } from './schemas.ts';

interface GeneralPath {
  readonly path: string;
  readonly description: string;
  readonly operationId: string;
}

const fixed: readonly GeneralPath[] = [
  {
    path: '.well-known/openid-configuration',
    description: 'Tells OIDC clients who issues ServiceAccount tokens and where the keys are.',
    operationId: 'getServiceAccountIssuerOpenIDConfiguration',
  },
  { path: 'api', description: "Lists the core group's versions.", operationId: 'getCoreAPIVersions' },
  { path: 'apis', description: 'Lists the API groups and their versions.', operationId: 'getAPIVersions' },
  {
    path: 'openid/v1/jwks',
    description: 'Returns the public keys that verify ServiceAccount tokens.',
    operationId: 'getServiceAccountIssuerOpenIDKeyset',
  },
  { path: 'version', description: "Returns the API server's release and build.", operationId: 'getCodeVersion' },
];

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Lists the general paths, relative to /openapi/v3. CRD groups have no entry. */
export function generalPaths(kinds: readonly Kind[]): readonly GeneralPath[] {
  const groups = [...new Set(kinds.filter(({ group, ownSchema }) => group && !ownSchema).map(({ group }) => group))];
  const ofGroups = groups.map((group) => ({
    path: `apis/${group}`,
    description: "Lists this group's versions.",
    operationId: `get${capital(group.split('.')[0] ?? '')}APIGroup`,
  }));
  return [...fixed, ...ofGroups];
}

export function generalPathItem({ path, description, operationId }: GeneralPath, isVersion3: boolean): Record<string, Fields> {
  const responses = {
    '200': {
      description: 'OK',
      ...(isVersion3 ? { content: { 'application/json': { schema: { type: 'string' } } } } : { schema: { type: 'string' } }),
    },
    '401': { description: 'Unauthorized' },
  };
  return { [`/${path}/`]: { get: { description, operationId, responses } } };
}
