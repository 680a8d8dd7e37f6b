/** Validates untrusted requests to the cloud API. Each results in the item to store or an error message. Pure. */
import { isIpv4Cidr } from '#stdlib';
import { BALANCER_RANGE, type Balancer, type CloudRoute } from './cloud-api.ts';

type RequestBody = Readonly<Record<string, unknown>>;

/** The maximum number of load balancers, and also of routes. */
const QUOTA = 254;

const isPort = (value: unknown): boolean => Number.isInteger(value) && Number(value) > 0 && Number(value) < 65_536;
const isText = (value: unknown): value is string => typeof value === 'string';
const isCidr = (value: unknown): value is string => isText(value) && isIpv4Cidr(value);
const isListOf = (value: unknown, isItem: (item: RequestBody | null) => boolean): boolean => Array.isArray(value) && value.every(isItem);

/** Parses a JSON object. Invalid JSON gives an empty object. */
export function parseRequestBody(text: string): RequestBody {
  try {
    return { ...(JSON.parse(text) as RequestBody) };
  } catch (error) {
    if (error instanceof SyntaxError) return {};
    throw error;
  }
}

/** Returns the new route, or an error message. */
export function validateRoute(name: string, { cidr, instance }: RequestBody, routes: readonly CloudRoute[]): CloudRoute | string {
  if (!isCidr(cidr) || !isText(instance)) return 'a route needs a cidr and an instance';
  return routes.length < QUOTA ? { name, cidr, instance } : `the quota of ${QUOTA} routes is used up`;
}

/** Returns the new or updated load balancer, or an error message. An update keeps the address by default. */
export function validateBalancer(name: string, body: RequestBody, balancers: readonly Balancer[]): Balancer | string {
  const { description = '', listeners, instances, healthPort, sourceRanges = [], affinitySeconds = 0 } = body;
  if (!isListOf(listeners, (each) => isPort(each?.port) && isPort(each?.instancePort)))
    return 'listeners need a port and an instancePort (a node port)';
  if (!isListOf(listeners, (each) => each?.protocol === 'TCP' || each?.protocol === 'UDP')) return 'only TCP and UDP are balanced';
  if (!isListOf(instances, isText) || !isPort(healthPort)) return 'a load balancer needs instances and a healthPort';
  if (!isListOf(sourceRanges, isCidr)) return 'sourceRanges are IPv4 ranges, such as 10.0.0.0/24';
  if (!isText(description) || !Number.isInteger(affinitySeconds)) return 'description is a text, affinitySeconds a whole number';
  const taken = new Set(balancers.filter((each) => each.name !== name).map((each) => each.address));
  const free = Array.from({ length: QUOTA }, (_, at) => BALANCER_RANGE.replace('0/24', `${at + 1}`)).filter((each) => !taken.has(each));
  const address = body.address || (balancers.find((each) => each.name === name)?.address ?? free[0]);
  if (address === undefined) return `the quota of ${QUOTA} load balancers is used up`;
  if (!isText(address) || !free.includes(address)) return `${JSON.stringify(address)} is no free address of ${BALANCER_RANGE}`;
  return { name, description, address, listeners, instances, healthPort, sourceRanges, affinitySeconds } as Balancer;
}
