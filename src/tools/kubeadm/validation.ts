/** The checks of a cluster's settings, which kubeadm runs before it does anything. Each function returns the problems that it finds. */
import { isDns1123Subdomain, isWildcardDns1123Subdomain } from '#apimachinery';
import { isCidr, isIpv4, isIpv6, quoteGo } from '#stdlib';
import { CommandError } from './command-error.ts';
import { etcdDataOf, etcdFilesOf, type ClusterConfiguration, type NodeConfiguration } from './configuration.ts';

const SERVICE_ADDRESSES_MIN = 10;
const SERVICE_HOST_BITS_MAX = 20;
const POD_ADDRESSES_MIN = 14;
const NODE_BITS_MAX = 16;
const CERTIFICATE_KEY_BYTES = 32;
const ALGORITHMS: readonly string[] = ['ECDSA-P256', 'ECDSA-P384', 'RSA-2048', 'RSA-3072', 'RSA-4096'];

const invalid = (path: string, value: string, detail: string): string => `${path}: Invalid value: ${quoteGo(value)}: ${detail}`;
const isIp = (text: string): boolean => isIpv4(text) || isIpv6(text);
const maskOf = (subnet: string): number => Number(subnet.split('/')[1]);
const bitsOf = (subnet: string): number => (subnet.includes(':') ? 128 : 32);

