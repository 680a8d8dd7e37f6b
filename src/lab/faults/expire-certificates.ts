/**
 * Expires the cluster's certificates. In a kubeadm cluster that hasn't been upgraded for a year, the control plane's expire, while the
 * kubelets have renewed their own. Theirs expire too if the cluster was switched off for months.
 */
import type { Fault, FaultAction, FaultContext } from './fault.ts';

const areExpired = ({ faults }: FaultContext): boolean => faults.some(({ kind }) => kind === 'certificates');

const renew: FaultAction = {
  name: 'renew-certificates',
  isPossible: areExpired,
  act: (lab) => lab.machines.renewCertificates(),
};

export const expireControlPlaneCertificates: Fault = {
  name: 'expire-control-plane-certificates',
  of: 'cluster',
  isDestructive: true,
  isPossible: (context) => !areExpired(context),
  act: (lab) => lab.machines.expireCertificates({ kubelets: false }),
  remedy: renew,
};

export const expireCertificates: Fault = {
  name: 'expire-certificates',
  of: 'cluster',
  isDestructive: true,
  isPossible: (context) => !areExpired(context),
  act: (lab) => lab.machines.expireCertificates(),
  remedy: renew,
};
