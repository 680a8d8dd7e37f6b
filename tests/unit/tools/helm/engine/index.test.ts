/** Helm's template engine. template-cases.json holds what Helm 4.2 rendered for each template in the chart of template-chart.ts. */
// @covers src/stdlib/template/format.ts
// @covers src/tools/helm/version.ts
import { describe, expect, it } from 'vitest';
import { errorMessage } from '#stdlib';
import type { Values } from '../../../../../src/tools/helm/chart/chart.ts';
import { bcrypt } from '../../../../../src/tools/helm/engine/functions/bcrypt.ts';
import { NOW_MS, renderText, testProcess } from '../template-chart.ts';
import cases from '../template-cases.json';

describe('a template', () => {
  it.each(cases as [string, string, string?][])('renders as in Helm: %s', async (template, ...expected) => {
    const outcome = await renderText(template).then(
      (text) => [text.trimEnd()],
      (error: unknown) => ['', errorMessage(error)],
    );
    expect(outcome).toEqual(expected);
  });

  it('changes only a copy of the values', async () => {
    const values = { map: { a: 1 } };
    expect(await renderText('{{ set .Values.map "a" 2 }}', { values })).toBe('map[a:2]');
    expect(values).toEqual({ map: { a: 1 } });
  });

  it('refuses a missing key in strict mode', async () => {
    await expect(renderText('{{ .Values.missing }}', { isStrict: true })).rejects.toThrow('map has no entry for key "missing"');
  });

  it('only logs a missing required value while it is linted', async () => {
    const stderr: string[] = [];
    expect(await renderText('a{{ required "name it" "" }}{{ fail "no" }}b', { isLint: true, process: testProcess(stderr) })).toBe('ab');
    expect(stderr.join('')).toBe('level=WARN msg="missing required values" message="name it"\nlevel=INFO msg="funcMap fail" message=no\n');
  });

  it.each([
    ['{{ dateInZone "15" now "Europe/Berlin" }}', 'no time zone database'],
    ['{{ genPrivateKey "ed25519" }}', "can't generate ed25519 keys"],
  ])('says what the lab lacks for %s', async (template, message) => {
    await expect(renderText(template)).rejects.toThrow(message);
  });
});

describe('a runaway template', () => {
  it.each([
    ['{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}', /^.{0,200}nested reference name: a: unable to execute template$/],
    ['{{ $t := "{{ tpl .t . }}" }}{{ tpl $t (dict "t" $t) }}', /^.{0,200}nested reference name: gotpl/],
    ['{{ until 1000000000 }}', 'limit of 1000000 items'],
    ['{{ seq 1000000000 }}', 'limit of 1000000 items'],
    ['{{ randAlpha 1000000000 }}', 'limit of 1000000 items'],
    ['{{ $l := list 1 }}{{ range 99 }}{{ $l = concat $l $l }}{{ end }}', 'limit of 1000000 items'],
    ['{{ repeat 1000000000 "a" }}', 'limit of 16777216 characters'],
    ['{{ repeat 9999 "\\n" | indent 999999 }}', 'limit of 16777216 characters'],
    ['{{ repeat 9999 "a" | replace "a" (repeat 999999 "b") }}', 'limit of 16777216 characters'],
    ['{{ $s := repeat 9999999 "a" }}{{ range 99999 }}{{ $_ := hasPrefix "b" $s }}{{ end }}', 'exceeded maximum number of steps'],
    ['{{ $d := dict }}{{ set $d "d" $d | toYaml }}', 'the value contains itself'],
    ['{{ $d := dict }}{{ set $d "d" $d }}', 'the value contains itself'],
    ['{{ $l := repeat 999999 "a" }}{{ range 99 }}{{ $l = list $l $l }}{{ end }}{{ toYaml $l }}', 'limit of 2000000 items'],
    ['{{ range 999 }}{{ genPrivateKey "ecdsa" }}{{ end }}', 'limit of 100 keys'],
    [`{{ ${'('.repeat(9_999)}1${')'.repeat(9_999)} }}`, 'max expression depth exceeded'],
  ])('ends with an error (%#)', async (template, message) => {
    await expect(renderText(template)).rejects.toThrow(message);
  });
});

describe('lookup', () => {
  const cluster = (objects: Readonly<Record<string, Values>>, asked: string[] = []) => ({
    lookup: (_apiVersion: string, _kind: string, _namespace: string, name: string): Promise<Values> => {
      asked.push(name);
      return name === '' ? Promise.reject(new Error('secrets is forbidden')) : Promise.resolve(objects[name] ?? {});
    },
  });

  it('follows one object to the next, and changes values only once', async () => {
    const template = `{{ $_ := set .Values "number" (add1 .Values.number) }}{{ $a := lookup "v1" "Secret" "n" "a" }}
      {{- $b := lookup "v1" "Secret" "n" (default "" $a.next) }}{{ $b.port }} {{ typeOf $b.port }} {{ .Values.number }}`;
    expect(await renderText(template, cluster({ a: { next: 'b' }, b: { port: 1_000_000 } }))).toBe('1000000 int64 4');
  });

  it('asks once for a random name', async () => {
    const asked: string[] = [];
    const template = '{{ $name := randAlpha 9 }}{{ lookup "v1" "Secret" "n" $name }}{{ (lookup "v1" "Secret" "n" "a").x }} {{ $name }}';
    expect(await renderText(template, cluster({ a: { x: 'found' } }, asked))).toBe(`map[]found ${asked[0]!}`);
    expect(asked).toHaveLength(2);
  });

  it("reports the server's error at its place in the template", async () => {
    await expect(renderText('{{ lookup "v1" "Secret" "n" "" }}', cluster({}))).rejects.toThrow(
      /t\.yaml:1:3.*calling lookup: secrets is forbidden/,
    );
  });
});

describe('secrets', () => {
  it('are different for each call, and come from the process', async () => {
    const template = '{{ randAlphaNum 20 }} {{ randAlphaNum 20 }} {{ uuidv4 }}';
    const text = await renderText(template);
    expect(text).toMatch(/^(\w{20}) (?!\1)\w{20} [\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
    expect(await renderText(template)).toBe(text);
  });

  it('include a certificate that its CA has signed', async () => {
    const template = `{{ $ca := genCAWithKey "ca" 9 (genPrivateKey "ecdsa") }}{{ $ca = buildCustomCert (b64enc $ca.Cert) (b64enc $ca.Key) }}
      {{ $leaf := genSignedCert "web" (list "10.0.0.1") (list "web.default") 2 $ca }}{{ $ca.Cert }}{{ $leaf.Cert }}{{ $leaf.Key }}`;
    const [pem, { crypto }] = [await renderText(template), testProcess()];
    const [ca, leaf] = crypto.certificatesFromPem(pem);
    expect(leaf).toMatchObject({ dnsNames: ['web.default'], ipAddresses: ['10.0.0.1'], isCa: false, notAfterMs: NOW_MS + 2 * 86_400_000 });
    expect([ca!.isCa, crypto.isSignedBy(leaf!, ca!)]).toEqual([true, true]);
    expect(crypto.keyFromPem(pem).publicKey).toEqual(leaf!.publicKey);
  });

  it("include password hashes that match bcrypt's test vector", async () => {
    const salt = Uint8Array.from({ length: 16 }, (_, at) => [0x10, 0x41, 0x04][at % 3]!);
    expect(bcrypt(new TextEncoder().encode('U*U'), salt, 5)).toBe('$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW');
    expect(await renderText('{{ htpasswd "ada" "secret" }}')).toMatch(/^ada:\$2a\$10\$[./\w]{53}$/);
  });
});
