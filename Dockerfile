# quorate with the compiler and stores of service tests; see docs/start/container.md.
FROM node:22-bookworm-slim AS build
WORKDIR /quorate
COPY . .
RUN npm ci --ignore-scripts --no-audit --no-fund && npm pack

# The full image has Git, Python and the headers that native dependencies need.
FROM node:22-bookworm
ARG STORES="postgres mysql redis"
COPY scripts/install-service-tools.sh /tmp/
RUN sh /tmp/install-service-tools.sh $STORES && rm -rf /var/lib/apt/lists/*
COPY --from=build /quorate/quorate-*.tgz /tmp/
RUN npm install --global /tmp/quorate-*.tgz
WORKDIR /project
CMD ["bash"]
