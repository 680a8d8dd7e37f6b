/** The tools with which an administrator sets up blank machines. Each line builds on those before it. */
// @covers src/tools/node-tools/declarations
// @covers src/tools/node-tools/tools.ts
// @covers src/tools/provisioning/tuning-parameters.ts
import { strToU8, zipSync } from 'fflate';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { VERSION } from '../../../current-release.ts';
import { simulatedLab, type SimulatedLab } from '../../simulated-lab.ts';
import { step } from '../../step.ts';

const SUPPLIED: Readonly<Record<string, Uint8Array | string>> = {
  'https://github.com/ada/notes/archive/HEAD.zip': zipSync({ 'notes-main/units/a.txt': strToU8('cloned\n') }),
  'https://github.com/ada/climbs/archive/HEAD.zip': zipSync({ 'x/../../a': strToU8('a') }),
  'https://github.com/ada/broken/archive/HEAD.zip': 'no archive',
  'https://example.org/one': '1\n',
};
let site: SimulatedLab;

beforeAll(async () => {
  const spec = { controlPlanes: 0, workers: 0, hosts: ['a', 'b'] } as const;
  site = await simulatedLab('tools', spec, undefined, { downloads: (url) => Promise.resolve(SUPPLIED[url]) });
  await site.settle(site.lab.ready, 60_000, 'ssh works');
});
afterAll(() => site.lab.close());

const DENIED = /Permission denied \(publickey\)/;
const onlyKey = 'ssh -o IdentitiesOnly=yes -i key';
const configure = (line: string): string => `ssh b 'echo ${line} > /etc/ssh/sshd_config.d/own.conf; systemctl restart ssh'; sleep 2`;

