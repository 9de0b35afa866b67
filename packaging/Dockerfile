# The context is a directory with the static program `rf`; see docs/dev/releasing.md.
FROM scratch
COPY rf /usr/local/bin/rf
COPY LICENSE-APACHE LICENSE-MIT NOTICES.txt /usr/share/doc/rf/
WORKDIR /src
ENTRYPOINT ["/usr/local/bin/rf"]
