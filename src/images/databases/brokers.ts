/**
 * Minimal RabbitMQ and Kafka servers. They respond to handshakes and admin tools, and Kafka stores its topics. Messages and clustering
 * aren't simulated.
 */
import type { Program } from '#host';
import type { OptionSpec } from '#shell';
import { DATABASES } from '../facts/databases.ts';
import { optionNames, partsOfUri, readCommandLine } from './command-line.ts';
import { openStore } from './data-directory.ts';
import { printError, ENTRY_SCRIPTS, installed, plainTime, print, setting, WRITABLE, type Edition, type Software } from './software.ts';
import { named } from './tokens.ts';
import { clientOf, isUnreachable, DatabaseError, serve, unsupported } from './wire.ts';

/** RabbitMQ's ports: AMQP, and Erlang's distribution port, which rabbitmqctl connects to. */
const [AMQP_PORT, DISTRIBUTION_PORT] = DATABASES['library/rabbitmq'].ports;

/** The rabbitmqctl commands that succeed without doing anything. Lifecycle hooks use them, and a failed hook kills its container. */
const SETUP_VERB = /^(set_|add_|enable_|import_|wait$|await_)/;

const rabbitTool: Program = async (process) => {
  const flags = readCommandLine(process, { values: 'ntp', long: { node: 'n', timeout: 't' }, allowUnknown: true });
  const host = flags.value('n')?.split('@')[1];
  const answer = await clientOf<string, string>(process, 'rabbitmq', host ?? '127.0.0.1', DISTRIBUTION_PORT).once(flags.operands[0] ?? '');
  if (!(answer instanceof DatabaseError)) return print(process, answer);
  return isUnreachable(answer)
    ? printError(process, `Error: unable to perform an operation on node 'rabbit@${host ?? process.hostname}'.`, 69)
    : printError(process, answer.message, 64);
};

export const rabbitmq = ({ version = '4.1.4' }: Edition): Software => ({
  name: 'rabbitmq',
  ports: [AMQP_PORT, DISTRIBUTION_PORT],
  commands: ['rabbitmq-server', ...ENTRY_SCRIPTS],
  tools: () => installed({ 'rabbitmqctl rabbitmq-diagnostics': rabbitTool }),
  async start(process) {
    const node = `rabbit@${process.hostname}`;
    const port = Number(setting(process, 'RABBITMQ_NODE_PORT', 'RABBITMQ_NODE_PORT_NUMBER')) || AMQP_PORT;
    const running = `RabbitMQ on node ${node} is fully booted and running`;
    const answers = new Map(
      Object.entries({
        ping: 'Ping succeeded',
        status: `Status of node ${node} ...\nRuntime\n\nOS PID: ${process.pid}\nRabbitMQ version: ${version}\nNode name: ${node}`,
        cluster_status: `Cluster status of node ${node} ...\nRunning Nodes\n\n${node}`,
        check_running: running,
        is_running: running,
        await_startup: running,
        check_alarms: `Node ${node} reported no alarms, local or clusterwide`,
        check_local_alarms: `Node ${node} reported no local alarms`,
        check_port_connectivity: `Successfully connected to ports ${port}, ${DISTRIBUTION_PORT} on node ${node}`,
        check_virtual_hosts: `Node ${node} reported all vhosts as running`,
        node_health_check: 'Health check passed',
        list_queues: 'Listing queues for vhost / ...',
        list_users: `Listing users ...\nuser\ttags\n${setting(process, 'RABBITMQ_DEFAULT_USER', 'RABBITMQ_USERNAME') ?? 'guest'}\t[administrator]`,
        version,
      }),
    );
    const answer = (verb: string) =>
      answers.get(verb) ??
      (SETUP_VERB.test(verb)
        ? `SIMULATED: ${verb} has no effect in the lab.`
        : Promise.reject(unsupported(verb, [...answers.keys()].join(', '))));
    const hello = (text: string): string => (text.startsWith('AMQP') ? `\x01\0\0RabbitMQ ${version}\0PLAIN AMQPLAIN` : 'AMQP\0\0\t\x01');
    for (const each of [port, DISTRIBUTION_PORT]) await serve(process, each, { name: 'rabbitmq', hello, answer });
    for (const line of [
      `Starting RabbitMQ ${version}`,
      `started TCP listener on [::]:${port}`,
      'Server startup complete; 0 plugins started.',
    ])
      await print(process, `${plainTime(process)}+00:00 [info] <0.254.0> ${line}`);
    return undefined;
  },
});

const TOPIC_ACTIONS: readonly string[] = ['list', 'create', 'describe', 'delete'];
const TOPIC_FLAGS: OptionSpec = {
  longFlags: [...TOPIC_ACTIONS, ...optionNames('if-exists if-not-exists exclude-internal force')],
  longValues: optionNames('bootstrap-server zookeeper topic partitions replication-factor replica-assignment config command-config'),
};

