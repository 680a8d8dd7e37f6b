/** certificatesigningrequest-signing-controller: issues certificates for approved client and kubelet CSRs, signed by the cluster's CA. */
import type { CertificateSigningRequest } from '#api';
import { formatTime, isConflict, isNotFound } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import { decodeBase64Text, encodeBase64, errorMessage } from '#stdlib';
import { isToBeSigned, planCertificate } from './certificatesigningrequest-signing/plan.ts';
import type { ManagerContext, ManagerController } from './manager/settings.ts';

/** Returns the CSR's new status, with either a certificate or a Failed condition. */
function signed({ crypto, files, settings, clock }: ManagerContext, csr: CertificateSigningRequest): CertificateSigningRequest['status'] {
  const fail = (message: string): CertificateSigningRequest['status'] => {
    const now = formatTime(clock.wallMs());
    const condition = {
      type: 'Failed',
      status: 'True',
      reason: 'SignerValidationFailure',
      message,
      lastUpdateTime: now,
      lastTransitionTime: now,
    };
    return { ...csr.status, conditions: [...(csr.status?.conditions ?? []), condition] };
  };
  const [authority] = crypto.certificatesFromPem(files.readText(settings.clusterSigningCertFile));
  if (!authority) throw new Error(`${settings.clusterSigningCertFile} holds no certificate`);
  const key = crypto.keyFromPem(files.readText(settings.clusterSigningKeyFile));
  let request: ReturnType<typeof crypto.certificateRequestFromPem>;
  try {
    request = crypto.certificateRequestFromPem(decodeBase64Text(csr.spec.request));
  } catch (error) {
    return fail(`unable to parse csr "${csr.metadata.name}": ${errorMessage(error)}`);
  }
  const plan = planCertificate(csr, request, clock.wallMs(), authority.notAfterMs, settings.clusterSigningDurationMs);
  if ('problem' in plan) return fail(plan.problem);
  const certificate = crypto.issueCertificate(plan, request.publicKey, key, authority);
  return { ...csr.status, certificate: encodeBase64(crypto.certificatesToPem([certificate])) };
}

export const certificateSigning: ManagerController = defineController({
  name: 'certificatesigningrequest-signing-controller',
  account: 'certificate-controller',
  workers: 5,
  build(context) {
    const { client, informers, settings } = context;
    const requests = informers.informer(resources.certificatesigningrequests);
    const canSign = settings.clusterSigningCertFile !== '' && settings.clusterSigningKeyFile !== '';
    return {
      watches: [watchObjects(requests, (csr) => (canSign && isToBeSigned(csr) ? [csr.metadata.name] : []))],
      async reconcile(name) {
        const csr = requests.lister.get(name);
        if (!csr || !isToBeSigned(csr)) return undefined;
        try {
          await client.updateStatus(resources.certificatesigningrequests, { ...csr, status: signed(context, csr) });
        } catch (error) {
          if (isNotFound(error)) return undefined;
          if (isConflict(error)) return { requeueAfterMs: 20 };
          throw error;
        }
        return undefined;
      },
    };
  },
});
