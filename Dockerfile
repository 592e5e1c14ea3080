ARG BASE=docker.io/library/debian:12-slim

FROM $BASE AS tools
WORKDIR /src
COPY scripts/install_packages.sh scripts/packages.txt scripts/
RUN scripts/install_packages.sh build backport npm

# What scripts/test.sh runs in on systems other than Debian. It mounts the sources, which belong to another user.
FROM tools AS test
RUN scripts/install_packages.sh test && git config --system --add safe.directory /src
ENV CCACHE_DIR=/src/build/ccache
