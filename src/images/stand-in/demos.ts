/** Well-known demo applications, whose images have their port and the names of their services built in. */

/**
 * The demo applications, by repository pattern and then by component. Each entry has the component's port (0 for none), then the services
 * that it calls. A `VARIABLE=` prefix names the variable that overrides a service's address.
 */
const DEMOS: readonly (readonly [RegExp, Readonly<Record<string, string>>])[] = [
  [
    /examples-bookinfo-(reviews-v1|[a-z]+)/,
    {
      productpage: '9080 DETAILS_HOSTNAME=details:9080 REVIEWS_HOSTNAME=reviews:9080',
      'reviews-v1': '9080',
      reviews: '9080 RATINGS_HOSTNAME=ratings:9080',
      details: '9080',
      ratings: '9080',
    },
  ],
  [
    /weaveworksdemos\/(.+)/,
    {
      'front-end': '8079 catalogue:80 carts:80 orders:80 user:80 session-db:6379?',
      catalogue: '80 catalogue-db:3306',
      carts: '80 carts-db:27017',
      orders: '80 orders-db:27017 user:80 carts:80 payment:80 shipping:80',
      shipping: '80 rabbitmq:5672',
      'queue-master': '80 rabbitmq:5672',
      user: '80 MONGO_HOST=user-db:27017',
    },
  ],
  [/example-?voting-?app[-_](.+)/, { vote: '80 REDIS_HOST=redis:6379', result: '80 db:5432', worker: '0 REDIS_HOST=redis:6379 db:5432' }],
  [/\/gb-redis-?(.+)/, { follower: '0 redis-leader:6379', slave: '0 redis-master:6379' }],
  [/\/gb-(frontend)/, { frontend: '80 redis-leader:6379? redis-follower:6379? redis-master:6379? redis-slave:6379? redis-replica:6379?' }],
  [
    /robotshop\/rs-(.+)/,
    {
      web: '8080 CATALOGUE_HOST=catalogue:8080 USER_HOST=user:8080 CART_HOST=cart:8080 SHIPPING_HOST=shipping:8080 PAYMENT_HOST=payment:8080 RATINGS_HOST=ratings:80',
      catalogue: '8080 MONGO_URL=mongodb:27017',
      user: '8080 MONGO_URL=mongodb:27017 REDIS_HOST=redis:6379',
      cart: '8080 REDIS_HOST=redis:6379 CATALOGUE_HOST=catalogue:8080',
      shipping: '8080 DB_HOST=mysql:3306 CART_ENDPOINT=cart:8080',
      ratings: '80 PDO_URL=mysql:3306 CATALOGUE_URL=catalogue:8080',
      payment: '8080 AMQP_HOST=rabbitmq:5672 USER_HOST=user:8080 CART_HOST=cart:8080',
      dispatch: '0 AMQP_HOST=rabbitmq:5672',
    },
  ],
];

/** A service address that's built into an image. A `?` in DEMOS marks a guess, which only some versions of the image use. */
export interface BuiltInService {
  readonly variable: string;
  readonly host: string;
  readonly port: number;
  readonly isGuess: boolean;
}

/** Returns a demo image's built-in ports and services. Both are empty for other images. */
export function demoOf(repository: string): { readonly ports: readonly number[]; readonly services: readonly BuiltInService[] } {
  const lines = DEMOS.flatMap(([names, parts]) => Object.entries(parts).filter(([part]) => part === names.exec(repository)?.[1]));
  const [own, ...services] = (lines[0]?.[1] ?? '0').split(' ');
  return {
    ports: own === '0' ? [] : [Number(own)],
    services: services.map((word) => {
      const [, variable = '', host = '', port] = /^(?:(\w+)=)?(.+):(\d+)/.exec(word)!;
      return { variable, host, port: Number(port), isGuess: word.endsWith('?') };
    }),
  };
}
