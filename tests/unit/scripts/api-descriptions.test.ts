/** Tests the field descriptions that the build collects from a package and from our own file. */
import { expect, test } from 'vitest';
import { collectDescriptions } from '../../../scripts/api-descriptions.mjs';
import { licencesOf } from '../../../scripts/licences.mjs';
import { readText } from '../../gates/source.ts';

const read = (name: string): unknown => JSON.parse(readText(`src/kubernetes/api/schema/${name}.json`));
const descriptions = collectDescriptions();

test('every type and field has a description, except where Kubernetes has none', () => {
  const { schemas } = read('facts') as { schemas: Record<string, { f?: object }> };
  const incomplete = Object.entries(schemas).filter(([name, { f = {} }]) =>
    ['', ...Object.keys(f)].some((field) => !descriptions[name]?.[field]),
  );
  expect(incomplete.map(([name]) => name).sort()).toEqual([
    'apiextensions.v1.ExternalDocumentation',
    'apiextensions.v1.JSONSchemaProps',
    'apis.meta.v1.WatchEvent',
    'certificates.v1.CertificateSigningRequest',
    'certificates.v1.CertificateSigningRequestList',
    'networking.v1.IngressRule',
    'version.Info',
  ]);
});

test('each of our own texts is for a field that exists and that the package lacks', () => {
  expect(descriptions).toMatchObject(read('own-descriptions') as object);
});

test('the licenses name the packages that the texts come from', () => {
  expect(licencesOf([])).toMatch(/^## @kubernetes-models\/apimachinery .*^## kubernetes-models /ms);
});
