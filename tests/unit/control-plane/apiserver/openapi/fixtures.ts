/** OpenAPI documents for a few kinds, which are much faster to build than those of a whole server. */
import { kindOf } from '#api';
import { createCrypto, seededRandom } from '#host';
import { CURRENT, releaseNamed } from '#releases';
import type { ServedKinds } from '../../../../../src/control-plane/apiserver/apiextensions/served-kinds.ts';
import { createOpenApiDocuments } from '../../../../../src/control-plane/apiserver/openapi/documents.ts';
import { createManualClock } from '../lab/manual-clock.ts';

export function smallDocuments() {
  const clock = createManualClock(0);
  const served = { all: [kindOf('v1', 'Secret')!, kindOf('coordination.k8s.io/v1', 'Lease')!] };
  const descriptions = async () => ({ 'core.v1.Secret': { '': 'A Secret.' } });
  const documents = createOpenApiDocuments(
    createCrypto(seededRandom('openapi')),
    clock,
    releaseNamed(CURRENT),
    served as unknown as ServedKinds,
    descriptions,
    0,
  );
  return { clock, served, documents };
}
