/** Builds the response of /configz: the configuration that the kubelet started with, including its flags and the defaults. */
import { formatDuration, tryParseDuration } from '#stdlib';
import { DEFAULTS, EVICTION_HARD } from '../configuration-defaults.ts';
import { unknownFields } from '../configuration-fields.ts';
import type { KubeletSettings } from '../configuration.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Matches the fields in which 0 or '' is a real value, because they're pointers in Go. In any other field, it means the default. */
const KEEPS_ZERO = /QPS$|Percent$|Bit$|^(healthzPort|oomScoreAdj|podPidsLimit|resolvConf|nodeStatusMaxImages)$/;

function withDefault(value: unknown, fallback: unknown, name = ''): unknown {
  if (value === undefined || value === null || ([0, '', '0s'].includes(value as string) && !KEEPS_ZERO.test(name))) return fallback;
  if (typeof fallback === 'object' && !Array.isArray(fallback)) {
    const [given, defaults] = [value as Fields, fallback as Fields];
    return Object.fromEntries(Object.keys({ ...defaults, ...given }).map((key) => [key, withDefault(given[key], defaults[key], key)]));
  }
  const ms = typeof value === 'string' && typeof fallback === 'string' ? tryParseDuration(value) : undefined;
  return ms === undefined ? value : formatDuration(ms);
}

export function configz(settings: KubeletSettings): { kubeletconfig: unknown } {
  const file = settings.configuration;
  const hidden = ['apiVersion', 'kind', ...unknownFields(file)];
  const given = {
    ...Object.fromEntries(Object.entries(file).filter(([name]) => !hidden.includes(name))),
    ...(!settings.requestsServingCertificate && { tlsCertFile: settings.certificatePath, tlsPrivateKeyFile: settings.keyPath }),
    nodeStatusReportFrequency: formatDuration(settings.nodeStatusReportFrequencyMs),
    cgroupDriver: settings.cgroupDriver,
    containerRuntimeEndpoint: settings.runtimeEndpoint,
    evictionHard: {
      ...(file['evictionHard'] && !file['mergeDefaultEvictionSettings'] ? {} : EVICTION_HARD),
      ...(file['evictionHard'] as Fields),
    },
  };
  return { kubeletconfig: withDefault(given, DEFAULTS) };
}
