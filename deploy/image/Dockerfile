# An image of a release, for any engine that reads Dockerfiles. In the unpacked archive:
#   docker build --file deploy/image/Dockerfile --tag registry.example.com/ops/tasuki:VERSION .
# Add "--build-arg TRIAL=true" for the chart's trial, which runs Temporal itself, and "--platform" for another processor.

# Any image with a Java 25 runtime; it needs no shell. TOOLS has one, and is used while building only.
ARG BASE=eclipse-temurin:25-jre
ARG TOOLS=${BASE}

FROM ${TOOLS} AS release
ARG TRIAL=false
WORKDIR /opt/tasuki
COPY LICENSE THIRD-PARTY-NOTICES.tx[t] ./
COPY lib lib
COPY plugins plugins
# What "java @worker" reads, and likewise of the others: where there is no shell, nothing else can put a class path together.
RUN set -eu; \
    arguments() { \
      echo "--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -Djava.awt.headless=true"; \
      echo "-Djdk.virtualThreadScheduler.parallelism=256"; \
      echo "-Dtasuki.home=$PWD -cp $PWD/$(echo lib/"$1"-[0-9]*.jar):$(sed "s#lib/#$PWD/lib/#g" "lib/$1.classpath")"; \
      echo "$2"; \
    }; \
    arguments worker dev.tasuki.worker.WorkerApplication >worker; \
    arguments starter dev.tasuki.starter.StarterApplication >starter; \
    arguments cli "-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dtasuki.command=tasuki dev.tasuki.cli.Tasuki" >tasuki; \
    case $TRIAL in true | false) ;; *) echo "TRIAL is \"$TRIAL\"; write true or false" >&2; exit 2 ;; esac; \
    temporal=; if [ "$TRIAL" = true ] || [ -e lib/temporal ]; then temporal=--temporal; fi; \
    { sed '' tasuki; echo "tools --render $temporal --into lib"; } >fetch

# Helm and Kustomize render Git repositories. This stage runs on the image's platform. Unless lib has them and Temporal
# for that platform, they come from their makers, and must have the pinned checksums.
FROM ${BASE} AS programs
USER 0
COPY --from=release /opt/tasuki /opt/tasuki
WORKDIR /opt/tasuki
RUN ["java", "@fetch"]

FROM ${BASE}
LABEL org.opencontainers.image.title=tasuki org.opencontainers.image.version=0.6.0 org.opencontainers.image.licenses=Apache-2.0
COPY --from=programs /opt/tasuki /opt/tasuki
WORKDIR /opt/tasuki
# Whoever runs it may write to /tmp and to "evidence" of tasuki.yml; nothing else has to be writable.
USER 10001:10001
ENV HOME=/tmp TASUKI_CONFIG=/etc/tasuki/tasuki.yml
ENTRYPOINT ["java"]
CMD ["@tasuki", "--help"]
