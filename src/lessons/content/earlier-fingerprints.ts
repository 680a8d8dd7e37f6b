/** The fingerprints of released lessons that have changed since, but whose stored attempts can still be finished. */
export const EARLIER_FINGERPRINTS: Readonly<Partial<Record<string, readonly number[]>>> = {
  'upgrade-a-cluster': [1983492106],
};

/** The Kubernetes version that a released lesson named, if its text still works there. */
export const EARLIER_VERSIONS: Readonly<Partial<Record<string, string>>> = { 'upgrade-a-cluster': '1.33' };
