/**
 * The API's pod defaults, in a file of their own. They need the whole API schema, so a kubelet only loads them once it has a static pod
 * manifest.
 */
export { applyPodDefaults } from '#api';
