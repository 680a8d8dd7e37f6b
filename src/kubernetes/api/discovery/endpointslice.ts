// EndpointSlice: the addresses behind a Service, at most 1000 to a slice (registry/discovery/endpointslice).
import {
  duplicate,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  isQualifiedName,
  isValidLabelValue,
  path,
  required,
  semanticEqual,
  tooMany,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { ipFamilyOf, ipWarnings, isLegacyIp, isRoutableIp, portProtocols, validateDomainName } from '../address-rules.ts';
import { defineKind } from '../define-kind.ts';
import { validateEnum, validateFormat, validateImmutable } from '../field-rules.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Endpoint, EndpointSlice } from '../types.ts';

const maxHints = 8;
const maxEndpoints = 1000;
const maxAddresses = 100;
const maxPorts = 20_000;
const addressTypes = ['FQDN', 'IPv4', 'IPv6'];

function validateAddress(address: string, type: string, at: FieldPath, index: number): FieldError[] {
  if (type === 'FQDN') return validateDomainName(at.index(index), address);
  if (!addressTypes.includes(type)) return [];
  const family = ipFamilyOf(address);
  const errors = validateFormat(at.index(index), address, family ? isRoutableIp : isLegacyIp);
  return family && family !== type ? [invalid(at, address, `must be an ${type} address`), ...errors] : errors;
}

function validateHints(hints: readonly { name: string }[], at: FieldPath, format: (name: string) => string[]): FieldError[] {
  if (hints.length > maxHints) return [tooMany(at, hints.length, maxHints)];
  return hints.flatMap(({ name }, index) => {
    const field = at.index(index).child('name');
    const isRepeated = hints.findIndex((hint) => hint.name === name) < index;
    return [...(isRepeated ? [duplicate(field, name)] : []), ...validateFormat(field, name, format)];
  });
}

function validateEndpoint({ addresses = [], nodeName, hostname, hints }: Endpoint, type: string, at: FieldPath): FieldError[] {
  const field = at.child('addresses');
  return [
    ...(addresses.length ? [] : [required(field, 'must contain at least 1 address')]),
    ...(addresses.length > maxAddresses ? [tooMany(field, addresses.length, maxAddresses)] : []),
    ...addresses.flatMap((address, index) => validateAddress(address, type, field, index)),
    ...validateFormat(at.child('nodeName'), nodeName, isDns1123Subdomain),
    ...validateFormat(at.child('hostname'), hostname, isDns1123Label),
    ...validateHints(hints?.forZones ?? [], at.child('hints', 'forZones'), isValidLabelValue),
    ...validateHints(hints?.forNodes ?? [], at.child('hints', 'forNodes'), isDns1123Subdomain),
  ];
}

function validateSlice(object: EndpointSlice): FieldError[] {
  const { addressType } = object;
  const errors = addressType ? validateEnum(path('addressType'), addressType, addressTypes) : [required(path('addressType'))];
  const endpoints = object.endpoints ?? [];
  if (endpoints.length > maxEndpoints) errors.push(tooMany(path('endpoints'), endpoints.length, maxEndpoints));
  else errors.push(...endpoints.flatMap((endpoint, index) => validateEndpoint(endpoint, addressType, path('endpoints').index(index))));
  const ports = object.ports ?? [];
  if (ports.length > maxPorts) return [...errors, tooMany(path('ports'), ports.length, maxPorts)];
  const names = new Set<string>();
  ports.forEach(({ name = '', protocol, appProtocol }, index) => {
    const at = path('ports').index(index);
    errors.push(...validateFormat(at.child('name'), name || undefined, isDns1123Label));
    if (names.has(name)) errors.push(duplicate(at.child('name'), name));
    names.add(name);
    errors.push(
      ...validateEnum(at.child('protocol'), protocol, portProtocols),
      ...validateFormat(at.child('appProtocol'), appProtocol, isQualifiedName),
    );
  });
  return errors;
}

function warnings({ addressType, endpoints }: EndpointSlice, old?: EndpointSlice): string[] {
  if (addressType === 'FQDN') return old ? [] : ['spec.addressType: FQDN endpoints are deprecated'];
  return (endpoints ?? []).flatMap(({ addresses }, index) =>
    addresses.flatMap((address, position) => ipWarnings(path('endpoints').index(index).child('addresses').index(position), address)),
  );
}

/** Removes `deprecatedTopology`, which isn't writable through the v1 API. */
function dropUnwritableFields({ endpoints }: EndpointSlice): void {
  for (const endpoint of endpoints ?? []) delete endpoint.deprecatedTopology;
}

/** The most items that a table cell lists before "+ n more...". */
const maxShown = 3;

function shortList(items: readonly string[]): string {
  if (!items.length) return '<unset>';
  return items.length > maxShown ? `${items.slice(0, maxShown).join(',')} + ${items.length - maxShown} more...` : items.join(',');
}

export const endpointSlice = defineKind<EndpointSlice>({
  group: 'discovery.k8s.io',
  version: 'v1',
  kind: 'EndpointSlice',
  plural: 'endpointslices',
  schema: 'io.k8s.api.discovery.v1.EndpointSlice',
  storageVersionHash: 'qgS0xkrxYAI=',
  strategy: {
    tracksGeneration: true,
    countsLabels: true,
    prepareForCreate: dropUnwritableFields,
    prepareForUpdate: dropUnwritableFields,
    setDefaults(object) {
      for (const port of object.ports ?? []) {
        port.name ??= '';
        port.protocol ??= 'TCP';
      }
    },
    validate: validateSlice,
    validateUpdate: (object, old) => [
      // Unchanged endpoints aren't validated again, even if the address type differs.
      ...validateSlice(semanticEqual(object.endpoints, old.endpoints) ? { ...object, endpoints: [] } : object),
      ...validateImmutable(path('addressType'), object.addressType, old.addressType),
    ],
    warnings,
  },
  columns: [
    nameColumn(),
    textColumn('AddressType', 'IPv4, IPv6 or FQDN.', (object) => object.addressType),
    textColumn('Ports', 'Ports of the endpoints.', (object) =>
      shortList((object.ports ?? []).map((port) => (port.port === undefined ? port.name || '*' : String(port.port)))),
    ),
    textColumn('Endpoints', 'Addresses of the endpoints.', (object) =>
      shortList((object.endpoints ?? []).flatMap((endpoint) => endpoint.addresses)),
    ),
    ageColumn(),
  ],
});
