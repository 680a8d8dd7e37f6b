/** Tells control plane nodes from workers, by the label that kubeadm sets. */
import { CONTROL_PLANE_ROLE } from '#releases';

export const isControlPlaneNode = ({ metadata }: { readonly metadata: { readonly labels?: object | undefined } }): boolean =>
  CONTROL_PLANE_ROLE in (metadata.labels ?? {});
