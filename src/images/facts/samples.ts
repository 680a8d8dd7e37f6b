/** The facts about the sample applications that tutorials and courses use. */
import type { FactsTable, ImageFacts, RequiredVariable } from './image-facts.ts';
import { PHP_APACHE } from './web-servers.ts';

const NODE = { binaries: 'node npm npx yarn', memoryMiB: 8 } as const;
const VOTING = { source: 'dockersamples/example-voting-app', workingDir: '/usr/local/app', ports: [80] } as const;
const BOOKINFO = { source: 'istio/istio', workingDir: '/opt/microservices', ports: [9080], user: 1000 } as const;

const BOUTIQUE = 'gcr.io/google-samples/microservices-demo';

/** A service of Google's Online Boutique demo. Older releases probe it with grpc_health_probe, which every generic image here has. */
const boutique = (port: number, memoryMiB: number, workingDir: string, ...entrypoint: string[]): ImageFacts => ({
  source: 'GoogleCloudPlatform/microservices-demo',
  entrypoint,
  workingDir,
  ports: [port],
  portSettings: { PORT: port },
  memoryMiB,
});

/**
 * Requires `NAME_SERVICE_ADDR` for each name. It also accepts `PRODUCTCATALOG` for `PRODUCT_CATALOG`, because the lab's example shop
 * spells it that way.
 */
const addresses = (names: string): RequiredVariable[] =>
  names.split(' ').map((name) => ({
    anyOf: [`${name}_SERVICE_ADDR`, `${name.replace('_', '')}_SERVICE_ADDR`],
    error: `panic: environment variable "${name}_SERVICE_ADDR" not set`,
  }));

