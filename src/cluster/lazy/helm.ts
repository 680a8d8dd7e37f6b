/** Lazy code: Helm. */
export { helm, labRepositoryPage } from '#helm';
