# syntax=docker/dockerfile:1
# Build from the root of the repository: docker build -f deploy/Dockerfile -t covey:0.3.0 .
#
# Both images must be of the same Debian release, because rocksdb-native and Node.js link its C++ library.
ARG BUILD_IMAGE=node:24-bookworm-slim
ARG BASE_IMAGE=debian:bookworm-slim

FROM ${BUILD_IMAGE} AS build
WORKDIR /covey
COPY . .
# `npm run release` passes only its package as the context, so that the image holds the very package that is published.
RUN [ -e covey-*.tgz ] || { npm ci --ignore-scripts --no-update-notifier && npm pack --silent && rm -rf node_modules; }
RUN npm install --global --prefix /opt/covey --no-update-notifier ./covey-*.tgz \
  # The package has binaries for six platforms.
  && find /opt/covey/lib/node_modules/covey/dist/covey/addons -type f ! -path "*/linux-$(node -p process.arch)/*" -delete \
  && find /usr/local -maxdepth 1 -name LICENSE -exec cp {} /opt/covey/NODE-LICENSE \;

FROM ${BASE_IMAGE}
# rocksdb-native links libatomic, which Debian's slim image lacks.
RUN apt-get update \
  && apt-get install -y --no-install-recommends libatomic1 libstdc++6 \
  && rm -rf /var/lib/apt/lists/* /var/cache/apt /var/log/*
COPY --from=build /usr/local/bin/node /usr/local/bin/
COPY --from=build /opt/covey /opt/covey
RUN ln -s /opt/covey/bin/covey /usr/local/bin/covey \
  # Start a node once to fill the code cache, which containers cannot write. The node stops when its input closes.
  && sleep 5 | covey dev --memory --port 0 --stop-with-parent \
  # New Docker volumes take their owner from these directories. The image itself holds no secret.
  && install -d -o 10001 -g 10001 /data /buckets /etc/covey/secret /etc/covey/ca
LABEL org.opencontainers.image.title=Covey org.opencontainers.image.licenses=Apache-2.0
USER 10001:10001
# This user has no entry in /etc/passwd, and the AWS SDK fails without a home folder. Most runtimes set this themselves.
ENV HOME=/
# Nobody can reach a container's loopback address. On 0.0.0.0, `start` requires a cluster secret, and `dev` warns.
ENV NODE_ENV=production COVEY_DATA=/data COVEY_HOST=0.0.0.0
# See node/malloc-environment.ts.
ENV MALLOC_MMAP_THRESHOLD_=2097152 MALLOC_TRIM_THRESHOLD_=16777216
VOLUME /data
# DynamoDB, gRPC, admin, gossip
EXPOSE 8000 7000 8080 7946 7946/udp
# `env` replaces itself with node, which then gets the signals.
ENTRYPOINT ["covey"]
CMD ["start"]
