# The image of a node. The build context is the folder with the archives of a release:
#   ./jofka release
#   docker build -t jofka -f deploy/docker/Dockerfile target/release
ARG BASE=debian:bookworm-slim

FROM ${BASE} AS archive
ADD jofka-*-linux-*.tar.gz /unpacked/
RUN mv /unpacked/jofka-* /jofka

FROM ${BASE}
COPY --from=archive /jofka /opt/jofka
ENV PATH=/opt/jofka/bin:$PATH \
    JOFKA_CACHE_DIR=/opt/jofka/cache \
    JOFKA_HEAP=40% \
    SERVER_ADDRESS=0.0.0.0
# any user of group 0 can write the data
RUN install -d -m 0775 -o 10001 -g 0 /var/lib/jofka
# on a secure node, the command line logs in as admin unless it is given a server or a profile
RUN ln -s /var/lib/jofka/security/profile /opt/jofka/default-profile
USER 10001:0
WORKDIR /var/lib/jofka
VOLUME /var/lib/jofka
EXPOSE 8080 9092 9190 9191
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=5s --timeout=4s --start-period=10m CMD ["healthy"]
ENTRYPOINT ["jofka"]
CMD ["up"]
