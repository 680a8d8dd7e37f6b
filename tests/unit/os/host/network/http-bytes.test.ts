/** HTTP/1.1 as bytes: typed at a port, and carried over a way that knows only bytes. */
import { beforeAll, describe, expect, it } from 'vitest';
import { createHttpClient, listenHttp, tunnelBytes, type HttpAnswer, type Process } from '#host';
import { createSimulation, type Simulation } from '#host/simulated';

async function* pieces(...texts: string[]): AsyncGenerator<string> {
  yield* texts;
}

describe('a port that speaks HTTP', () => {
  let simulation: Simulation;
  let process: Process;
  const bytesOf = (message: unknown): string => (typeof message === 'string' ? message : new TextDecoder().decode(message as Uint8Array));

  /** What comes back for a text typed at the port, until the server closes. */
  const typed = async (text: string): Promise<string> => {
    const answer = async (): Promise<string> => {
      const connection = await process.network.dial('127.0.0.1', 80);
      for (const part of text.match(/.{1,7}/gs)!) await connection.send(part);
      let all = '';
      for (let message = await connection.receive(); message !== undefined; message = await connection.receive()) all += bytesOf(message);
      return all;
    };
    return simulation.settle(answer(), 5_000, text);
  };

  beforeAll(async () => {
    simulation = createSimulation({ seed: 'bytes', turn: (callback) => void setImmediate(callback) });
    const machine = await simulation.powerOn({ name: 'a', address: '10.0.0.1', zone: 'a' });
    machine.spawn((given) => ((process = given), new Promise<number>(() => undefined)), { name: 'test' });
    await simulation.run(10);
    await listenHttp(
      process.network,
      80,
      {},
      async (request): Promise<HttpAnswer> => {
        if (request.path === '/empty') return { status: 204, headers: [] };
        if (request.path === '/pieces') return { status: 200, headers: [], body: pieces('one ', 'two') };
        return {
          status: 200,
          headers: [['content-type', 'text/plain']],
          body: `${request.method} ${request.path} ${await request.text()}`,
        };
      },
      (error) => {
        throw error;
      },
    );
  });

  it('answers a request typed as text, and ends the connection as it was asked to', async () => {
    expect(await typed('GET /a HTTP/1.0\r\n\r\n')).toBe(
      'HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 7\r\nConnection: close\r\n\r\nGET /a ',
    );
  });

  it('answers several requests in their order, with bodies of a length and in chunks', async () => {
    const answers = await typed(
      'POST /a HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhello' +
        'POST /b HTTP/1.1\nTransfer-Encoding: chunked\n\n3\r\nabc\r\n0\r\n\r\n' +
        'GET /pieces HTTP/1.1\r\nConnection: close\r\n\r\n',
    );
    expect(answers.split('HTTP/1.1 200 OK').map((answer) => answer.split('\r\n\r\n').slice(1).join('|'))).toEqual([
      '',
      'POST /a hello',
      'POST /b abc',
      '4\r\none \r\n3\r\ntwo\r\n0|',
    ]);
  });

  it('refuses what is no request', async () => {
    expect(await typed('hello\r\n\r\n')).toMatch(/^HTTP\/1\.1 400 Bad Request\r\n/);
  });

  it('is reached by the lab’s clients over a way that carries bytes alone', async () => {
    const carried: string[] = [];
    await process.network.listen(8080, {}, (connection) => {
      const tunnel = async (): Promise<void> => {
        const far = await process.network.dial('127.0.0.1', 80);
        await tunnelBytes(
          connection,
          {
            send: (bytes) => (carried.push(new TextDecoder().decode(bytes)), far.send(bytes)),
            async receive() {
              const message = await far.receive();
              return typeof message === 'string' ? new TextEncoder().encode(message) : (message as Uint8Array | undefined);
            },
            end: () => far.close(),
          },
          (error) => {
            throw error;
          },
        );
      };
      void tunnel();
    });
    const client = createHttpClient(process.network, process.clock, { address: '127.0.0.1', port: 8080 });
    const ask = async (method: string, path: string, body?: string): Promise<string> => {
      const response = await client.request({ method, path, headers: [['host', 'a']], ...(body ? { body } : {}) });
      return `${response.status} ${await response.text()}`;
    };
    const all = Promise.all([ask('GET', '/a'), ask('POST', '/b', 'hello'), ask('GET', '/pieces'), ask('GET', '/empty')]);
    expect(await simulation.settle(all, 5_000, 'answers')).toEqual(['200 GET /a ', '200 POST /b hello', '200 one two', '204 ']);
    expect(carried[0]).toBe('GET /a HTTP/1.1\r\nHost: a\r\n\r\n');
  });
});
