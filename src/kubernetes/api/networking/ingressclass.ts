// IngressClass: which controller implements an Ingress (registry/networking/ingressclass).
import { forbiddenField, invalid, isDns1123Label, isDns1123Subdomain, path, required, tooLong, type FieldError } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { validateEnum, validateFormat, validateImmutable } from '../field-rules.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { IngressClass } from '../types.ts';
import { validateResource } from './ingress-resource.ts';

const at = path('spec', 'controller');
const maxControllerBytes = 250;
const pathFormat = /^[A-Za-z0-9/\-._~%!$&'()*+,;=:]+$/;

const markedName = ({ metadata }: IngressClass): string =>
  `${metadata.name}${metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true' ? ' (default)' : ''}`;

function validateController(controller = ''): FieldError[] {
  if (!controller) return [required(at)];
  const errors = controller.length > maxControllerBytes ? [tooLong(at, maxControllerBytes)] : [];
  const [, domain, rest = ''] = /^([^/]+)\/(.+)$/s.exec(controller) ?? [];
  if (!domain) return [...errors, invalid(at, controller, 'must be a domain-prefixed path (such as "acme.io/foo")')];
  errors.push(...validateFormat(at, domain, isDns1123Subdomain));
  if (!pathFormat.test(rest))
    errors.push(invalid(at, rest, `Invalid path (regex used for validation is '${pathFormat.source.slice(1, -1)}')`));
  return errors;
}

function validate({ spec: { controller, parameters } = {} }: IngressClass): FieldError[] {
  const errors = validateController(controller);
  if (!parameters) return errors;
  const field = path('spec', 'parameters');
  const { scope, namespace } = parameters;
  errors.push(...validateResource(parameters, field), ...validateEnum(field.child('scope'), scope, ['Cluster', 'Namespace']));
  const detail = `\`parameters.scope\` is set to '${scope ?? ''}'`;
  if (scope === 'Cluster' && namespace !== undefined) errors.push(forbiddenField(field.child('namespace'), detail));
  if (scope === 'Namespace')
    errors.push(
      ...(namespace === undefined
        ? [required(field.child('namespace'), detail)]
        : validateFormat(field.child('namespace'), namespace, isDns1123Label)),
    );
  return errors;
}

export const ingressClass = defineKind<IngressClass>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'IngressClass',
  plural: 'ingressclasses',
  scope: 'Cluster',
  schema: 'io.k8s.api.networking.v1.IngressClass',
  storageVersionHash: 'l/iqIbDgFyQ=',
  cachedOnDemand: true,
  strategy: {
    tracksGeneration: true,
    validate,
    validateUpdate: (object, old) => [
      ...validateImmutable(at, object.spec?.controller ?? '', old.spec?.controller ?? ''),
      ...validate(object),
    ],
    setDefaults({ spec }) {
      if (spec?.parameters) spec.parameters.scope ??= 'Cluster';
    },
  },
  columns: [
    { ...nameColumn(), until: 'marksDefaultIngressClass' },
    { ...nameColumn(), value: markedName, since: 'marksDefaultIngressClass' },
    textColumn('Controller', 'The controller of this class.', (object) => object.spec?.controller ?? ''),
    textColumn('Parameters', 'Configuration of the controller.', ({ spec }) => {
      const parameters = spec?.parameters;
      if (!parameters) return '<none>';
      return `${parameters.kind}${parameters.apiGroup ? `.${parameters.apiGroup}` : ''}/${parameters.name}`;
    }),
    ageColumn(),
  ],
});
