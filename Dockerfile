# The one recipe of the image. It needs BuildKit, or Buildah or Podman as new as Debian 12's.
# That Buildah knows no here-documents, and only one name in each ARG.
#   docker build -t localhost/statushive .                        the image
#   docker build --target packages --output build/packages .      the Debian package and the archive

# The system to compile on, Debian 12 or 13. Only an archive made on Debian 12 runs on Ubuntu 22.04.
ARG BASE=docker.io/library/debian:12-slim

FROM $BASE AS tools
WORKDIR /src
COPY scripts/install_packages.sh scripts/list_packages.sh scripts/packages.txt scripts/
RUN scripts/install_packages.sh build backport npm

# What scripts/test.sh runs in on systems other than Debian. It mounts the sources, which belong to another user.
FROM tools AS test
RUN scripts/install_packages.sh test && git config --system --add safe.directory /src
ENV CCACHE_DIR=/src/build/ccache

FROM tools AS build
COPY scripts/install_npm.sh scripts/
COPY rest/dashboard/package.json rest/dashboard/package-lock.json rest/dashboard/.npmrc rest/dashboard/
RUN scripts/install_npm.sh dashboard
COPY . .
# The number of compilers at a time. By default it follows the cores and the memory.
ARG JOBS=""
RUN --mount=type=cache,id=statushive-ccache,target=/ccache CCACHE_DIR=/ccache CMAKE_BUILD_PARALLEL_LEVEL=$JOBS scripts/build.sh

FROM build AS packaging
RUN scripts/install_packages.sh package
ARG VERSION=""
ARG REVISION=""
ARG SOURCE_DATE_EPOCH=""
RUN STATUSHIVE_PACKAGE_VERSION=$VERSION STATUSHIVE_PACKAGE_REVISION=$REVISION scripts/package.sh --no-build deb archive

FROM scratch AS packages
COPY --from=packaging /src/build/packages/ /

FROM build AS layout
ARG VERSION=""
RUN STATUSHIVE_PACKAGE_VERSION=$VERSION scripts/package.sh --no-build layout

# scripts/package.sh replaces this stage with a folder that holds the programs of its native build.
FROM scratch AS files
COPY --from=layout /src/build/packaging/image/ /

FROM scratch
ARG VERSION=""
ARG REVISION=""
LABEL org.opencontainers.image.title=StatusHive org.opencontainers.image.version=$VERSION org.opencontainers.image.revision=$REVISION
COPY --from=files /root/ /
COPY --from=files --chown=10001:10001 /data/ /data/
USER 10001:10001
ENV PATH=/usr/bin STATUSHIVE_DATA_DIR=/data STATUSHIVE_HTTP=0.0.0.0:8080 STATUSHIVE_LOG_FORMAT=json
VOLUME /data
EXPOSE 8080
HEALTHCHECK --start-period=5m CMD ["/usr/bin/statushivectl", "health", "--local"]
ENTRYPOINT ["/usr/bin/statushived"]
