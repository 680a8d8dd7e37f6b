/**
 * The files of an image's base distribution: directories, users, groups and release files. The distribution is inferred from the image's
 * programs (see userland.ts). A single-binary image has none.
 */
import { executablesOf, type ImageFile, type ResolvedImage } from '#containerd/oci';
import { DEBIAN_GROUPS, DEBIAN_USERS } from '#shell';

type FilesByPath = Readonly<Record<string, ImageFile>>;

const directories = (names: string): FilesByPath =>
  Object.fromEntries(
    names.split(' ').map((name) => [`/${name}`, { directory: true, ...(/^(var\/)?tmp$/.test(name) && { mode: 0o1777 }) }]),
  );

const BUSYBOX: FilesByPath = {
  ...directories('bin dev etc home lib proc root sys tmp usr/sbin var/log var/run var/spool/mail var/www'),
  '/lib64': { link: 'lib' },
  '/etc/passwd':
    'root:x:0:0:root:/root:/bin/sh\ndaemon:x:1:1:daemon:/usr/sbin:/bin/false\nbin:x:2:2:bin:/bin:/bin/false\nsys:x:3:3:sys:/dev:/bin/false\nsync:x:4:100:sync:/bin:/bin/sync\nmail:x:8:8:mail:/var/spool/mail:/bin/false\nwww-data:x:33:33:www-data:/var/www:/bin/false\noperator:x:37:37:Operator:/var:/bin/false\nnobody:x:65534:65534:nobody:/home:/bin/false\n',
  '/etc/group':
    'root:x:0:\ndaemon:x:1:\nbin:x:2:\nsys:x:3:\nadm:x:4:\ntty:x:5:\ndisk:x:6:\nlp:x:7:\nmail:x:8:\nkmem:x:9:\nwheel:x:10:root\ncdrom:x:11:\ndialout:x:18:\nfloppy:x:19:\nvideo:x:28:\naudio:x:29:\ntape:x:32:\nwww-data:x:33:\noperator:x:37:\nutmp:x:43:\nplugdev:x:46:\nstaff:x:50:\nlock:x:54:\nnetdev:x:82:\nusers:x:100:\nnobody:x:65534:\n',
};

/** The content of /etc/profile. It has to exist, because scripts source it, and sh exits if it's missing. */
const PROFILE = 'for part in /etc/profile.d/*.sh; do [ ! -r "$part" ] || . "$part"; done\nunset part\n';

const alpine = (version: string): FilesByPath => ({
  ...directories(
    'bin dev etc/apk home lib media/cdrom media/floppy media/usb mnt opt proc root run sbin srv sys tmp usr/bin usr/sbin usr/lib usr/local/bin usr/share var/cache/apk var/lib var/log var/run var/tmp',
  ),
  '/etc/passwd':
    'root:x:0:0:root:/root:/bin/sh\nbin:x:1:1:bin:/bin:/sbin/nologin\ndaemon:x:2:2:daemon:/sbin:/sbin/nologin\nlp:x:4:7:lp:/var/spool/lpd:/sbin/nologin\nsync:x:5:0:sync:/sbin:/bin/sync\nshutdown:x:6:0:shutdown:/sbin:/sbin/shutdown\nhalt:x:7:0:halt:/sbin:/sbin/halt\nmail:x:8:12:mail:/var/mail:/sbin/nologin\nnews:x:9:13:news:/usr/lib/news:/sbin/nologin\nuucp:x:10:14:uucp:/var/spool/uucppublic:/sbin/nologin\ncron:x:16:16:cron:/var/spool/cron:/sbin/nologin\nftp:x:21:21::/var/lib/ftp:/sbin/nologin\nsshd:x:22:22:sshd:/dev/null:/sbin/nologin\ngames:x:35:35:games:/usr/games:/sbin/nologin\nntp:x:123:123:NTP:/var/empty:/sbin/nologin\nguest:x:405:100:guest:/dev/null:/sbin/nologin\nnobody:x:65534:65534:nobody:/:/sbin/nologin\n',
  '/etc/group':
    'root:x:0:root\nbin:x:1:root,bin,daemon\ndaemon:x:2:root,bin,daemon\nsys:x:3:root,bin\nadm:x:4:root,daemon\ntty:x:5:\ndisk:x:6:root\nlp:x:7:lp\nkmem:x:9:\nwheel:x:10:root\nfloppy:x:11:root\nmail:x:12:mail\nnews:x:13:news\nuucp:x:14:uucp\ncron:x:16:cron\naudio:x:18:\ncdrom:x:19:\ndialout:x:20:root\nftp:x:21:\nsshd:x:22:\ninput:x:23:\ntape:x:26:root\nvideo:x:27:root\nnetdev:x:28:\nkvm:x:34:kvm\ngames:x:35:\nshadow:x:42:\nwww-data:x:82:\nusers:x:100:games\nntp:x:123:\nabuild:x:300:\nutmp:x:406:\nping:x:999:\nnogroup:x:65533:\nnobody:x:65534:\n',
  '/etc/profile': PROFILE,
  '/etc/issue': `Welcome to Alpine Linux ${version.split('.').slice(0, 2).join('.')}\nKernel \\r on \\m (\\l)\n\n`,
  '/etc/motd': 'Welcome to Alpine!\n',
  '/etc/shells': '# valid login shells\n/bin/sh\n/bin/ash\n',
  '/etc/alpine-release': `${version}\n`,
  '/etc/os-release': `NAME="Alpine Linux"\nID=alpine\nVERSION_ID=${version}\nPRETTY_NAME="Alpine Linux v${version.split('.').slice(0, 2).join('.')}"\nHOME_URL="https://alpinelinux.org/"\nBUG_REPORT_URL="https://gitlab.alpinelinux.org/alpine/aports/-/issues"\n`,
});

