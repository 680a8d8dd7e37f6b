/** CEL as Kubernetes evaluates it: a table of expressions, and what it says of wrong ones. */
import { describe, expect, it } from 'vitest';
import { CelError, compileCel } from '#apimachinery';
import { createRegexps } from '#stdlib/regexp';

const object = {
  metadata: { name: 'web', labels: { app: 'web', env: 'prod' } },
  spec: {
    replicas: 5,
    ratio: 0.5,
    template: {
      spec: {
        containers: [
          { name: 'a', image: 'reg.io/a:1', resources: { limits: { memory: '512Mi' } } },
          { name: 'b', image: 'b' },
        ],
      },
    },
  },
};
const run = (text: string): unknown =>
  compileCel(text, ['object', 'none'], createRegexps()).evaluate((name) => (name === 'object' ? object : null));

describe('the libraries', () => {
  it.each([
    'sets.contains([1, 2], [2]) && sets.equivalent([1, 1], [1]) && !sets.intersects([1], [2])',
    "!format.dns1123Label().validate('web').hasValue() && format.named('dns1035Label').value().validate('1').hasValue()",
    "'%s has %d'.format(['web', 5]) == 'web has 5'",
    "ip.isCanonical('::1') && !ip.isCanonical('0::1') && ['a'].all(ip, ip.startsWith('a'))",
    "url('https://a/?b=c').getQuery() == {'b': ['c']} && [1, 2].last().value() == 2",
    // kube-apiserver 1.33.4 accepts these as validation rules, and finds them true.
    "url('https://Example.com:443/').getHost() == 'Example.com:443' && url('https://a:443').getPort() == '443'",
    "url('https://[::1]:80/').getHostname() == '::1' && url('HTTP://me@a').getScheme() == 'http'",
    "url('/a b/../ü').getEscapedPath() == '/a%20b/../%C3%BC' && url('https://a').getEscapedPath() == ''",
    "url('/a%2Fb').getEscapedPath() == '/a%2Fb' && url('/a').getHost() == '' && url('/a') == url('/a') && url('/a') != url('/b')",
    "isURL('mailto:a@b') && isURL('/a b') && !isURL('https://a:b:c/') && !isURL('../a') && !isURL('') && !isURL('/%zz')",
    "[timestamp('2026-03-01T23:30:00Z')].all(t, [t.getMonth(), t.getDate(), t.getDayOfMonth(), t.getDayOfYear()] == [2, 1, 0, 59])",
    "[timestamp('2026-03-01T23:30:00Z')].all(t, t.getDayOfWeek() == 0 && t.getDayOfWeek('Europe/Berlin') == 1)",
    "[timestamp('2026-07-01T12:00:00Z')].all(t, t.getHours('Europe/Berlin') == 14 && t.getMinutes('-03:15') == 45)",
    "timestamp('1969-12-31T23:00:00Z').getHours('UTC') == 23 && duration('90m').getMinutes() == 90",
    "'abab'.lastIndexOf('a', 1) == 0 && 'abab'.lastIndexOf('a') == 2",
    "isQuantity('1Gi') && !isQuantity('1GB') && quantity('1Gi').isGreaterThan(quantity('1G'))",
    "quantity('500m').asApproximateFloat() == 0.5 && ip('::').isUnspecified() && !ip('::1').isUnspecified()",
  ])('%s', (text) => expect(run(text)).toBe(true));

  it.each([
    "duration('apple')",
    "timestamp('noon')",
    "quantity('lots')",
    "'a'.getScheme()",
    "timestamp('2026-07-01T12:00:00Z').getHours('Mars')",
  ])('%s fails as an expression', (text) => expect(() => run(text)).toThrow(CelError));
});

