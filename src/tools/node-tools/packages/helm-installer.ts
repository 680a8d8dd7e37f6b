/** The lab's own version of Helm's installation scripts, get-helm-3 and get-helm-4. */

/** What a request for the latest Helm 3 names. Its download then says that the lab has another version. */
export const HELM_3_RELEASE = '3.19.0';

export const helmInstaller = (latest: string): string => `#!/usr/bin/env bash
# Downloads Helm and installs it. This is a short script of the lab's own, and not Helm's.
set -e
version=\${DESIRED_VERSION:-v${latest}}
directory=\${HELM_INSTALL_DIR:-/usr/local/bin}
sudo=sudo
if [ "$(id -u)" = 0 ] || [ "$USE_SUDO" = false ]; then sudo=; fi
while [ $# -gt 0 ]; do
  case $1 in
    -v | --version) version=v\${2#v}; shift ;;
    --no-sudo) sudo= ;;
    *) echo "Usage: get_helm.sh [--version VERSION] [--no-sudo]" >&2; exit 1 ;;
  esac
  shift
done
archive=helm-$version-linux-amd64.tar.gz
work=$(mktemp -d)
cd "$work"
echo "Downloading https://get.helm.sh/$archive"
curl -fsSLO "https://get.helm.sh/$archive"
curl -fsSL "https://get.helm.sh/$archive.sha256sum" | sha256sum --check
tar xzf "$archive"
cd - > /dev/null
$sudo install "$work/linux-amd64/helm" "$directory/helm"
rm -r "$work"
echo "helm installed into $directory/helm"
`;
