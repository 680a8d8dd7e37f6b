/**
 * The formats of names, keys and ports in the Kubernetes API. A format is a list of rules. Checking a text returns the API server's
 * message for each rule that it breaks, so an empty result means that the text is valid.
 */

/** Returns a message if the text breaks the rule. */
type Rule = (text: string) => string | false;

function format(...rules: Rule[]): (text: string) => string[] {
  return (text) => {
    const messages: string[] = [];
    for (const rule of rules) {
      const message = rule(text);
      if (message !== false) messages.push(message);
    }
    return messages;
  };
}

const mustMatch =
  (pattern: RegExp, message: string): Rule =>
  (text) =>
    !pattern.test(text) && message;
const mustNotMatch =
  (pattern: RegExp, message: string): Rule =>
  (text) =>
    pattern.test(text) && message;
const atMost =
  (length: number): Rule =>
  (text) =>
    text.length > length && `must be no more than ${length} characters`;
const whole = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`);

/**
 * Builds a rule that the whole text must match `pattern`. Its message is `explanation` followed by the pattern. The explanations below have
 * two spaces before each "or", as the real API server's do.
 */
const regexRule = (pattern: string, explanation: string, quoted = pattern): Rule =>
  mustMatch(whole(pattern), `${explanation}, regex used for validation is '${quoted}')`);

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const DOMAIN = `${LABEL}(\\.${LABEL})*`;
const WORD = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';

const LOWER_CASE = 'must consist of lower case alphanumeric characters';
const ANY_CASE = "consist of alphanumeric characters, '-', '_' or '.'";
const BOTH_ENDS = 'and must start and end with an alphanumeric character';

const notEmpty = mustNotMatch(/^$/, 'must be non-empty');
const namePartRule = regexRule(WORD, `must ${ANY_CASE}, ${BOTH_ENDS} (e.g. 'MyName',  or 'my.name',  or '123-abc'`);

export const isDns1123Label = format(
  atMost(63),
  mustNotMatch(whole(`${LABEL}(\\.${LABEL})+`), 'must not contain dots'),
  // Match DOMAIN instead of LABEL, so that a name with dots gets only the more specific message above.
  regexRule(DOMAIN, `a lowercase RFC 1123 label ${LOWER_CASE} or '-', ${BOTH_ENDS} (e.g. 'my-name',  or '123-abc'`, LABEL),
);

export const isDns1123Subdomain = format(
  atMost(253),
  regexRule(DOMAIN, `a lowercase RFC 1123 subdomain ${LOWER_CASE}, '-' or '.', ${BOTH_ENDS} (e.g. 'example.com'`),
);

export const isDns1035Label = format(
  atMost(63),
  regexRule(
    '[a-z]([-a-z0-9]*[a-z0-9])?',
    `a DNS-1035 label ${LOWER_CASE} or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123'`,
  ),
);

export const isWildcardDns1123Subdomain = format(
  atMost(253),
  regexRule(
    `\\*\\.${DOMAIN}`,
    `a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which ${LOWER_CASE}, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com'`,
  ),
);

export const isValidLabelValue = format(
  atMost(63),
  regexRule(
    `(${WORD})?`,
    `a valid label must be an empty string or ${ANY_CASE}, ${BOTH_ENDS} (e.g. 'MyValue',  or 'my_value',  or '12345'`,
  ),
);

export const isRelaxedEnvVarName = format(
  notEmpty,
  mustNotMatch(/[^ -~]|=/, "a valid environment variable name must consist only of printable ASCII characters other than '='"),
);

/** Checks a key in a ConfigMap or a Secret. */
export const isConfigMapKey = format(
  atMost(253),
  regexRule('[-._a-zA-Z0-9]+', `a valid config key must ${ANY_CASE} (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name'`),
  (text) => /^\.\.?$/.test(text) && `must not be '${text}'`,
  mustNotMatch(/^\.\../s, "must not start with '..'"),
);

export const isValidPortName = format(
  atMost(15),
  mustMatch(/^[-a-z0-9]+$/, 'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)'),
  mustMatch(/[a-z]/, 'must contain at least one letter (a-z)'),
  mustNotMatch(/--/, 'must not contain consecutive hyphens'),
  mustNotMatch(/^-|-$/, 'must not begin or end with a hyphen'),
);

export const isPathSegmentName = format(
  (text) => /^\.\.?$/.test(text) && `may not be '${text}'`,
  mustNotMatch(/\//, "may not contain '/'"),
  mustNotMatch(/%/, "may not contain '%'"),
);

export const isHttpHeaderName = format(
  regexRule('[-A-Za-z0-9]+', "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name'"),
);

export const isValidPercent = format(
  regexRule('[0-9]+%', "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%'"),
);

const KEY_SYNTAX = /^(?:(?<prefix>[^/]*)\/)?(?<name>[^/]*)$/;
const isNamePart = format(notEmpty, atMost(63), namePartRule);
const KEY_PARTS = Object.entries({
  prefix: (text: string) => (text ? isDns1123Subdomain : format(notEmpty))(text),
  name: isNamePart,
});

/** Checks a key such as `app` or `example.com/tier`, as labels, annotations and resources have. */
export function isQualifiedName(text: string): string[] {
  if (!text.includes('/') && isNamePart(text).length === 0) return [];
  const found = KEY_SYNTAX.exec(text)?.groups;
  if (!found) return [`a qualified name ${namePartRule(text)} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`];
  const messages: string[] = [];
  for (const [part, check] of KEY_PARTS)
    if (found[part] !== undefined) for (const message of check(found[part])) messages.push(`${part} part ${message}`);
  return messages;
}

export const isInRange = (value: number, min: number, max: number): string[] =>
  value >= min && value <= max ? [] : [`must be between ${min} and ${max}, inclusive`];

export const isValidPortNumber = (value: number): string[] => isInRange(value, 1, 65535);

/** Kubernetes counts sizes in UTF-8 bytes. */
export { byteLength as utf8Length } from '#stdlib';
