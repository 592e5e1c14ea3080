# shellcheck shell=bash
# Sourced by quickstart.sh and test.sh: chooses between a native build and a container engine.
# It runs before anything else, also on macOS, so it uses only bash 3.2 and POSIX programs.
#   STATUSHIVE_ENGINE       docker or podman: use this engine, even on Debian
#   STATUSHIVE_OS_RELEASE   the file to read instead of /etc/os-release

# os_release NAME: prints one field of os-release(5), or nothing where the file is missing.
os_release() {
  sed -n "s/^$1=//p" "${STATUSHIVE_OS_RELEASE:-/etc/os-release}" 2>/dev/null | tr -d "\"'\r" || true
}

# engine_problem docker|podman: prints why an installed engine cannot build the Dockerfile, or nothing if it can.
engine_problem() {
  local output
  if ! output=$("$1" info 2>&1); then
    case $1:$output in
      docker:*[Pp]ermission\ denied*) echo "you may not use Docker: join the group docker and sign in again, or use sudo" ;;
      docker:*) echo "Docker does not answer (see \`docker info\`): start Docker Desktop or run \`sudo systemctl start docker\`" ;;
      *) echo "Podman does not answer (see \`podman info\`): on macOS and Windows, run \`podman machine start\`" ;;
    esac
  elif [ "$1" = docker ] && ! docker buildx version >/dev/null 2>&1; then
    # The Dockerfile needs BuildKit, which became the plugin buildx in Docker 23 (its release notes for 23.0.0).
    case $(docker --version) in
      'Docker version 19.'* | 'Docker version 20.'*) ;;
      *) echo "Docker lacks its plugin buildx: install the package docker-buildx or docker-buildx-plugin" ;;
    esac
  fi
}

# Sets `platform` to native, docker or podman. If none will do, prints one sentence and exits with code 1.
choose_platform() {
  local engines system problem problems=''
  engines=$(printf '%s' "${STATUSHIVE_ENGINE:-}" | tr -d '[:space:]' | tr '[:upper:]' '[:lower:]')
  case $engines in
    '' | docker | podman) ;;
    *) echo "error: STATUSHIVE_ENGINE is \"$engines\": set it to docker or podman, or leave it empty." >&2; exit 2 ;;
  esac
  if [ "$(getconf LONG_BIT 2>/dev/null)" = 32 ]; then
    echo "error: StatusHive needs a 64-bit system, and this one has 32 bits: on a Raspberry Pi, install the 64-bit Raspberry Pi OS." >&2
    exit 1
  fi
  case $engines:$(os_release ID):$(os_release VERSION_CODENAME) in
    :debian:bookworm | :debian:trixie) platform=native; return ;;
  esac

  for platform in ${engines:-docker podman}; do
    command -v "$platform" >/dev/null || continue
    # The package podman-docker installs Podman under Docker's name, and the two need different options.
    case $engines:$platform:$("$platform" --version 2>/dev/null) in :docker:[Pp]odman*) continue ;; esac
    problem=$(engine_problem "$platform")
    [ -n "$problem" ] || return 0
    problems="${problems:+$problems; }$problem"
  done

  system=$(os_release PRETTY_NAME)
  if [ -n "$engines" ]; then
    echo "error: STATUSHIVE_ENGINE is $engines, but ${problems:-it is not installed}." >&2
  elif [ -n "$problems" ]; then
    echo "error: On ${system:-$(uname -s)} StatusHive is built in a container, but $problems." >&2
  else
    echo "error: On ${system:-$(uname -s)} StatusHive is built in a container: install Docker or Podman, or use Debian 12 or 13, where it builds natively." >&2
  fi
  exit 1
}

# build_image TAG [OPTION...]: builds the Dockerfile of the current directory with the chosen engine.
build_image() {
  # Only Docker's image format has a health check.
  DOCKER_BUILDKIT=1 BUILDAH_FORMAT=docker "$platform" build --tag "$@" .
}

# Appends to the array `options` what passes the caller's STATUSHIVE_* variables into a container. It passes only their
# names, because a value may be secret.
pass_variables() {
  local name
  for name in ${!STATUSHIVE_*}; do
    case $name in STATUSHIVE_ENGINE | STATUSHIVE_OS_RELEASE | STATUSHIVE_DATA_DIR) ;; *) options+=(--env "$name") ;; esac
  done
}
