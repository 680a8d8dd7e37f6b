/** Lazy code: the workstation loads minikube when it's first typed. */
export { addonManifests } from '#addons';
export { minikubeWith } from '#minikube';