const DEBIAN_NAMES: Readonly<Record<string, string>> = {
  14: 'forky',
  13: 'trixie',
  12: 'bookworm',
  11: 'bullseye',
  10: 'buster',
  9: 'stretch',
  8: 'jessie',
  7: 'wheezy',
};

const UBUNTU_NAMES: Readonly<Record<string, string>> = {
  '25.10': 'Questing Quokka',
  '25.04': 'Plucky Puffin',
  '24.10': 'Oracular Oriole',
  '24.04': 'Noble Numbat',
  '23.10': 'Mantic Minotaur',
  '23.04': 'Lunar Lobster',
  '22.10': 'Kinetic Kudu',
  '22.04': 'Jammy Jellyfish',
  '21.10': 'Impish Indri',
  '21.04': 'Hirsute Hippo',
  '20.10': 'Groovy Gorilla',
  '20.04': 'Focal Fossa',
  '19.10': 'Eoan Ermine',
  '19.04': 'Disco Dingo',
  '18.10': 'Cosmic Cuttlefish',
  '18.04': 'Bionic Beaver',
  '16.04': 'Xenial Xerus',
  '14.04': 'Trusty Tahr',
  '12.04': 'Precise Pangolin',
};

/** /etc/os-release of Debian and Ubuntu. */
const debianRelease = (id: string, name: string, version: string, title: string, codename: string): string =>
  `PRETTY_NAME="${title}"\nNAME="${name}"\nVERSION_ID="${version}"\nVERSION="${title.slice(title.indexOf(version))}"\nVERSION_CODENAME=${codename}\nID=${id}\n${id === 'ubuntu' ? 'ID_LIKE=debian\n' : ''}HOME_URL="https://www.${id}.${id === 'ubuntu' ? 'com' : 'org'}/"\n`;

function debian(isUbuntu: boolean, version: string): FilesByPath {
  const [major = ''] = version.split('.');
  const codename = isUbuntu ? (UBUNTU_NAMES[version]?.split(' ')[0] ?? '').toLowerCase() : (DEBIAN_NAMES[major] ?? '');
  const isLongTerm = /^\d[02468]\.04$/.test(version);
  const title = isUbuntu ? `Ubuntu ${version}${isLongTerm ? ' LTS' : ''}` : `Debian GNU/Linux ${major}`;
  return {
    ...directories(
      'boot dev etc/apt home media mnt opt proc root run srv sys tmp usr/bin usr/sbin usr/lib usr/lib64 usr/local/bin usr/local/sbin usr/share var/cache/apt var/lib/dpkg var/log var/tmp',
    ),
    ...Object.fromEntries(['bin', 'lib', 'lib64', 'sbin'].map((name) => [`/${name}`, { link: `usr/${name}` }])),
    '/var/run': { link: '/run' },
    '/etc/passwd': DEBIAN_USERS,
    '/etc/group': DEBIAN_GROUPS,
    '/etc/profile': PROFILE,
    '/root/.profile': '',
    '/root/.bashrc': '',
    '/etc/issue': `${title} \\n \\l\n\n`,
    '/etc/issue.net': `${title}\n`,
    '/etc/shells': '# /etc/shells: valid login shells\n/bin/sh\n/usr/bin/sh\n/bin/bash\n/usr/bin/bash\n',
    ...(isUbuntu && {
      '/etc/lsb-release': `DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=${version}\nDISTRIB_CODENAME=${codename}\nDISTRIB_DESCRIPTION="${title}"\n`,
    }),
    '/etc/debian_version': isUbuntu ? `${codename}/sid\n` : `${version}\n`,
    '/etc/os-release': isUbuntu
      ? debianRelease('ubuntu', 'Ubuntu', version, title, codename)
      : debianRelease('debian', 'Debian GNU/Linux', major, `${title} (${codename})`, codename),
  };
}

/** The distribution versions that application images are built on. */
const DEFAULT_ALPINE_VERSION = '3.22.2';
const DEFAULT_DEBIAN_VERSION = '12.12';
const DEFAULT_UBUNTU_VERSION = '24.04';

/** Returns the base distribution's files by path. The image's own files override them. */
export function systemFiles({ image, release }: ResolvedImage): FilesByPath {
  const { repository } = image;
  const programs = executablesOf(image.programs);
  // For a distribution's own image, the tag determines the version.
  const own = /\/(alpine|debian|ubuntu)$/.test(repository) ? (release.software ?? release.version) : undefined;
  if (Object.hasOwn(programs, '/sbin/apk') || Object.hasOwn(programs, '/usr/bin/apk')) return alpine(own ?? DEFAULT_ALPINE_VERSION);
  if (Object.hasOwn(programs, '/bin/busybox')) return BUSYBOX;
  if (!Object.hasOwn(programs, '/usr/bin/apt')) return directories('dev etc proc root sys tmp var/run');
  const isUbuntu = Object.hasOwn(programs, '/usr/bin/free');
  return debian(isUbuntu, own ?? (isUbuntu ? DEFAULT_UBUNTU_VERSION : DEFAULT_DEBIAN_VERSION));
}
