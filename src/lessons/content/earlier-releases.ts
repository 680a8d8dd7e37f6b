/** Text replacements for lessons that mention version numbers, for use when a stored attempt still runs an earlier Kubernetes release. */
type Replacements = Readonly<Record<string, string>>;

const REPLACEMENTS: Readonly<Partial<Record<string, Replacements>>> = {
  'upgrade-a-cluster on 1.33': { "kubernetesVersion: '1.35'": "kubernetesVersion: '1.33'", '1.36.3': '1.33.14' },
};

/** Returns a lesson's text replacements for a Kubernetes release, or undefined if it needs none. */
export const replacementsFor = (id: string, release = ''): Replacements | undefined => REPLACEMENTS[`${id} on ${release}`];

export const textForRelease = (text: string, id: string, release: string | undefined): string =>
  Object.entries(replacementsFor(id, release) ?? {}).reduce((result, [from, to]) => result.replaceAll(from, to), text);
