#!/bin/sh
# Prints the command that installs packages on a system without apt-get.
#   sh scripts/setup/install-command.sh DEBIAN-PACKAGE…
for tool in dnf apk pacman brew; do
  command -v "$tool" >/dev/null 2>&1 && break
  tool=
done
names=
for package; do
  case $tool:$package in
    dnf:shellcheck) package=ShellCheck ;;
    dnf:iproute2) package=iproute ;;
    dnf:openssh-client) package=openssh-clients ;;
    dnf:procps | apk:procps) package=procps-ng ;;
    apk:util-linux | apk:bsdutils) package=util-linux-misc ;;
    pacman:openssh-client | pacman:openssh-server | brew:openssh-client | brew:openssh-server) package=openssh ;;
    pacman:procps) package=procps-ng ;;
    dnf:bsdutils | pacman:bsdutils) package=util-linux ;;
    pacman:python3) package=python ;;
    dnf:fonts-liberation) package=liberation-fonts ;;
    apk:fonts-liberation) package=font-liberation ;;
    pacman:fonts-liberation) package=ttf-liberation ;;
    apk:prometheus-alertmanager) package=alertmanager ;;
  esac
  case " $names " in *" $package "*) ;; *) names="$names $package" ;; esac
done
sudo='sudo '
[ "$(id -u)" != 0 ] || sudo=
case $tool in
  dnf) echo "${sudo}dnf install$names" ;;
  apk) echo "${sudo}apk add$names" ;;
  pacman) echo "${sudo}pacman -S$names" ;;
  brew) echo "brew install$names" ;;
  *) echo "${sudo}apt-get install$names (or the like of this system)" ;;
esac
