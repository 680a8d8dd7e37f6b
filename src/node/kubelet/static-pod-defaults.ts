/** The defaults need the API's whole schema, so a kubelet loads them only when it has a manifest. */
export { applyPodDefaults } from '#api';
