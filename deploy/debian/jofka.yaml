# Settings of this node; docs/reference/config.md lists all keys. Restart the service after a change. For example:
#
# server:
#   port: 8081
#
# The node serves only this machine. docs/operate/install.md shows how to serve others.
#
# The service can write only below /var/lib/jofka. For another jofka.data-dir, run "systemctl edit jofka" and add:
#   [Service]
#   ReadWritePaths=/srv/jofka
#
# The pages are in /usr/share/doc/jofka/docs.