const SESSION: readonly [line: string, output: string | RegExp][] = [
  ['mkdir -p w/d/empty; cd w; echo 1 > x.crt; echo 2 > x.key; chmod 700 x.key; scp x.* a:~/; ssh a stat -c %a x.crt x.key', '644\n700\n'],
  ["scp 'a:~/x.{crt,key}' 10.0.0.102:new/; scp 'b:new/*.key' back; cat back", '2\n'],
  ["scp -r d 'a:my dir'; scp -r d/. a:/tmp; ssh a ls -d my*/* /tmp/empty", '/tmp/empty\nmy dir/empty\n'],
  ['scp x.crt a:/no/such/; echo $?', /dest open "\/no\/such\/": No such.*\n1/],
  ["scp 'a:{absent,x.crt}' d; echo $?; ls d", /absent: No such.*\n1\nempty\nx.crt/],
  ['scp x.crt x.key a:x.crt', /Not a directory/],
  [`ssh-keygen -qt ed25519 -N '' -f key; ${onlyKey} b true`, DENIED],
  [`ssh-copy-id -i key b; ssh-copy-id -i key b; ${onlyKey} b hostname`, /added: 1[^]*skipped.*\nb\n$/],
  [`chmod 644 key; ${onlyKey} b true; chmod 600 key`, /bad permissions\n.*denied/],
  ['ssh-keygen -qN secret -f other; ls other', /passphrases[^]*No such file/],
  ["printf 'Host second\\n HostName b\\n' > ~/.ssh/config; ssh second hostname", 'b\n'],
  ['ssh-keyscan a | sed s/^a/b/ > ~/.ssh/known_hosts; ssh b true', /Host key verification failed/],
  ['ssh-keygen -R b >/dev/null; ssh-keyscan b > ~/.ssh/known_hosts; ssh b hostname', 'b\n'],
  ["ssh b 'groupadd -r ops; useradd -m -G ops ada'; ssh ada@b 'id; pwd; sudo id -u; touch /etc/x'", /999\(ops\)\n\/home\/ada\n0\n.*denied/],
  ['ssh ada@b sudo touch /etc/x; ssh b useradd ada; echo $?', "useradd: user 'ada' already exists\n9\n"],
  [`${configure('PermitRootLogin no')}; ssh b true`, DENIED],
  ["ssh ada@b 'sudo rm /etc/ssh/sshd_config.d/own.conf; sudo systemctl restart ssh'; sleep 2; ssh b whoami", /root\n$/],
  [`${configure('TrustedUserCAKeys none')}; eval $(ssh-agent); ssh-add key; ssh a ssh b true`, DENIED],
  ['ssh -A a sudo -E ssh b hostname', 'b\n'],
  ["su - root -c 'pwd; ssh a hostname'; echo pwd | sudo -i", '/root\na\n/root\n'],
  ['ssh a "sed -i \'/^127.0.1.1/s/a$/a.lab a/\' /etc/hosts; hostname --fqdn; ssh a.lab hostname"', 'a.lab\na\n'],
  [`echo 'export SITE="a $b"' | ssh a 'cat > /etc/environment'; ssh a printenv SITE`, 'a $b\n'],
  ["ssh a 'useradd -G sudo bo; ls /etc/sudoers.d; groups bo absent'", "bo : bo sudo\ngroups: 'absent': no such user\n"],
  ['ssh a sysctl -n net.ipv6.conf.lo.disable_ipv6=1 fs.nr_open', '1\n1048576\n'],
  ['ssh a dig b', /install systemd-resolved/],
  ["ssh a 'apt-get install -y systemd-resolved &>/dev/null; sleep 1; dig +short b; dig +short -x 10.0.0.102'", '10.0.0.102\nb.\n'],
  [
    `ssh a 'curl -sLO https://dl.k8s.io/${VERSION}/bin/linux/amd64/kubeadm; chmod +x kubeadm; timeout 5 ./kubeadm init phase kubelet-start; cat /var/lib/kubelet/config.yaml'`,
    /resolvConf: \/run\/systemd\/resolve\/resolv.conf/,
  ],
  ['ssh a reboot; sleep 20; ssh a dig +short b', /10.0.0.102\n$/],
  ["ssh a 'apt-get remove -y systemd-resolved >/dev/null; cat /etc/resolv.conf'", ''],
  [
    `ssh a '(apt-get install -y etcd-server; openssl genrsa -out k; openssl req -new -key k -subj /CN=ca -out ca.csr
      openssl x509 -req -in ca.csr -signkey k -out v1.crt; echo subjectAltName=DNS:a > ext
      openssl x509 -req -in ca.csr -signkey k -extfile ext -out v3.crt
      openssl req -new -key k -subj /CN=a | openssl x509 -req -CA v1.crt -CAkey k -extfile ext -out a.crt; systemctl stop etcd) &>/dev/null
      etcd --cert-file a.crt --key-file k --listen-client-urls https://0.0.0.0:2379 --advertise-client-urls https://a:2379 &>/dev/null &
      sleep 3; for ca in v1 v3; do curl -so /dev/null --cacert $ca.crt https://a:2379/version; echo $?; done; kill $!'`,
    '0\n60\n',
  ],
  ['ssh a cat /sys/class/dmi/id/product_uuid', /^\w{8}(-\w{4}){3}-\w{12}\n$/],
  ['mkdir out; tar czf t.tgz --exclude=empty d; tar xvf t.tgz --strip-components 1 -C out; ls out', 'd/x.crt\nx.crt\n'],
  ["tar tf t.tgz --wildcards '*.crt' absent; echo $?", /^d\/x.crt\n.*absent: Not found in archive\n.*\n2/],
  ['echo https://example.org/one > list; for o in -N -N -q; do wget -q $o -P got -i list; done; ls got', 'one\none.1\n'],
  ["sha256sum x.* | tr -s ' ' > sums; rm x.key; sha256sum --check --ignore-missing sums", 'x.crt: OK\n'],
  [
    "ssh a '(apt-get update; apt-get install -y git) >/dev/null; git clone -q https://github.com/ada/notes.git; cat notes/units/a.txt'",
    'cloned\n',
  ],
  [
    "ssh a 'apt-get install -y socat unzip >/dev/null; socat TCP-LISTEN:2222,fork TCP:b:22 >/dev/null 2>&1 &'; sleep 1; ssh -p 2222 a hostname",
    'b\n',
  ],
  [
    "ssh a 'curl -s --remote-name-all https://github.com/ada/notes/archive/HEAD.zip; unzip -q HEAD.zip -d z; cat z/*/units/a.txt'",
    'cloned\n',
  ],
  ['ssh a scp x.crt workstation:/tmp/sent; cat /tmp/sent', '1\n'],
  ['scp x.crt a:/missing/x.crt; echo $?', /dest open "\/missing\/x.crt": No such file or directory\n1\n$/],
  ['ln -s absent d/broken; scp -r d a:partly; echo $?; ssh a ls partly', /broken": No such.*\n1\nempty\nx.crt\n$/],
  ['mkdir loop; ln -s . loop/a; ln -s . loop/b; scp -r loop a:', /many levels/],
  ['mkdir s in; ln -s ../out s/l; tar cf l.tar -C s l l/x.crt; rm out/x.crt; tar xf l.tar -C in 2>/dev/null; echo $?; ls out', '2\n'],
  ['tar cf s.tar s; tar xf s.tar -C in; tar xf s.tar -C in; readlink in/s/l', '../out\n'],
  ['echo old > both; wget -qO both -i list https://example.org/one; cat both', '1\n1\n'],
  ["ssh a 'useradd -u 1500 x; useradd y; id -u y; usermod -a y'", /^1501\n.*only allowed with the -G/],
  [
    `printf 'AllowUsers x\\nAllowUsers root\\nPermitRootLogin Yes\\n' | ssh a 'cat > /etc/ssh/sshd_config; systemctl restart ssh'; sleep 2; ssh a whoami; ssh y@a true`,
    /^root\n.*denied/,
  ],
  [
    `printf 'Port 2222\\nPort 2223\\nPort 22\\nPort 22\\n' | ssh a 'cat > /etc/ssh/sshd_config; systemctl restart ssh'; sleep 2; ssh a whoami; ssh -p 2223 a journalctl -u ssh`,
    /^root\n[^]*Bind to port 2222 .*already in use.\n.*port 2223.\n.*port 22.\n/,
  ],
  ["ssh a 'echo Port 99999 > /etc/ssh/sshd_config; sshd -t; sshd -p 23'", /line 1: .*\n.*doesn't support -p/],
  ['openssl s_client -connect a:22 -showcerts -tls1_2', /END CERTIFICATE-+\n---\nServer certificate\nsubject[^]*Protocol: TLSv1\.2/],
  ["ssh-keygen -qN '' -b 1024 -f rsa; ssh-keygen -lf rsa", /^1024 .*\(RSA\)/],
  ['git clone https://example.1/ada/notes', /illegal format/],
  ['git clone https://github.com/ada/climbs', /invalid path/],
  ['git clone https://github.com/ada/broken', /isn't a readable zip/],
  ['git clone https://github.com/ada/absent', /Download https:.*absent\/archive\/HEAD.zip/],
];

it('an administrator sets up two blank machines', async () => {
  for (const [line, output] of SESSION)
    await step(line, async () => {
      const { stdout } = await site.run(`{ ${line}; } 2>&1`);
      expect(stdout).toEqual(typeof output === 'string' ? output : expect.stringMatching(output));
    });
});