export const SAMPLES = {
  'hashicorp/http-echo': { source: 'hashicorp/http-echo', entrypoint: ['/http-echo'], ports: [5678], user: 65532, memoryMiB: 2 },
  'traefik/whoami': { source: 'traefik/whoami', entrypoint: ['/whoami'], ports: [80], memoryMiB: 2 },
  'gcr.io/google-samples/hello-app': {
    source: 'GoogleCloudPlatform/kubernetes-engine-samples',
    cmd: ['/hello-app'],
    ports: [8080],
    user: 'nonroot',
    account: 'nonroot:x:65532:65532:nonroot:/home/nonroot:/sbin/nologin',
    memoryMiB: 2,
  },
  'gcr.io/google-samples/kubernetes-bootcamp': { source: 'unconfirmed', entrypoint: ['node', 'server.js'], ports: [8080], memoryMiB: 8 },
  'registry.k8s.io/echoserver': { source: 'unconfirmed', entrypoint: ['/usr/local/bin/run.sh'], ports: [8080], memoryMiB: 4 },
  'registry.k8s.io/hpa-example': { source: 'unconfirmed', cmd: ['apache2-foreground'], ports: [80], memoryMiB: 8 },
  'kodekloud/webapp-color': { source: 'unconfirmed', entrypoint: ['python', 'app.py'], ports: [8080], memoryMiB: 12 },
  'luksa/kubia': { source: 'luksa/kubernetes-in-action', entrypoint: ['node', 'app.js'], ports: [8080], memoryMiB: 8 },
  'gcr.io/google-samples/gb-frontend': { source: 'GoogleCloudPlatform/kubernetes-engine-samples', ...PHP_APACHE },
  'gcr.io/kuar-demo/kuard-amd64': {
    source: 'kubernetes-up-and-running/kuard',
    cmd: ['/kuard'],
    lacks: 'bash curl',
    ports: [8080],
    portSettings: { '--address': 8080 },
    configuration: ['/tls'],
    user: 'nobody',
    memoryMiB: 4,
  },
  'stefanprodan/podinfo': {
    source: 'stefanprodan/podinfo',
    cmd: ['./podinfo'],
    workingDir: '/home/app',
    binaries: 'podcli',
    lacks: 'bash',
    ports: [9898],
    portSettings: { '--port': 9898, PODINFO_PORT: 9898, 'PODINFO_*': 0 },
    configuration: [],
    user: 'app',
    account: 'app:x:100:101::/home/app:/sbin/nologin',
    directories: { '/home/app': 0o755 },
    memoryMiB: 8,
  },
  'paulbouwer/hello-kubernetes': {
    source: 'paulbouwer/hello-kubernetes',
    ...NODE,
    cmd: ['npm', 'start'],
    workingDir: '/usr/src/app',
    ports: [8080],
    portSettings: { PORT: 8080 },
    user: 'node',
    account: 'node:x:1000:1000::/home/node:/bin/sh',
    memoryMiB: 20,
  },
  'mendhak/http-https-echo': {
    source: 'mendhak/docker-http-https-echo',
    ...NODE,
    cmd: ['node', './index.js'],
    workingDir: '/app',
    ports: [8080, 8443],
    portSettings: { HTTP_PORT: 8080, HTTPS_PORT: 8443 },
    user: 1000,
    // Early releases listened on 80 and 443, and `latest` pointed to such a release for years, so these tags get both pairs of ports.
    variants: [[/^(latest|1[0-5]|\d)$/, { ports: [8080, 8443, 80, 443] }]],
  },
  'dockersamples/examplevotingapp_vote': {
    ...VOTING,
    cmd: ['gunicorn', 'app:app', '-b', '0.0.0.0:80'],
    binaries: 'flask pip python',
    portSettings: { '-b': 80, '--bind': 80 },
    memoryMiB: 24,
  },
  'dockersamples/examplevotingapp_result': {
    ...VOTING,
    entrypoint: ['/usr/bin/tini', '--'],
    cmd: ['node', 'server.js'],
    binaries: `${NODE.binaries} nodemon`,
    portSettings: { PORT: 80 },
    memoryMiB: 12,
  },
  'dockersamples/examplevotingapp_worker': {
    ...VOTING,
    entrypoint: ['dotnet', 'Worker.dll'],
    workingDir: '/app',
    ports: [],
    memoryMiB: 12,
  },
  'istio/examples-bookinfo-productpage-v1': {
    ...BOOKINFO,
    cmd: ['python', 'productpage.py', '9080'],
    binaries: 'gunicorn pip',
    memoryMiB: 24,
  },
  'istio/examples-bookinfo-details-v1': { ...BOOKINFO, cmd: ['ruby', 'details.rb', '9080'], memoryMiB: 10 },
  'istio/examples-bookinfo-ratings-v1': { ...BOOKINFO, ...NODE, cmd: ['node', 'ratings.js', '9080'] },
  'istio/examples-bookinfo-reviews-v1': {
    ...BOOKINFO,
    cmd: ['/opt/ol/wlp/bin/server', 'run', 'defaultServer'],
    binaries: 'java',
    user: 1001,
    memoryMiB: 64,
  },
  [`${BOUTIQUE}/frontend`]: {
    ...boutique(8080, 6, '/src', '/src/server'),
    requires: addresses('PRODUCT_CATALOG CURRENCY CART RECOMMENDATION CHECKOUT SHIPPING AD'),
    exitCode: 2,
    services: {
      variables: /^(PRODUCT_?CATALOG|CURRENCY|CART)_SERVICE_ADDR$/,
      pages: /^\/($|cart$|product\/)/,
      error: 'Uh, oh! Something has failed.',
    },
  },
  [`${BOUTIQUE}/checkoutservice`]: {
    ...boutique(5050, 6, '/src', '/src/checkoutservice'),
    requires: addresses('SHIPPING PRODUCT_CATALOG CART CURRENCY EMAIL PAYMENT'),
    exitCode: 2,
  },
  [`${BOUTIQUE}/adservice`]: boutique(9555, 48, '/app', '/app/build/install/hipstershop/bin/AdService'),
  [`${BOUTIQUE}/cartservice`]: {
    ...boutique(7070, 16, '/app', '/app/cartservice'),
    portSettings: { ASPNETCORE_HTTP_PORTS: 7070, ASPNETCORE_URLS: 7070, PORT: 0 },
    user: 1000,
  },
  [`${BOUTIQUE}/currencyservice`]: boutique(7000, 20, '/usr/src/app', 'node', 'server.js'),
  [`${BOUTIQUE}/emailservice`]: boutique(8080, 20, '/email_server', 'python', 'email_server.py'),
  [`${BOUTIQUE}/paymentservice`]: boutique(50051, 20, '/usr/src/app', 'node', 'index.js'),
  [`${BOUTIQUE}/productcatalogservice`]: boutique(3550, 6, '/src', '/src/server'),
  [`${BOUTIQUE}/recommendationservice`]: boutique(8080, 20, '/recommendationservice', 'python', 'recommendation_server.py'),
  [`${BOUTIQUE}/shippingservice`]: boutique(50051, 6, '/src', '/src/shippingservice'),
} as const satisfies FactsTable;
