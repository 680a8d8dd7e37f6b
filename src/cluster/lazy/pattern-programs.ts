/** Lazy code: the add-ons that import the regular expression engine. They're separate so that the other add-ons load without it. */
export { ingressNginx, prometheus, waitShutdown } from '#addons';
