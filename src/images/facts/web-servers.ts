/** The facts about web server and proxy images, and about applications built on PHP's image. */
import type { FactsTable, ImageFacts } from './image-facts.ts';

// There is no `writes` here, because the lab's nginx finds the paths that it must write in its own configuration.
const NGINX = {
  entrypoint: ['/docker-entrypoint.sh'],
  cmd: ['nginx', '-g', 'daemon off;'],
  account: 'nginx:x:101:101:nginx user:/nonexistent:/bin/false',
  memoryMiB: 5,
} as const;

const PHP_BINARIES = `pear pecl phar php-cgi php-config phpdbg phpize docker-php-entrypoint docker-php-ext-configure docker-php-ext-enable
  docker-php-ext-install docker-php-source`;

const PHP_FPM = { cmd: ['php-fpm'], ports: [9000], configuration: ['/usr/local/etc/php-fpm.d', '/usr/local/etc/php-fpm.conf'], writes: [] };

/** The facts shared by images that are based on `php:apache`. */
export const PHP_APACHE = {
  entrypoint: ['docker-php-entrypoint'],
  cmd: ['apache2-foreground'],
  serverArguments: /^-/,
  workingDir: '/var/www/html',
  binaries: `${PHP_BINARIES} php php-fpm apache2 apache2-foreground apache2ctl apachectl a2disconf a2dismod a2dissite a2enconf a2enmod a2ensite`,
  ports: [80],
  configuration: ['/etc/apache2'],
  directories: { '/var/www/html': 0o1777, '/var/run/apache2': 0o1777 },
  writes: [
    {
      path: '/var/run/apache2',
      setting: 'APACHE_RUN_DIR',
      movedBy: /APACHE_PID_FILE/,
      error: '[core:error] [pid 1] ({errno}){reason}: AH00099: could not create {path}/apache2.pid',
    },
  ],
  memoryMiB: 10,
  variants: [[/fpm/, PHP_FPM]],
} as const satisfies Partial<ImageFacts>;

const WORDPRESS_DATABASE = {
  variables: /^WORDPRESS_DB_HOST$/,
  // Only PHP pages fail without the database, because Apache serves the static files itself.
  pages: /^[^.]*$|\.php$/,
  error: 'Error establishing a database connection',
} as const;

