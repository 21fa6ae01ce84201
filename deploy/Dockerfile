# syntax=docker/dockerfile:1
# Build from the root of the repository: docker build -f deploy/Dockerfile -t covey:0.1.0 .
#
# Both images must be of the same Debian release, because rocksdb-native and Node.js link its C++ library.
ARG BUILD_IMAGE=node:22-bookworm-slim
ARG BASE_IMAGE=debian:bookworm-slim

FROM ${BUILD_IMAGE} AS build
WORKDIR /covey
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts --no-update-notifier
COPY . .
RUN npx tsc -p deploy \
  && cp -r proto/generated dist/proto/ \
  && npm prune --omit=dev --no-update-notifier \
  # The addons ship binaries for a dozen platforms.
  && find node_modules/*/prebuilds -type f ! -path "*/linux-$(node -p process.arch)/*.node" -delete

FROM ${BASE_IMAGE}
# rocksdb-native links libatomic, which Debian's slim image lacks.
RUN apt-get update \
  && apt-get install -y --no-install-recommends libatomic1 libstdc++6 \
  && rm -rf /var/lib/apt/lists/* /var/cache/apt /var/log/*
COPY --from=build /usr/local/bin/node /usr/local/bin/
COPY --from=build /covey/package.json /covey/LICENSE /opt/covey/
COPY --from=build /covey/node_modules /opt/covey/node_modules
COPY --from=build /covey/dist /opt/covey/dist
RUN chmod +x /opt/covey/dist/node/main.js \
  && ln -s /opt/covey/dist/node/main.js /usr/local/bin/covey \
  # New Docker volumes take their owner from these directories. The image itself holds no secret.
  && install -d -o 10001 -g 10001 /data /etc/covey/secret /etc/covey/ca
USER 10001:10001
ENV NODE_ENV=production COVEY_DATA=/data
VOLUME /data
# DynamoDB, gRPC, admin, gossip
EXPOSE 8000 7000 8080 7946 7946/udp
# `env` replaces itself with node, which then gets the signals.
ENTRYPOINT ["covey"]
CMD ["start"]
