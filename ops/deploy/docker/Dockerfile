# The context is target/dist, which ./gavel dist makes:
#   docker build -t gavel -f ops/deploy/docker/Dockerfile target/dist
# A JRE is not enough: Chronicle Map compiles classes at run time.
FROM eclipse-temurin:25-jdk

RUN apt-get update && apt-get install -y --no-install-recommends curl libcap2-bin openssl \
    && rm -rf /var/lib/apt/lists/* \
    && groupadd --gid 10001 gavel \
    && useradd --uid 10001 --gid gavel --home-dir /var/lib/gavel gavel \
    && install -d -o gavel -g gavel /var/lib/gavel /reports /notifier \
        /secrets/operator /secrets/door /secrets/master /secrets/follower /secrets/node \
    && ln -s /opt/gavel/gavel /usr/local/bin/gavel

# A user other than root loses a container's added capabilities at its first program. This one hands SYS_NICE on.
RUN install /usr/bin/setpriv /usr/local/bin/setpriv-nice && setcap cap_sys_nice=ep /usr/local/bin/setpriv-nice

# A node that comes back has another address. The JVM would keep the old one for 30 seconds.
RUN printf '\nnetworkaddress.cache.ttl=1\nnetworkaddress.cache.negative.ttl=1\n' \
    >>"$JAVA_HOME/conf/security/java.security"

COPY gavel-*/lib /opt/gavel/lib/
COPY gavel-*/gavel gavel-*/LICENSE /opt/gavel/

ENV GAVEL_HOME=/var/lib/gavel GAVEL_AOT_CACHE=off
USER 10001:10001
WORKDIR /var/lib/gavel
ENTRYPOINT ["gavel"]
CMD ["--help"]
