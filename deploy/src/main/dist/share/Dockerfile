# An image of one node. In the folder that has bin/ and lib/: docker build -t folkmoot -f share/Dockerfile .
# The base needs Java 25 or newer and glibc.
ARG BASE=eclipse-temurin:25-jre
FROM ${BASE}
COPY LICENSE /opt/folkmoot/
COPY licenses /opt/folkmoot/licenses
COPY bin /opt/folkmoot/bin
COPY etc /opt/folkmoot/etc
COPY lib /opt/folkmoot/lib
RUN mkdir -p /var/lib/folkmoot && chown 10001:10001 /var/lib/folkmoot
ENV DATA_DIR=/var/lib/folkmoot
ENV PATH=/opt/folkmoot/bin:$PATH
VOLUME /var/lib/folkmoot
EXPOSE 4000 14000
USER 10001:10001
ENTRYPOINT ["/opt/folkmoot/bin/folkmoot"]
