/** Which services a stand-in finds in its settings; `?` marks one that counts only if its name resolves. */
// @covers src/images/catalog/entries
// @covers src/images/facts
import { expect, it } from 'vitest';
import { demoOf } from '../../../../src/images/stand-in/demos.ts';
import { namedServices, type Settings } from '../../../../src/images/stand-in/named-services.ts';

it.each<[Partial<Settings>, string]>([
  [{ env: { CART_SERVICE_ADDR: 'cart:7070', PORT: '8080', MODE: 'fast' } }, 'cart:7070'],
  [{ env: { DB_HOST: 'db', DB_PORT: '5433' } }, 'db:5433'],
  [{ env: { REDIS_HOST: 'cache', REDIS_PORT: 'tcp://10.96.0.7:6379' } }, 'cache:6379'],
  [{ env: { WORDPRESS_DB_HOST: 'db' } }, 'db:3306'],
  [{ env: { A: 'postgres://me:secret@db/shop?ssl=off', B: 'jdbc:mysql://sql:3307/a' } }, 'db:5432 sql:3307'],
  [{ env: { ZIPKIN_URL: 'http://zipkin:9411' } }, 'zipkin:9411?'],
  [{ env: { DSN: 'Server=db;Port=5432;User=me' } }, 'db:5432'],
  [{ env: { BROKERS: 'k-0.k:9092,me.k:9092', API_URL: 'http://api.dev/v1' } }, 'k-0.k:9092 api.dev:80?'],
  [{ env: { A_SERVICE_HOST: '10.96.0.7', A_SERVICE_PORT: '80', A_PORT_80_TCP: 'tcp://10.96.0.7:80' } }, ''],
  [{ env: { A_URL: 'https://example.com', B_URL: 'http://localhost:80', ADDR: '0.0.0.0:80', DB_PASSWORD: 'ab:12' } }, ''],
  [{ argv: ['--backend-url=http://back:9898/echo', '--db-host', 'db', '--db-port', '99'] }, 'back:9898 db:99'],
  [{ files: [['a.yaml', 'a:\n  host: one\n  port: 81\nb:\n  host: "two"\n  port: 82\n# old:80']] }, 'one:81? two:82?'],
  [{ files: [['a.json', '{"host":"one","port":81,"next":"http://two"}']] }, 'one:81? two:80?'],
  [{ builtIn: demoOf('docker.io/istio/examples-bookinfo-reviews-v1').services }, ''],
  [{ builtIn: demoOf('docker.io/istio/examples-bookinfo-reviews-v2').services }, 'ratings:9080'],
  [{ builtIn: demoOf('docker.io/robotshop/rs-cart').services, env: { CATALOGUE_HOST: 'other' } }, 'other:8080 redis:6379'],
])('%j names "%s"', (settings, expected) => {
  const found = namedServices({ env: {}, argv: [], files: [], builtIn: [], own: ['me'], ...settings });
  expect(found.map(({ host, port, isGuess }) => `${host}:${port}${isGuess ? '?' : ''}`).join(' ')).toBe(expected);
});
