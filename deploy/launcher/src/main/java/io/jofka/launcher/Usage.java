package io.jofka.launcher;

/** The help of the launcher. */
final class Usage {
    private static final String OF_CHECKOUT = """
              test                 build everything and run the quick tests
              test MODULE          run the quick tests of one module, such as groups
              test --changed       run the quick tests of the modules that your changes can affect
              test --ci            run what CI runs: linters, and a test of every guarantee
              test --extended      run the long tests that CI leaves out
              test --all           run both with all seeds, and build and test a release
              test ... --coverage  also write a coverage report to target/coverage
              build                build the node without tests, if its sources have changed, and its startup cache
              build --docs         also build the manual, which the node then serves at /docs/
              install              install the Java libraries into the local Maven repository
              release [--verify]   build the archives and packages of a release in target/release\
            """;
    private static final String OF_DISTRIBUTION = """
              cache                create the JVM's startup caches; the archive with Java and the Debian package include them
              install [ARCHIVE]    install the Java libraries of jofka-maven-VERSION.tar.gz into the local Maven repository\
            """;

    private Usage() {}

    static String of(Installation installation) {
        String own = installation.isCheckout() ? OF_CHECKOUT : OF_DISTRIBUTION;
        return """
            usage: %1$s COMMAND

              up [key=value ...]   start a node in the foreground; Ctrl-C stops it
                                   for example: %1$s up server.port=8081 jofka.data-dir=/tmp/jofka
              up --nodes N         start a cluster of N processes in the background and return when all are ready
                                   (or --controllers N --brokers M); key=value applies to every node
                                   --rest-port 8080, --kafka-port 9092, --peer-port 9190: ports of the first node;
                                   each further node adds 10
                                   --lab opens the failure lab (docs/operate/lab.md)
                                   run it again to start the nodes that are down
              up --secure          with or without --nodes: clients use TLS and log in; prints how (docs/operate/security.md)
              status               show the nodes of that cluster
              stop [NODE]          stop one node, or all, gracefully
              start|restart NODE   start or restart a node; key=value changes its settings
              kill NODE            kill a node immediately (kill -9)
              pause|resume NODE    suspend or resume a node's process
              down [--wipe]        stop the cluster; --wipe also deletes its data
              config check         print the settings that "up" would use, their sources and the warnings;
                                   takes key=value and --secure
              raft recover         make a stopped node the only voter after most have lost their disks; --help shows more
              certs FOLDER NODE... create certificates for nodes, so that clients use TLS; --help shows more
              import kafka         copy ACLs and quotas from Apache Kafka; --help shows more
              import registry      copy the schemas of another schema registry; --help shows more
            %2$s
              options              print the JVM options of a cluster's nodes, one per line
              version              print the versions of Java and of Jofka
              help                 show this help

            Work with a running node or cluster (docs/use/cli.md; each command has --help):
              topic, group, node, raft, config    show and change them, for example: %1$s topic list
              produce, consume                    write and read records
              search, get                         find records by their content, and the newest record of a key
              schema                              register, inspect and delete schemas
              queue                               create and inspect queues, and run a program for each record
              schedule                            produce a record for a queue at the times of a cron expression
              transaction                         show transactions, and abort those of producers that are gone
              streams                             show running stream-processing applications and their rows
              user, acl, quota                    manage users, what they may do, and how much
              events                              show the events of the cluster
              backup, restore                     back up the cluster, and restore topics, queues, groups, users or all
              tier                                show the state of tiered storage
              link                                copy topics from Kafka or another cluster, and promote the copies
              perf                                measure write and read performance
              completion                          print a shell completion script

            Every cluster command accepts --dir FOLDER, where the cluster is stored (default %3$s,
            or JOFKA_CLUSTER).

            docs/reference/config.md describes all keys. A single node also reads them from jofka.yaml in the current folder.
            Environment: JAVA_HOME (version 25 or newer), JOFKA_OPTS (extra JVM options), JOFKA_HEAP (maximum heap, default 1g, or a
            share of the memory such as 40%%), JOFKA_CACHE_DIR (folder for the JVM's startup caches; empty: none),
            JOFKA_PLUGIN_DIR (folder with further jars for nodes, default plugins beside the launcher).\
            """.formatted(installation.launcher(), own, installation.defaultCluster());
    }
}
