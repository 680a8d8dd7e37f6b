/** DenyServiceExternalIPs: rejects new external IPs on Services. Existing ones can stay. */
import type { Service } from '#api';
import { targetsResource, refuse, type AdmissionPlugin } from './plugin.ts';

export const denyServiceExternalIps: AdmissionPlugin = {
  name: 'DenyServiceExternalIPs',
  isOnByDefault: false,
  async validate(attributes) {
    if (attributes.operation === 'DELETE' || !targetsResource(attributes, '', 'services')) return;
    const [now, before] = [attributes.object, attributes.old].map((each) => (each as Service | undefined)?.spec?.externalIPs ?? []);
    if (now!.some((ip) => !before!.includes(ip))) throw refuse(attributes, 'Use of external IPs is denied by admission control');
  },
};
