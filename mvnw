#!/bin/sh
# Runs Maven on a JDK that fits. Unless Maven 3.10 is installed, it downloads the one that .mvn/wrapper/maven-wrapper.properties
# names into .jofka. With MVNW_REPOURL, it downloads from that Maven repository instead.
set -eu
home=$(CDPATH='' cd "$(dirname "$0")" && pwd)
programs='java javac'
# shellcheck source=deploy/lib/run.sh
. "$home/deploy/lib/run.sh"
find_java
case $(mvn --batch-mode --quiet --version 2>/dev/null) in 3.[1-9][0-9].*) exec mvn "$@" ;; esac

property() { sed -n "s/^$1=//p" "$home/.mvn/wrapper/maven-wrapper.properties"; }
url=$(property distributionUrl)
name=$(basename "$url" -bin.zip)
if [ ! -d "$home/.jofka/$name" ]; then
  [ -z "${MVNW_REPOURL:-}" ] || url=${MVNW_REPOURL%/}/org/apache/maven/apache-maven/${name##*-}/$name-bin.zip
  echo "Downloading $url" >&2
  mkdir -p "$home/.jofka"
  scratch=$(mktemp -d "$home/.jofka/download.XXXXXX")
  (
    trap 'rm -rf "$scratch"' EXIT
    cd "$scratch"
    curl --fail --silent --show-error --location --output maven.zip "$url"
    sum=$(sha256sum maven.zip 2>/dev/null || shasum -a 256 maven.zip)
    [ "${sum%% *}" = "$(property distributionSha256Sum)" ] || { echo "mvnw: the download has a wrong checksum" >&2 && exit 1; }
    "$JAVA_HOME/bin/jar" --extract --file maven.zip
    chmod +x "$name/bin/mvn"
    mv "$name" ..
  )
fi
exec "$home/.jofka/$name/bin/mvn" "$@"
