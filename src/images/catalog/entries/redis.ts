/** docker.io/library/redis: a key-value server on port 6379 that keeps its data in /data, and redis-cli. */
import { lazyProgram } from '#host';
import { ON_ALPINE, type CatalogImage } from '../catalog-image.ts';
import { entrypoint } from '../../base/entrypoint.ts';
import { redisServer } from '../../redis/server.ts';
import { userland, type System } from '../../base/userland.ts';
import { knownVersions } from '../official-versions.ts';
import { imageConfig, requireFacts } from '../../facts/image-config.ts';
import { checkedServer } from '../../facts/startup.ts';

const REDIS = requireFacts('redis');

/** Loads redis-cli. It's lazy, because the client's line editor imports the shell. */
const loadCli = () => import('../../redis/cli.ts');

function programsOn(system: System): CatalogImage['programs'] {
  const programs: CatalogImage['programs'] = userland({
    system,
    own: {
      '/usr/local/bin/redis-server': checkedServer(REDIS, redisServer),
      '/usr/local/bin/redis-cli': lazyProgram(loadCli, ({ redisCli }) => redisCli),
      '/usr/local/bin/docker-entrypoint.sh': entrypoint(
        'docker-entrypoint.sh',
        () => programs,
        // If the first argument is a flag or a configuration file, run redis-server.
        (words) => (words[0] === undefined || REDIS.serverArguments?.test(words[0]) ? ['redis-server', ...words] : words),
      ),
    },
  });
  return programs;
}

export const redis: CatalogImage = {
  repository: 'docker.io/library/redis',
  ...imageConfig(REDIS),
  releases: [],
  versions: knownVersions('library/redis')!,
  envOfVersion: (version) => ({ REDIS_VERSION: version }),
  sizeBytes: 46_019_312,
  usage: { cpuMillis: 2, memoryBytes: 9_437_184 },
  // Make /data world-writable, because the lab's entrypoint doesn't switch from root to the directory's owner as the real one does.
  files: { '/data': { directory: true, mode: 0o777 } },
  programs: programsOn('debian'),
  variants: [{ versions: ON_ALPINE, differs: { programs: programsOn('alpine'), sizeBytes: 17_252_480 } }],
};
