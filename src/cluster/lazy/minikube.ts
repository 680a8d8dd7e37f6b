/** Lazy code: the workstation loads minikube when it's first typed. */
export { minikubeWith } from '#minikube';
