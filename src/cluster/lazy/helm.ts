/** Lazy code: Helm, which only the workstation has. */
export { helm, labRepositoryPage } from '#helm';
