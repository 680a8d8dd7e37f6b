/**
 * Recognizes the names and tags that exercises use for images that shouldn't exist, because the lab has no list of third-party images to
 * check against. It matches whole words, so `wrongimage` is such a name, and `cache-invalidator` isn't.
 */

/** Matches a negation and its separator, so that `does-not-exist` and `no-such-tag` can be read as `does-notexist` and `nosuch-tag`. */
const NEGATION = /(?<![a-z])(no|non|not|doesnot|doesnt|dont)[-_.](?=exist|such|found)/g;
/** No ordinary word contains these, so they count anywhere, as in `thisimagedoesnotexist`. */
const UNMISTAKABLE = /(non|not|doesnt|dont)exist|nosuch/;
/** What people join to a word such as `wrong` without a separator. */
const JOINED =
  '(a|an|my|the|this|is|image|img|tag|name|version|repo|repository|registry|user|app|web|container|test|latest|nginx|busybox|redis)';
const MARKED_WORD = new RegExp(`^(v?\\d+)?${JOINED}{0,3}(invalid|wrong|bogus|typo|notfound)${JOINED}{0,3}(v?\\d+)?$`);
const REAL_PRODUCTS: readonly string[] = ['typo3'];
/** Matches a name such as `app999`. An owner's name doesn't count, because many end in a number. */
const NAME_WITH_NINES = /(^|\/)[a-z]*-?9{3,}$/;
/** Matches the version at the start of a tag, as in `v1.2.3-alpine`. */
const VERSION = /^v?(\d+(?:\.\d+){0,2})(?:-[a-z]+)?$/;

function hasMarkedWord(text: string): boolean {
  const words = text
    .toLowerCase()
    .replace(NEGATION, '$1')
    .split(/[^a-z\d]+/);
  return words.filter((word) => !REAL_PRODUCTS.includes(word)).some((word) => UNMISTAKABLE.test(word) || MARKED_WORD.test(word));
}

/** Whether a repository is named like `acme/wrongimage` or `acme/does-not-exist`. */
export const isNonexistentName = (repository: string): boolean => hasMarkedWord(repository) || NAME_WITH_NINES.test(repository);

/** Whether a tag is like `no-such-tag`, or a version such as `9999` or `v1.999`. Nines in a hash or in `build-999` don't count. */
export function isNonexistentTag(tag: string): boolean {
  const numbers = VERSION.exec(tag)?.[1]?.split('.') ?? [];
  return hasMarkedWord(tag) || numbers.some((number) => /^9{3,}$/.test(number));
}
