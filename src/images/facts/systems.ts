/** The facts about operating system, tool and interpreter images. They contain no application, so they run what the manifest supplies. */
import type { FactsTable, ImageFacts } from './image-facts.ts';

const SMALL_VARIANTS: ImageFacts['variants'] = [
  [/slim/, { lacks: 'curl wget' }],
  [/alpine/, { lacks: 'bash curl' }],
];

const JAVA = {
  cmd: ['jshell'],
  isInteractive: true,
  binaries: 'jar jarsigner java javac javadoc javap jcmd jdb jdeps jfr jinfo jlink jmap jps jshell jstack jstat keytool',
  memoryMiB: 20,
} as const;

export const SYSTEMS = {
  'library/busybox': { source: 'docker-library/busybox', cmd: ['sh'], memoryMiB: 1 },
  'library/alpine': { source: 'alpinelinux/docker-alpine', cmd: ['/bin/sh'], memoryMiB: 1 },
  'library/debian': { source: 'unconfirmed', cmd: ['bash'], memoryMiB: 1 },
  'library/ubuntu': { source: 'unconfirmed', cmd: ['/bin/bash'], memoryMiB: 1 },
  'library/perl': { source: 'Perl/docker-perl', cmd: ['perl', '-de0'], memoryMiB: 1 },
  'polinux/stress': { source: 'unconfirmed', cmd: ['/bin/sh'], memoryMiB: 1 },
  'curlimages/curl': {
    source: 'curl/curl-container',
    entrypoint: ['/entrypoint.sh'],
    cmd: ['curl'],
    user: 'curl_user',
    account: 'curl_user:x:100:101:Linux User,,,:/home/curl_user:/sbin/nologin',
    memoryMiB: 1,
  },
  'registry.k8s.io/e2e-test-images/agnhost': { source: 'kubernetes/kubernetes', entrypoint: ['/agnhost'], cmd: ['pause'], memoryMiB: 4 },
  'library/python': {
    source: 'docker-library/python',
    cmd: ['python3'],
    isInteractive: true,
    binaries: 'python pip pip3 pydoc idle wheel python-config python3-config',
    memoryMiB: 5,
    variants: SMALL_VARIANTS,
  },
  'library/node': {
    source: 'nodejs/docker-node',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['node'],
    // The entrypoint passes its arguments to node unless the first one is a command.
    serverArguments: /^/,
    isInteractive: true,
    binaries: 'npm npx yarn yarnpkg corepack',
    account: 'node:x:1000:1000::/home/node:/bin/bash',
    directories: { '/home/node': 0o755 },
    memoryMiB: 8,
    variants: SMALL_VARIANTS,
  },
  'library/ruby': {
    source: 'docker-library/ruby',
    cmd: ['irb'],
    isInteractive: true,
    binaries: 'bundle bundler erb gem irb rake rdoc ri ruby',
    memoryMiB: 6,
    variants: SMALL_VARIANTS,
  },
  'library/golang': {
    source: 'docker-library/golang',
    cmd: ['bash'],
    workingDir: '/go',
    binaries: 'go gofmt',
    directories: { '/go': 0o1777, '/go/bin': 0o1777, '/go/src': 0o1777 },
    memoryMiB: 4,
    variants: [[/alpine/, { cmd: ['/bin/sh'], lacks: 'bash curl' }]],
  },
  'library/openjdk': { source: 'docker-library/openjdk', ...JAVA },
  'library/eclipse-temurin': { source: 'adoptium/containers', entrypoint: ['/__cacert_entrypoint.sh'], ...JAVA },
} as const satisfies FactsTable;
