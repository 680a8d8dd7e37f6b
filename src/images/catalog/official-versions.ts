/**
 * The Docker Hub versions of software that courses use, with the highest patch of each release line (see version-lines.ts). Unlisted
 * repositories accept any tag that looks like a version.
 */
import type { VersionLines } from './version-lines.ts';

const VERSIONS: Readonly<Record<string, VersionLines>> = Object.freeze({
  'library/nginx': {
    lines:
      '1.29:4 1.28:1 1.27:5 1.26:3 1.25:5 1.24:0 1.23:4 1.22:1 1.21:6 1.20:2 1.19:10 1.18:0 1.17:10 1.16:1 1.15:12 1.14:2 1.13:12 1.12:2 1.11:13 1.10:3 1.9:15 1.8:1 1.7:12',
    names: 'mainline=1.29 stable=1.28',
    variants: 'ALPINE(?:-(?:perl|slim|otel))?|perl|otel|DEBIAN(?:-(?:perl|otel))?',
  },
  'library/httpd': { lines: '2.4:66 2.2:34', variants: 'ALPINE|DEBIAN' },
  'library/redis': {
    lines: '8.4:0 8.2:3 8.0:5 7.4:7 7.2:12 7.0:15 6.2:21 6.0:20 5.0:14 4.0:14 3.2:12 3.0:7 2.8:23',
    variants: 'ALPINE|DEBIAN',
  },
  'library/busybox': {
    lines: '1.37:0 1.36:1 1.35:0 1.34:1 1.33:1 1.32:1 1.31:1 1.30:1 1.29:3 1.28:4 1.27:2 1.26:2 1.25:1 1.24:2 1.23:2',
    names: 'stable=1.37 unstable=1.37',
    variants: 'musl|glibc|uclibc',
  },
  'library/alpine': {
    lines:
      '3.23:2 3.22:2 3.21:5 3.20:8 3.19:9 3.18:12 3.17:10 3.16:9 3.15:11 3.14:10 3.13:12 3.12:12 3.11:13 3.10:9 3.9:6 3.8:5 3.7:3 3.6:5 3.5:3 3.4:6 3.3:3 3.2:3 3.1:4',
    names: 'edge=3.23',
  },
  'library/debian': {
    lines: '13:2 12:12 11:11 10:13 9:13 8:11 7:11',
    names:
      'trixie=13 bookworm=12 bullseye=11 buster=10 stretch=9 jessie=8 wheezy=7 stable=13 oldstable=12 oldoldstable=11 testing=13 unstable=13 sid=13',
    variants: 'slim|backports|\\d{8}(?:-slim)?',
  },
  'library/ubuntu': {
    lines: '25.10 25.04 24.10 24.04 23.10 23.04 22.10 22.04 21.10 21.04 20.10 20.04 19.10 19.04 18.10 18.04 16.04 14.04 12.04',
    names:
      'questing=25.10 plucky=25.04 oracular=24.10 noble=24.04 mantic=23.10 lunar=23.04 kinetic=22.10 jammy=22.04 focal=20.04 bionic=18.04 xenial=16.04 trusty=14.04 rolling=25.10',
    latest: '24.04',
    isExact: true,
    variants: '\\d{8}(?:\\.\\d)?',
  },
  'library/perl': {
    lines: '5.42:0 5.40:3 5.38:5 5.36:3 5.34:3 5.32:1 5.30:3 5.28:3 5.26:3 5.24:4 5.22:4 5.20:3 5.18:4',
    names: 'stable=5.42',
    variants: '(?:slim-)?threaded(?:-DEBIAN)?|DEBIAN',
  },
  'curlimages/curl': {
    lines: '8:17.0 7:88.1',
  },
  'library/centos': { lines: '8:4.2105 7:9.2009 6:10 5:11', names: 'centos8=8 centos7=7 centos6=6', latest: '8' },
  'library/python': {
    lines: '3.14:2 3.13:11 3.12:12 3.11:14 3.10:19 3.9:25 3.8:20 3.7:17 3.6:15 3.5:10 3.4:10 3.3:7 2.7:18',
    variants: 'ALPINE|DEBIAN|onbuild',
  },
  'library/node': {
    lines:
      '25:2.1 24:12.0 23:11.1 22:21.1 21:7.3 20:19.6 19:9.0 18:20.8 17:9.1 16:20.2 15:14.0 14:21.3 13:14.0 12:22.12 11:15.0 10:24.1 9:11.2 8:17.0 7:10.1 6:17.1 5:12.0 4:9.1 0:12.18',
    names: 'current=25 lts=24 krypton=24 jod=22 iron=20 hydrogen=18 gallium=16 fermium=14 erbium=12 dubnium=10 carbon=8 boron=6 argon=4',
    variants: 'ALPINE|DEBIAN|onbuild',
  },
  'library/golang': {
    lines:
      '1.25:5 1.24:11 1.23:12 1.22:12 1.21:13 1.20:14 1.19:13 1.18:10 1.17:13 1.16:15 1.15:15 1.14:15 1.13:15 1.12:17 1.11:13 1.10:8 1.9:7 1.8:7 1.7:6 1.6:4 1.5:4 1.4:3',
    variants: 'ALPINE|DEBIAN|onbuild',
  },
  'library/php': {
    lines: '8.5:0 8.4:15 8.3:28 8.2:29 8.1:33 8.0:30 7.4:33 7.3:33 7.2:34 7.1:33 7.0:33 5.6:40 5.5:38 5.4:45 5.3:29',
    variants: '(?:cli|apache|fpm|zts)(?:-(?:ALPINE|DEBIAN))?|ALPINE|DEBIAN',
  },
  'library/ruby': {
    lines: '3.4:7 3.3:10 3.2:9 3.1:7 3.0:7 2.7:8 2.6:10 2.5:9 2.4:10 2.3:8 2.2:10 2.1:10',
    variants: 'ALPINE|DEBIAN|onbuild',
  },
  'library/mysql': {
    lines: '9.5:0 9.4:0 9.3:0 9.2:0 9.1:0 9.0:1 8.4:7 8.3:0 8.2:0 8.1:0 8.0:44 5.7:44 5.6:51 5.5:62',
    names: 'innovation=9.5 lts=8.4',
    variants: 'oracle|debian|oraclelinux\\d',
  },
  'library/mariadb': {
    lines:
      '12.1:2 12.0:2 11.8:5 11.7:2 11.6:2 11.5:2 11.4:9 11.3:2 11.2:6 11.1:6 11.0:6 10.11:15 10.10:7 10.9:8 10.8:8 10.7:8 10.6:24 10.5:29 10.4:34 10.3:39 10.2:44 10.1:48 10.0:38 5.5:64',
    names: 'lts=11.8',
    variants: 'UBUNTU|ubi\\d?',
  },
  'library/postgres': {
    lines: '18:1 17:7 16:11 15:15 14:20 13:23 12:22 11:22 10:23 9.6:24 9.5:25 9.4:26 9.3:25 9.2:24 9.1:24 9.0:23',
    variants: 'ALPINE|DEBIAN',
  },
  'library/mongo': {
    lines: '8.2:3 8.0:17 7.0:28 6.0:27 5.0:32 4.4:30 4.2:24 4.0:28 3.6:23 3.4:24 3.2:21 3.0:15 2.6:12 2.4:14',
    variants: 'UBUNTU|noble',
  },
  'library/memcached': { lines: '1.6:40 1.5:22 1.4:39', variants: 'ALPINE|DEBIAN' },
  'library/wordpress': {
    lines:
      '6.9:0 6.8:3 6.7:4 6.6:4 6.5:7 6.4:7 6.3:7 6.2:8 6.1:9 6.0:11 5.9:12 5.8:12 5.7:14 5.6:16 5.5:17 5.4:18 5.3:20 5.2:23 5.1:21 5.0:24 4.9:28 4.8:27 4.7:31 4.6:31 4.5:34 4.4:35',
    variants: '(?:php[578]\\.\\d-)?(?:apache|fpm|fpm-alpine)|php[578]\\.\\d|cli(?:-[\\w.-]+)?',
  },
  'library/tomcat': {
    lines: '11.0:15 10.1:50 10.0:27 9.0:113 8.5:100 8.0:53 7.0:109 6.0:53',
    variants: '(?:jre|jdk)\\d+(?:-[\\w-]+)*|ALPINE|slim',
  },
  'library/rabbitmq': {
    lines: '4.2:1 4.1:6 4.0:9 3.13:7 3.12:14 3.11:28 3.10:25 3.9:29 3.8:34 3.7:28 3.6:16',
    variants: 'management(?:-alpine)?|ALPINE',
  },
  'library/haproxy': {
    lines:
      '3.3:0 3.2:9 3.1:11 3.0:13 2.9:15 2.8:17 2.7:12 2.6:23 2.5:14 2.4:30 2.3:21 2.2:34 2.1:12 2.0:35 1.9:16 1.8:31 1.7:14 1.6:16 1.5:19',
    names: 'lts=3.2',
    variants: 'ALPINE|DEBIAN',
  },
  'library/traefik': { lines: '3:6.5 2:11.33 1:7.34', prefix: 'v?', variants: 'alpine' },
  'library/fluentd': {
    lines: '1:19.1 0:14.25',
    prefix: 'v',
    names: 'edge',
    variants: '(?:(?:debian|alpine|onbuild|debian-onbuild)-?)?[\\d.]*',
  },
  'library/elasticsearch': { lines: '9:2.3 8:19.9 7:17.29 6:8.23 5:6.16 2:4.6 1:7.6', latest: '', isExact: true },
  'library/kibana': { lines: '9:2.3 8:19.9 7:17.29 6:8.23 5:6.16 4:6.6', latest: '', isExact: true },
  'library/logstash': { lines: '9:2.3 8:19.9 7:17.29 6:8.23 5:6.16 2:4.1', latest: '', isExact: true },
  'grafana/grafana': {
    lines: '12:3.1 11:6.9 10:4.19 9:5.21 8:5.27 7:5.17 6:7.6 5:4.5 4:6.5',
    names: 'main master',
    variants: 'ubuntu',
  },
  'prom/prometheus': { lines: '3:8.1 2:55.1 1:8.2', prefix: 'v', names: 'main master' },
  'library/openjdk': {
    lines: '21 20 19 18:0.2 17:0.2 16:0.2 15:0.2 14:0.2 13:0.2 12:0.2 11:0.16 10:0.2 9:0.4 8 7 6',
    latest: '18',
    variants: '(?:jdk|jre|ea)?-?(?:ALPINE|DEBIAN|oracle|oraclelinux\\d)?(?:-?jre|-?jdk)?',
  },
  'library/zookeeper': { lines: '3.9:4 3.8:5 3.7:2 3.6:4 3.5:10 3.4:14', variants: 'temurin|jre-\\d+' },
  'library/cassandra': { lines: '5.0:6 4.1:10 4.0:19 3.11:19 3.0:32 2.2:19 2.1:22', variants: 'DEBIAN|UBUNTU' },
  'library/nats': {
    lines: '2.12:2 2.11:11 2.10:29 2.9:25 2.8:4 2.7:4 2.6:6 2.5:0 2.4:0 2.3:4 2.2:6 2.1:9 2.0:4 1.4:1',
    variants: 'ALPINE|scratch|linux',
  },
  'library/consul': { lines: '1.15:4 1.14:7 1.13:8 1.12:9 1.11:11 1.10:12 1.9:17 1.8:19 1.7:14 1.6:10', latest: '' },
  'library/vault': { lines: '1.13:3 1.12:7 1.11:11 1.10:11 1.9:10 1.8:12 1.7:10 1.6:7 1.5:9', latest: '' },
  'library/jenkins': { lines: '2:60.3 1:651.3', variants: 'alpine' },
  'library/registry': { lines: '3.0:0 2.8:3 2.7:1 2.6:2 2.5:2 2.4:1 2.3:1' },
});

/** The repositories that get no new versions. */
const DISCONTINUED = ['library/centos', 'library/consul', 'library/jenkins', 'library/vault'];

/** Returns the versions of a Docker Hub repository, such as `library/mysql`, or undefined if the lab doesn't know them. */
export function knownVersions(path: string): VersionLines | undefined {
  return Object.hasOwn(VERSIONS, path) ? { ...VERSIONS[path]!, isMaintained: !DISCONTINUED.includes(path) } : undefined;
}