/** Throws CommandError with all problems, if there are any. */
export function requireValid(problems: readonly string[]): void {
  if (problems.length > 0) throw new CommandError(problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`);
}

function validateSubnets(path: string, text: string, addressesMin: number, checkSize: (subnet: string) => string | undefined): string[] {
  if (text === '') return [];
  const subnets = text.split(',').map((subnet) => subnet.trim());
  if (!subnets.every(isCidr)) return [invalid(path, text, "couldn't parse subnet")];
  if (new Set(subnets.map(bitsOf)).size < subnets.length)
    return [invalid(path, text, 'expected one (IPv4 or IPv6) CIDR or two CIDRs from each family for dual-stack networking')];
  return subnets.flatMap((subnet) => {
    const addresses = 2 ** (bitsOf(subnet) - maskOf(subnet));
    const problem =
      addresses < addressesMin ? `subnet with ${addresses} address(es) is too small, the minimum is ${addressesMin}` : checkSize(subnet);
    return problem === undefined ? [] : [invalid(path, text, problem)];
  });
}

function checkServiceSubnetSize(subnet: string): string | undefined {
  const maskMin = bitsOf(subnet) - SERVICE_HOST_BITS_MAX;
  if (maskOf(subnet) >= maskMin) return undefined;
  return `specified service subnet is too large; for ${bitsOf(subnet)}-bit addresses, the mask must be >= ${maskMin}`;
}

function checkPodSubnetSize({ extraArgs }: ClusterConfiguration, subnet: string): string | undefined {
  const [family, initial] = bitsOf(subnet) === 32 ? ['ipv4', 24] : ['ipv6', 64];
  const given = extraArgs?.controllerManager;
  const nodeMask = Number(given?.[`node-cidr-mask-size-${family}`] ?? given?.['node-cidr-mask-size'] ?? initial);
  const mask = maskOf(subnet);
  if (mask > nodeMask) return `the size of pod subnet with mask ${mask} is smaller than the size of node subnet with mask ${nodeMask}`;
  if (nodeMask - mask <= NODE_BITS_MAX) return undefined;
  return `pod subnet mask (${mask}) and node-mask (${nodeMask}) difference is greater than ${NODE_BITS_MAX}`;
}

/** Checks `host` or `host:port`. */
export function validateEndpoint(endpoint: string): string[] {
  if (endpoint === '') return [];
  const [, bracketed, plain, port] = /^(?:\[(.*)\]|([^:]*)):([^:]*)$/.exec(endpoint) ?? [];
  const host = bracketed ?? plain ?? endpoint;
  if (port && !(/^\d+$/.test(port) && Number(port) >= 1 && Number(port) <= 65_535))
    return [`hostport ${endpoint}: port ${port} must be a valid number between 1 and 65535, inclusive`];
  if (isIp(host) || isDns1123Subdomain(host).length === 0) return [];
  return [`hostport ${endpoint}: host '${host}' must be a valid IP address or a valid RFC-1123 DNS subdomain`];
}

function validateAlternativeName(field: string, name: string): string[] {
  const [plain, wildcard] = [isDns1123Subdomain(name), isWildcardDns1123Subdomain(name)];
  if (isIp(name) || plain.length === 0 || wildcard.length === 0) return [];
  const causes = [...plain, ...wildcard].join('; ');
  return [invalid(field, name, `altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards: ${causes}`)];
}

const validatePath = (field: string, path: string): string[] => (/^[^/]/.test(path) ? [invalid(field, path, 'path is not absolute')] : []);

function validateEtcd(cluster: ClusterConfiguration): string[] {
  if (cluster.etcd.kind === 'local') return validatePath('etcd.local.dataDir', etcdDataOf(cluster));
  const files = etcdFilesOf(cluster);
  return [
    ...(!files.certFile === !files.keyFile
      ? []
      : [invalid('etcd.external', '', 'either both or none of .Etcd.External.CertFile and .Etcd.External.KeyFile must be set')]),
    ...(files.certFile && files.keyFile && !files.caFile
      ? [invalid('etcd.external', '', 'setting .Etcd.External.CertFile and .Etcd.External.KeyFile requires .Etcd.External.CAFile')]
      : []),
    ...cluster.etcd.endpoints
      .filter((url) => !url.includes('://'))
      .map((url) => invalid('etcd.external.endpoints', url, 'the URL without scheme is not allowed')),
    ...(['caFile', 'certFile', 'keyFile'] as const).flatMap((field) => validatePath(`etcd.external.${field}`, files[field])),
  ];
}

/** Validates a cluster configuration, except for its Kubernetes version, which version-skew.ts checks. */
export const validateCluster = (cluster: ClusterConfiguration): string[] => [
  ...isDns1123Subdomain(cluster.dnsDomain).map((detail) => invalid('networking.dnsDomain', cluster.dnsDomain, detail)),
  ...validateSubnets('networking.serviceSubnet', cluster.serviceSubnet, SERVICE_ADDRESSES_MIN, checkServiceSubnetSize),
  ...validateSubnets('networking.podSubnet', cluster.podSubnet, POD_ADDRESSES_MIN, (subnet) => checkPodSubnetSize(cluster, subnet)),
  ...cluster.certSANs.flatMap((name) => validateAlternativeName('apiServer.certSANs', name)),
  ...(['serverCertSANs', 'peerCertSANs'] as const).flatMap((field) =>
    (cluster.extras?.['etcd']?.[field] ?? []).flatMap((name) => validateAlternativeName(`etcd.local.${field}`, name)),
  ),
  ...Object.entries(cluster.extraArgs ?? {}).flatMap(([component, args]) =>
    Object.keys(args).flatMap((name, at) => (name ? [] : [invalid(`${component}.extraArgs`, `index ${at}`, 'argument has no name')])),
  ),
  ...validateEndpoint(cluster.controlPlaneEndpoint),
  ...validateEtcd(cluster),
  ...(!cluster.encryptionAlgorithm || ALGORITHMS.includes(cluster.encryptionAlgorithm)
    ? []
    : [
        invalid(
          'encryptionAlgorithm',
          cluster.encryptionAlgorithm,
          `Invalid encryption algorithm ${quoteGo(cluster.encryptionAlgorithm)}. Must be one of [${ALGORITHMS.join(' ')}]`,
        ),
      ]),
  ...(/^([\w.-]+(:\d+)?(\/[a-z0-9._-]+)*)?$/.test(cluster.imageRepository ?? '')
    ? []
    : [invalid('imageRepository', cluster.imageRepository!, 'invalid image repository format')]),
];

/** Validates the node settings that are set. */
export const validateNode = ({ name, bindPort = 0, imagePullPolicy }: Partial<NodeConfiguration>): string[] => [
  ...(name === undefined ? [] : isDns1123Subdomain(name).map((detail) => invalid('nodeRegistration.name', name, detail))),
  ...(!imagePullPolicy || ['Always', 'IfNotPresent', 'Never'].includes(imagePullPolicy)
    ? []
    : [invalid('nodeRegistration.imagePullPolicy', imagePullPolicy, 'invalid pull policy')]),
  ...(bindPort >= 0 && bindPort <= 65_535 ? [] : [`localAPIEndpoint.bindPort: Invalid value: ${bindPort}: port number is not valid`]),
];

/** Validates the key that encrypts the kubeadm-certs Secret (--certificate-key), if one is given. */
export function validateCertificateKey(path: string, key: string | undefined): string[] {
  if (!key) return [];
  const [wrong] = /[^0-9a-f]/i.exec(key) ?? [];
  const codePoint = wrong?.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  if (wrong || key.length % 2 === 1) {
    const cause = wrong ? `invalid byte: U+${codePoint!} '${wrong}'` : 'odd length hex string';
    return [invalid(path, key, `certificate key decoding error: encoding/hex: ${cause}`)];
  }
  if (key.length === 2 * CERTIFICATE_KEY_BYTES) return [];
  return [
    invalid(path, key, `invalid certificate key size ${key.length / 2}, the key must be an AES key of size ${CERTIFICATE_KEY_BYTES}`),
  ];
}
