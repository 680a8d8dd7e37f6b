/**
 * The default configuration, welcome page and error pages of nginx's image. The layout matches the real image, but the wording is the
 * lab's.
 */

/** /etc/nginx/nginx.conf. */
export const nginxConf = `
user  nginx;
worker_processes  auto;

error_log  /var/log/nginx/error.log notice;
pid        /run/nginx.pid;

events {
    worker_connections  1024;
}

http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;

    log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                      '$status $body_bytes_sent "$http_referer" '
                      '"$http_user_agent" "$http_x_forwarded_for"';

    access_log  /var/log/nginx/access.log  main;

    sendfile        on;
    keepalive_timeout  65;

    include /etc/nginx/conf.d/*.conf;
}
`;

/** The nginx.conf of nginx-unprivileged, which has no `user` and writes only below /tmp. */
export const unprivilegedConf = (): string =>
  nginxConf
    .replace('user  nginx;\n', '')
    .replace('/run/nginx.pid', '/tmp/nginx.pid')
    .replace(
      'http {\n',
      `http {
    proxy_temp_path /tmp/proxy_temp;
    client_body_temp_path /tmp/client_temp;
    fastcgi_temp_path /tmp/fastcgi_temp;
    uwsgi_temp_path /tmp/uwsgi_temp;
    scgi_temp_path /tmp/scgi_temp;

`,
    );

/** /etc/nginx/mime.types, with the most common types. */
export const mimeTypes = `types {
    text/html                 html htm shtml;
    text/css                  css;
    text/xml                  xml;
    text/plain                txt;
    image/gif                 gif;
    image/jpeg                jpeg jpg;
    image/png                 png;
    image/svg+xml             svg svgz;
    image/webp                webp;
    image/x-icon              ico;
    font/woff2                woff2;
    application/javascript    js;
    application/json          json;
    application/pdf           pdf;
    application/zip           zip;
}
`;

/** /etc/nginx/conf.d/default.conf. */
export const defaultConf = `server {
    listen       80;
    server_name  localhost;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`;

/** /usr/share/nginx/html/index.html. Keep its title, which courses check for. */
export const welcomePage = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
<style>
body { max-width: 640px; padding: 1rem 2rem; font: 16px/1.5 system-ui, sans-serif; }
h1 { color: green; font-size: 2em; }
</style>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>This page is served by the nginx of a simulated container. The server works;
what it serves is waiting to be put in place of this page.</p>
</body>
</html>
`;

/** /usr/share/nginx/html/50x.html. */
export const errorPage50x = `<!DOCTYPE html>
<html>
<head><title>Error</title></head>
<body>
<h1>An error occurred.</h1>
<p>The server failed to answer this request. Retry later.</p>
</body>
</html>
`;

const REASONS: Readonly<Record<number, string>> = {
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Authorization Required',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  410: 'Gone',
  413: 'Request Entity Too Large',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

/** nginx's internal status for a plain request to a TLS port. `error_page` can catch it, and the client sees 400. */
export const PLAIN_TO_TLS = 497;

export const sentStatus = (status: number): number => (status === PLAIN_TO_TLS ? 400 : status);

/** nginx's built-in page of a status. */
export function statusPage(status: number, product: string): string {
  const code = sentStatus(status);
  const heading = `${code} ${REASONS[code] ?? ''}`.trim();
  const cause = status === PLAIN_TO_TLS ? 'The plain HTTP request was sent to HTTPS port' : '';
  const [title, detail] = cause ? [`${code} ${cause}`, `<center>${cause}</center>\r\n`] : [heading, ''];
  return `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<center><h1>${heading}</h1></center>\r\n${detail}<hr><center>${product}</center>\r\n</body>\r\n</html>\r\n`;
}
