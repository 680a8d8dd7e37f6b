/**
 * Expires the cluster's certificates. In a kubeadm cluster that hasn't been upgraded for a year, the control plane's expire, while the
 * kubelets have renewed their own. Theirs expire too if the cluster was switched off for months.
 */
import type { Fault, FaultAction, FaultContext } from './fault.ts';

const areExpired = ({ faults }: FaultContext): boolean => faults.some(({ kind }) => kind === 'certificates');

const renew: FaultAction = {
  texts: {
    en: { title: 'Renew the certificates', does: 'Renews them on every machine, and restarts the static pods and the kubelets.' },
    de: { title: 'Zertifikate erneuern', does: 'Erneuert sie auf allen Maschinen und startet die statischen Pods und die Kubelets neu.' },
  },
  isPossible: areExpired,
  act: (lab) => lab.machines.renewCertificates(),
};

export const expireControlPlaneCertificates: Fault = {
  name: 'expire-control-plane-certificates',
  of: 'cluster',
  texts: {
    en: {
      title: "Expire the control plane's certificates",
      does: 'The certificates of the control plane and your kubeconfig expire, as after a year without an upgrade. The kubelets have renewed their own. ssh still works, so you can renew the others with kubeadm.',
    },
    de: {
      title: 'Control-Plane-Zertifikate ablaufen lassen',
      does: 'Die Zertifikate der Control Plane und deiner kubeconfig laufen ab, wie nach einem Jahr ohne Upgrade. Die Kubelets haben ihre selbst erneuert. ssh funktioniert weiter, du kannst die übrigen also mit kubeadm erneuern.',
    },
  },
  isDestructive: true,
  isPossible: (context) => !areExpired(context),
  act: (lab) => lab.machines.expireCertificates({ kubelets: false }),
  remedy: renew,
};

export const expireCertificates: Fault = {
  name: 'expire-certificates',
  of: 'cluster',
  texts: {
    en: {
      title: 'Expire the certificates (kubelets too)',
      does: 'The certificates of the control plane, the kubelets and your kubeconfig expire, as in a cluster that was off for months. ssh still works, so you can renew them with kubeadm. Each node also needs a new kubelet.conf.',
    },
    de: {
      title: 'Zertifikate ablaufen lassen (auch Kubelets)',
      does: 'Die Zertifikate der Control Plane, der Kubelets und deiner kubeconfig laufen ab, wie in einem Cluster, der monatelang aus war. ssh funktioniert weiter, du kannst sie also mit kubeadm erneuern. Jeder Node braucht außerdem eine neue kubelet.conf.',
    },
  },
  isDestructive: true,
  isPossible: (context) => !areExpired(context),
  act: (lab) => lab.machines.expireCertificates(),
  // This label serves both faults, because `lab.faults.list()` doesn't tell them apart.
  describe: ({ kind }) => (kind === 'certificates' ? { en: 'certificates expired', de: 'Zertifikate abgelaufen' } : undefined),
  remedy: renew,
};
