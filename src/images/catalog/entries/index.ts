/** The generic images, one per file, in the order a teacher would choose. The control plane's are added by whoever composes a machine. */
import type { CatalogImage } from '../catalog-image.ts';
import { agnhost, livenessImage, serveHostnameImage, testWebserverImage } from './agnhost.ts';
import { alpine } from './alpine.ts';
import { busybox } from './busybox.ts';
import { conformanceImages } from './conformance.ts';
import { courseImages } from './course-servers.ts';
import { documentationImages } from './documentation.ts';
import { ealenEchoServer, echoserver, kicbaseEchoServer } from './echo-server.ts';
import { guestbook } from './guestbook.ts';
import { helloApp, jocatalinBootcamp, kubernetesBootcamp, whoamiImage } from './hello-app.ts';
import { helloWorld } from './hello-world.ts';
import { httpEchoImage } from './http-echo.ts';
import { httpd } from './httpd.ts';
import { nginx, nginxHttps, nginxUnprivileged } from './nginx.ts';
import { pause } from './pause.ts';
import { redis } from './redis.ts';
import { perlImage } from './perl.ts';
import { polinuxStress, progriumStress, vishStressImage } from './stress.ts';
import { curlImage, debian, dnsutils, netshoot, networkTools, ubuntu } from './userlands.ts';

export { alpine, busybox, httpd, nginx, redis };

/** Images that know nothing of Kubernetes. */
export const genericImages: readonly CatalogImage[] = Object.freeze([
  pause,
  busybox,
  nginx,
  nginxUnprivileged,
  nginxHttps,
  httpd,
  redis,
  guestbook,
  alpine,
  debian,
  ubuntu,
  curlImage,
  netshoot,
  dnsutils,
  ...networkTools,
  httpEchoImage,
  helloWorld,
  perlImage,
  helloApp,
  kubernetesBootcamp,
  jocatalinBootcamp,
  whoamiImage,
  kicbaseEchoServer,
  echoserver,
  ealenEchoServer,
  agnhost,
  livenessImage,
  serveHostnameImage,
  testWebserverImage,
  ...conformanceImages,
  ...documentationImages,
  ...courseImages,
  polinuxStress,
  progriumStress,
  vishStressImage,
]);