function topicCommand(topics: { name: string; partitions: number }[], argv: readonly string[]): string[] {
  const flags = readCommandLine(
    { name: 'kafka-topics', argv },
    { ...TOPIC_FLAGS, allowUnknown: !argv.some((word) => /^--(create|delete)$/.test(word)) },
  );
  if (TOPIC_ACTIONS.filter((action) => flags.has(action)).length > 1)
    throw new DatabaseError('usage', 'Command must include exactly one action: --list, --describe, --create, --alter or --delete');
  if (flags.has('delete') && flags.operands.length > 0) throw unsupported(flags.operands.join(' '), 'one topic, after --topic');
  const name = flags.value('topic');
  const found = named(topics, name);
  const fail = (text: string): never => {
    throw new DatabaseError('topic', `Error while executing topic command : ${text}`);
  };
  if (flags.has('list')) return topics.map((topic) => topic.name).sort();
  if (flags.has('create') && name) {
    if (found) return flags.has('if-not-exists') ? [] : fail(`Topic '${name}' already exists.`);
    topics.push({ name, partitions: Number(flags.value('partitions')) || 1 });
    return [`Created topic ${name}.`, ...(Number(flags.value('replication-factor')) > 1 ? ['SIMULATED: only this broker knows it.'] : [])];
  }
  if (name && !found) return flags.has('if-exists') ? [] : fail(`Topic '${name}' does not exist as expected`);
  if (flags.has('describe'))
    return (found ? [found] : topics).map(
      (topic) => `Topic: ${topic.name}\tPartitionCount: ${topic.partitions}\tReplicationFactor: 1\tConfigs: `,
    );
  if (!found || !flags.has('delete')) throw unsupported(argv.join(' '), '--list, and --create, --describe and --delete with --topic');
  topics.splice(topics.indexOf(found), 1);
  return [];
}

const kafkaTool: Program = async (process) => {
  const { host = 'localhost', port = '9092' } = partsOfUri(
    readCommandLine(process, { ...TOPIC_FLAGS, allowUnknown: true }).value('bootstrap-server') ?? '',
  );
  const isForTopics = process.name.includes('topics');
  const answer = await clientOf<readonly string[], string[]>(process, 'kafka', host, Number(port)).once(
    isForTopics ? process.argv : ['--list'],
  );
  if (!(answer instanceof DatabaseError)) return print(process, ...(isForTopics ? answer : [`${host}:${port} -> (ApiVersions(18): 0)`]));
  return printError(
    process,
    isUnreachable(answer) ? `Connection to node -1 (${host}:${port}) could not be established. Node may not be available.` : answer.message,
  );
};

export function kafka({ version = '3.9.1', publisher }: Edition): Software {
  const [home, directory] = publisher === 'bitnami' ? ['/opt/bitnami/kafka', '/bitnami/kafka/data'] : ['/opt/kafka', '/var/lib/kafka/data'];
  return {
    name: 'kafka',
    ports: [9092],
    commands: ['kafka-server-start.sh', 'kafka-server-start', 'start-kafka.sh', 'run', ...ENTRY_SCRIPTS],
    files: { [directory]: WRITABLE },
    tools: () =>
      installed({ 'kafka-topics kafka-topics.sh kafka-broker-api-versions kafka-broker-api-versions.sh': kafkaTool }, [
        '/usr/bin',
        `${home}/bin`,
      ]),
    async start(process) {
      const store = await openStore<Parameters<typeof topicCommand>[0]>(
        process,
        setting(process, 'KAFKA_LOG_DIRS')?.split(',')[0] ?? directory,
        'topics',
        () => [],
      );
      const log = (line: string): Promise<number> => print(process, `[${plainTime(process).replace('.', ',')}] INFO ${line}`);
      const listeners = setting(process, 'KAFKA_LISTENERS', 'KAFKA_CFG_LISTENERS', 'KAFKA_ADVERTISED_LISTENERS');
      await log(`Kafka version: ${version} (org.apache.kafka.common.utils.AppInfoParser)`);
      for (const port of new Set(listeners?.match(/(?<=:)\d+/g) ?? ['9092'])) {
        await serve<string[]>(process, Number(port), {
          name: 'kafka',
          hello: (text) => (text[0] === '\0' ? '\0\0\0\n\0\0\0\x01\0\0\0\0\0\0' : ''),
          answer: (argv) => store.transact((topics) => topicCommand(topics, argv)),
        });
        await log(`Awaiting socket connections on 0.0.0.0:${port}. (kafka.network.DataPlaneAcceptor)`);
      }
      await log('Kafka Server started (kafka.server.KafkaRaftServer)');
      return undefined;
    },
  };
}