export const WEB_SERVERS = {
  'library/nginx': { source: 'nginx/docker-nginx', ...NGINX, ports: [80] },
  'nginxinc/nginx-unprivileged': { source: 'nginx/docker-nginx-unprivileged', ...NGINX, ports: [8080], user: 101 },
  'library/httpd': {
    source: 'docker-library/httpd',
    cmd: ['httpd-foreground'],
    workingDir: '/usr/local/apache2',
    ports: [80],
    configuration: ['/usr/local/apache2/conf'],
    directories: { '/usr/local/apache2/logs': 0o755 },
    writes: [
      {
        path: '/usr/local/apache2/logs',
        movedBy: /PidFile/i,
        error: '[core:error] [pid 1:tid 1] ({errno}){reason}: AH00099: could not create {path}/httpd.pid',
      },
    ],
    memoryMiB: 5,
  },
  'library/tomcat': {
    source: 'docker-library/tomcat',
    cmd: ['catalina.sh', 'run'],
    workingDir: '/usr/local/tomcat',
    binaries: 'catalina.sh configtest.sh daemon.sh digest.sh shutdown.sh startup.sh version.sh java jar jcmd keytool',
    ports: [8080],
    configuration: ['/usr/local/tomcat/conf'],
    directories: { '/usr/local/tomcat/webapps': 0o755, '/usr/local/tomcat/logs': 0o1777 },
    memoryMiB: 48,
  },
  'library/haproxy': {
    source: 'docker-library/haproxy',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['haproxy', '-f', '/usr/local/etc/haproxy/haproxy.cfg'],
    serverArguments: /^-/,
    binaries: 'haproxy',
    user: 'haproxy',
    account: 'haproxy:x:99:99::/var/lib/haproxy:/bin/sh',
    directories: { '/var/lib/haproxy': 0o755 },
    reads: {
      setting: '-f',
      error: '[ALERT]    (1) : config : Cannot open configuration file/directory {path} : No such file or directory',
    },
    memoryMiB: 5,
    variants: [[/^(1\.|2\.[0-3]\b)/, { user: 0 }]],
  },
  'library/traefik': {
    source: 'traefik/traefik-library-image',
    entrypoint: ['/entrypoint.sh'],
    cmd: ['traefik'],
    serverArguments: /^(-|healthcheck$|version$)/,
    binaries: 'traefik',
    ports: [80, 8080],
    portSettings: { 'TRAEFIK_*': 0 },
    configuration: ['/etc/traefik', '/traefik.yml', '/traefik.yaml', '/traefik.toml'],
    memoryMiB: 12,
  },
  'library/caddy': {
    source: 'caddyserver/caddy-docker',
    cmd: ['caddy', 'run', '--config', '/etc/caddy/Caddyfile', '--adapter', 'caddyfile'],
    workingDir: '/srv',
    binaries: 'caddy',
    ports: [80, 2019],
    configuration: ['/etc/caddy', '/srv/Caddyfile'],
    memoryMiB: 8,
  },
  'library/php': {
    source: 'docker-library/php',
    entrypoint: ['docker-php-entrypoint'],
    cmd: ['php', '-a'],
    serverArguments: /^-/,
    isInteractive: true,
    binaries: PHP_BINARIES,
    memoryMiB: 5,
    variants: [
      [/apache|fpm/, { ...PHP_APACHE, isInteractive: false }],
      [/fpm/, PHP_FPM],
    ],
  },
  'library/wordpress': {
    source: 'docker-library/wordpress',
    ...PHP_APACHE,
    entrypoint: ['docker-entrypoint.sh'],
    binaries: `${PHP_APACHE.binaries} docker-ensure-installed.sh`,
    configuration: ['/etc/apache2', '/var/www/html/wp-config.php'],
    volumes: ['/var/www/html'],
    memoryMiB: 20,
    services: {
      ...WORDPRESS_DATABASE,
      login: {
        protocol: 'mysql',
        user: ['WORDPRESS_DB_USER', 'example username'],
        password: ['WORDPRESS_DB_PASSWORD', 'example password'],
        database: ['WORDPRESS_DB_NAME', 'wordpress'],
      },
    },
    variants: [
      // Until 5.7, the entrypoint logged in as root by default and created the database.
      [
        /^([34]|5\.[0-6])\b/,
        {
          services: {
            ...WORDPRESS_DATABASE,
            login: { protocol: 'mysql', user: ['WORDPRESS_DB_USER', 'root'], password: ['WORDPRESS_DB_PASSWORD'] },
          },
        },
      ],
      [/fpm/, PHP_FPM],
      [
        /^cli/,
        {
          cmd: ['wp', 'shell'],
          serverArguments: /^/,
          binaries: `${PHP_BINARIES} php wp`,
          user: 'www-data',
          account: 'www-data:x:82:82::/home/www-data:/sbin/nologin',
          writes: [],
        },
      ],
    ],
  },
  'library/drupal': { source: 'docker-library/drupal', ...PHP_APACHE, workingDir: '/opt/drupal', programDirectories: ['/opt/drupal'] },
  'library/nextcloud': {
    source: 'nextcloud/docker',
    ...PHP_APACHE,
    entrypoint: ['/entrypoint.sh'],
    binaries: `${PHP_APACHE.binaries} /cron.sh occ`,
    volumes: ['/var/www/html'],
    memoryMiB: 20,
  },
  'library/phpmyadmin': {
    source: 'phpmyadmin/docker',
    ...PHP_APACHE,
    entrypoint: ['/docker-entrypoint.sh'],
    portSettings: { APACHE_PORT: 80 },
  },
  'library/adminer': {
    source: 'TimWolla/docker-adminer',
    entrypoint: ['entrypoint.sh', 'docker-php-entrypoint'],
    cmd: ['php', '-S', '[::]:8080', '-t', '/var/www/html'],
    serverArguments: /^-/,
    workingDir: '/var/www/html',
    binaries: `${PHP_BINARIES} php php-fpm`,
    ports: [8080],
    portSettings: { '-S': 8080 },
    user: 'adminer',
    account: 'adminer:x:100:101::/home/adminer:/sbin/nologin',
    memoryMiB: 6,
    variants: [[/fastcgi/, PHP_FPM]],
  },
} as const satisfies FactsTable;