describe('an expression', () => {
  it.each([
    ['object.spec.replicas <= 5 && object.metadata.name == "web"', true],
    ['object.spec.replicas / 2', 2],
    ['-7 / 2 + 7 % 4 * 2', 3],
    ['1 + 2 * 3 - (4 - 1)', 4],
    ['object.spec.ratio < 1', true],
    ['1 == 1.0 && 2 > 1.5', true],
    ["'a' + \"b\" + r'\\d' == 'ab\\\\d'", true],
    ['object.spec.template.spec.containers.all(c, c.image.startsWith("reg.io/"))', false],
    ['object.spec.template.spec.containers.exists(c, c.name == "b")', true],
    ['object.spec.template.spec.containers.exists_one(c, has(c.resources))', true],
    ['object.spec.template.spec.containers.map(c, c.name).join("-")', 'a-b'],
    ['object.spec.template.spec.containers.filter(c, has(c.resources)).size()', 1],
    ['object.metadata.labels.exists(k, k == "app") && "env" in object.metadata.labels', true],
    ['object.metadata.labels.all(k, v, v != "")', true],
    ['has(object.metadata.annotations) ? 1 : 2', 2],
    ['object.metadata.?annotations[?"a"].orValue("none")', 'none'],
    ['object.?metadata.labels.app.orValue("")', 'web'],
    ['quantity(object.spec.template.spec.containers[0].resources.limits.memory).isLessThan(quantity("1Gi"))', true],
    ['object.metadata.labels["env"] in ["prod", "test"]', true],
    ['object.metadata.name.matches("^[a-z]+$") && !object.metadata.name.contains("x")', true],
    ['size("häh") == 3 && "a,b,c".split(",").size() == 3', true],
    ['duration("90s") > duration("1m") && timestamp("2026-01-01T00:00:00Z").getFullYear() == 2026', true],
    ['type(1) == int && type(1.0) == double && type({}) == map', true],
    ['object.nope.x == 1 || object.spec.replicas == 5', true],
    ['{"a": 1}.a + [1, 2][1]', 3],
    ['[3, 1, 2].max() + [1, 2].sum()', 6],
  ])('%s', (text, expected) => {
    expect(run(text)).toEqual(expected);
  });

  it.each([
    ['object.spec.nope', 'no such key: nope'],
    ['object.spec.template.spec.containers[2]', 'index out of bounds: 2'],
    ['duration("2s") * duration("1s")', 'no such overload'],
    ['timestamp("2026-01-01T00:00:00Z") % duration("1s")', 'no such overload'],
    ['1 / 0', 'division by zero'],
    ['"a" < 1', 'no such overload'],
    ['object.spec.replicas && true', 'no such overload'],
  ])('%s fails: %s', (text, message) => {
    expect(() => run(text)).toThrow(new CelError(message));
  });

  it.each([
    [
      'object.spec.replicas <=',
      "ERROR: <input>:1:24: Syntax error: mismatched input '<EOF>'\n | object.spec.replicas <=\n | .......................^",
    ],
    ['foo == 1', "ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo == 1\n | ^"],
    ['object.all(c, d)', "undeclared reference to 'd'"],
    ['constructor', "undeclared reference to 'constructor'"],
    ['object.nope()', "undeclared reference to 'nope'"],
  ])('%s does not compile', (text, message) => {
    expect(() => run(text)).toThrow(message);
  });

  it('that would run for ever is ended', () => {
    const list = `[${Array.from({ length: 120 }, () => 1).join()}]`;
    expect(() => run(`${list}.all(a, ${list}.all(b, ${list}.all(c, a == b)))`)).toThrow('actual cost limit exceeded');
  });
});

describe("Kubernetes' additions", () => {
  it.each([
    "isIP('10.0.0.1') && isIP('::1') && !isIP('example.com') && !isIP('010.0.0.1') && !isIP('::ffff:1.2.3.4')",
    "ip('2001:db8::1').family() == 6 && ip('127.0.0.2').isLoopback() && !ip('fe80::1').isGlobalUnicast()",
    "cidr('10.0.0.0/8').containsIP('10.1.2.3') && !cidr('10.0.0.0/8').containsIP(ip('11.0.0.0'))",
    "cidr('10.0.0.0/8').containsCIDR('10.1.0.0/16') && !cidr('10.0.0.0/16').containsCIDR('10.0.0.0/8') && !isCIDR('10.0.0.0/33')",
    "cidr('10.1.2.3/8').masked() == cidr('10.0.0.0/8') && string(cidr('2001:db8:0:0:1::5/64').masked()) == '2001:db8::/64'",
    "has({'namespace': 1}.__namespace__) && {'a-b': 1}.a__dash__b == 1",
  ])('make %s true', (text) => expect(run(text)).toBe(true));
});

describe('CEL', () => {
  it.each([`1${'+1'.repeat(20_000)}`, `${'!'.repeat(20_000)}true`, `self${'.a'.repeat(20_000)}`])('refuses a long chain (%#)', (text) => {
    expect(() => compileCel(text, ['self'], createRegexps())).toThrow('max recursion depth exceeded');
  });

  it.each(['"x"', '[1]'])('stops doubling %s', (start) => {
    const program = compileCel(`[${start}]${'.map(a, a + a)'.repeat(40)}.size() == 1`, [], createRegexps());
    expect(() => program.evaluate(() => undefined)).toThrow('actual cost limit exceeded');
  });
});
