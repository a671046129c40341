package io.jofka.node.boot;

import io.jofka.api.PemFile;
import io.jofka.node.tls.CertificateIssuer;
import io.jofka.node.tls.CertificateIssuer.Issued;
import io.jofka.node.tls.CertificateIssuer.Names;
import io.jofka.node.tls.CertificateIssuer.Validity;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A folder with a certificate authority ({@code ca.crt}, {@code ca.p12}, {@code ca.password}), a folder for {@code
 * jofka.tls.dir} for each node, and a file for each user with a certificate. Only the owner can read the files. While the
 * authority is being replaced, {@code ca.crt} has two certificates, and {@code next-ca.p12} is the next authority until
 * it issues certificates.
 */
public final class CertificateDirectory {
    private static final List<String> LOCAL_NAMES = List.of("localhost", "127.0.0.1", "::1");
    private static final int AUTHORITY_DAYS = 3650;
    private static final int NODE_DAYS = 365;
    private static final int USER_DAYS = 365;
    private static final int PASSWORD_BYTES = 16;
    /** Types of alternative names (RFC 5280). */
    private static final Integer DNS_NAME = 2;

    private static final Integer IP_ADDRESS = 7;
    private static final String ENTRY = "key";
    private static final String CURRENT = "ca.p12";
    private static final String PASSWORD = "ca.password";
    private static final String TRUSTED = "ca.crt";
    private static final String NODE_KEYS = "tls.p12";
    private static final String NODE_PASSWORD = "tls.password";

    private final Path directory;
    private final String cluster;
    private final Instant now;

    /**
     * Creates the authority if the folder has never had one.
     *
     * @param cluster empty for the one that the folder has issued certificates for
     */
    CertificateDirectory(Path directory, String cluster, Instant now) throws IOException, GeneralSecurityException {
        this.directory = directory;
        this.now = now;
        createDirectory(directory);
        this.cluster = cluster.isEmpty() ? storedCluster() : cluster;
        if (!hasAuthority(directory)) {
            write(directory.resolve(CURRENT), store(newAuthority(), password(directory.resolve(PASSWORD)), List.of()));
        }
        if (!Files.exists(directory.resolve(TRUSTED)) && hasKey(directory)) {
            trust(List.of(authority().certificate()));
        }
    }

    /** Whether the folder has the key of its authority, which operators keep away from the nodes. */
    public static boolean hasKey(Path directory) {
        return Files.exists(directory.resolve(CURRENT)) && Files.exists(directory.resolve(PASSWORD));
    }

    /** Whether certificates have been issued from this folder, or from the one that it is a copy of. */
    public static boolean hasAuthority(Path directory) throws IOException {
        return Files.exists(directory.resolve(TRUSTED))
                || Files.exists(directory.resolve(CURRENT))
                || !nodes(directory).isEmpty();
    }

    private Issued authority() throws IOException, GeneralSecurityException {
        if (!hasKey(directory)) {
            throw new GeneralSecurityException(directory + " lacks the key of its certificate authority. Put " + CURRENT
                    + " and " + PASSWORD + " back for this command. Nobody would trust a new authority.");
        }
        return read(directory.resolve(CURRENT), directory.resolve(PASSWORD));
    }

    /** The ids of the nodes that have a certificate. */
    public static SortedSet<Integer> nodes(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return new TreeSet<>();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(own -> Files.exists(own.resolve(NODE_KEYS)))
                    .map(own -> String.valueOf(own.getFileName()))
                    .filter(name -> name.matches("node-\\d{1,9}"))
                    .map(name -> Integer.valueOf(name.substring("node-".length())))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private X509Certificate certificate(int node) throws IOException, GeneralSecurityException {
        Path own = directory.resolve("node-" + node);
        return read(own.resolve(NODE_KEYS), own.resolve(NODE_PASSWORD)).certificate();
    }

    /** That of the nodes' certificates or, if they have been moved away, of the authority's name. */
    private String storedCluster() throws IOException, GeneralSecurityException {
        Set<String> clusters = new TreeSet<>();
        for (int node : nodes(directory)) {
            clusters.addAll(clusters(certificate(node)));
        }
        if (clusters.size() > 1) {
            throw new IllegalArgumentException(
                    directory + " has certificates for the clusters " + clusters + "; choose one with --cluster");
        }
        if (clusters.isEmpty() && hasKey(directory)) {
            String name = authority().certificate().getSubjectX500Principal().getName();
            return name.substring(name.lastIndexOf(' ') + 1);
        }
        return clusters.stream().findFirst().orElse("jofka");
    }

    private static List<String> clusters(X509Certificate certificate) throws GeneralSecurityException {
        return certificate.getSubjectAlternativeNames().stream()
                .map(name -> String.valueOf(name.get(1)))
                .filter(name -> name.startsWith("jofka://"))
                .map(name -> name.split("/", -1)[2])
                .toList();
    }

    private Issued newAuthority() throws GeneralSecurityException {
        return CertificateIssuer.authority("Jofka CA of " + cluster, validity(AUTHORITY_DAYS));
    }

    private static Issued read(Path file, Path passwordFile) throws IOException, GeneralSecurityException {
        char[] password = Files.readString(passwordFile).strip().toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(Files.readAllBytes(file)), password);
        if (store.getKey(ENTRY, password) instanceof PrivateKey key
                && store.getCertificate(ENTRY) instanceof X509Certificate certificate) {
            return new Issued(key, certificate);
        }
        throw new IOException(file + " has no entry " + ENTRY);
    }

    /** The authorities that nodes and clients accept. */
    private List<X509Certificate> trusted() throws IOException, GeneralSecurityException {
        Path file = directory.resolve(TRUSTED);
        return new PemFile(file.toString(), Files.readAllBytes(file)).certificates();
    }

    private void trust(List<X509Certificate> authorities) throws IOException {
        write(directory.resolve(TRUSTED), CertificateIssuer.pem(authorities).getBytes(StandardCharsets.US_ASCII));
    }

    /** Steps of a replacement. Between them, nodes and clients have to take over the files. */
    enum Replacement {
        BOTH_TRUSTED,
        NEW_IN_USE,
        OLD_REMOVED
    }

    /**
     * Replaces the authority, one step per call. A call that was interrupted can be repeated.
     *
     * @param nodes all nodes, with their names as in {@link #addNode}
     */
    Replacement replaceAuthority(Map<Integer, List<String>> nodes) throws IOException, GeneralSecurityException {
        Issued authority = authority();
        Path next = directory.resolve("next-ca.p12");
        if (Files.exists(next)) {
            Issued issuer = read(next, directory.resolve(PASSWORD));
            for (Map.Entry<Integer, List<String>> node : nodes.entrySet()) {
                issue(
                        issuer,
                        node.getKey(),
                        node.getValue().isEmpty() ? names(certificate(node.getKey())) : node.getValue());
            }
            Files.move(next, directory.resolve(CURRENT), StandardCopyOption.ATOMIC_MOVE);
            return Replacement.NEW_IN_USE;
        }
        if (trusted().size() > 1) {
            trustOnNodes(nodes.keySet(), List.of(authority.certificate()));
            return Replacement.OLD_REMOVED;
        }
        Issued created = newAuthority();
        trustOnNodes(nodes.keySet(), List.of(authority.certificate(), created.certificate()));
        write(next, store(created, password(directory.resolve(PASSWORD)), List.of()));
        return Replacement.BOTH_TRUSTED;
    }

    private void trustOnNodes(Set<Integer> nodes, List<X509Certificate> authorities)
            throws IOException, GeneralSecurityException {
        for (int id : nodes) {
            Path own = directory.resolve("node-" + id);
            Issued keys = read(own.resolve(NODE_KEYS), own.resolve(NODE_PASSWORD));
            write(own.resolve(NODE_KEYS), store(keys, password(own.resolve(NODE_PASSWORD)), authorities));
        }
        trust(authorities);
    }

    /**
     * Creates the keys of a node. Returns false if its certificate has these names and this cluster already.
     *
     * @param names further DNS names and IP addresses, besides those of the local machine; a renewed certificate has only
     *     these, or keeps its names if there are none
     * @param renew replaces the certificate that the node has
     */
    boolean addNode(int id, List<String> names, boolean renew) throws IOException, GeneralSecurityException {
        Path store = directory.resolve("node-" + id).resolve(NODE_KEYS);
        if (renew && names.isEmpty() && !Files.exists(store) && hasKey(directory)) {
            throw new GeneralSecurityException(directory + " has no certificate of node " + id
                    + ", so its names and its cluster are unknown." + " Renew it in the folder that has node-" + id
                    + ", or give both, as in " + id + "=HOST --cluster ID.");
        }
        List<String> more = new ArrayList<>(names);
        if (Files.exists(store) && (!renew || names.isEmpty())) {
            X509Certificate before = certificate(id);
            if (!renew && names(before).containsAll(names) && clusters(before).contains(cluster)) {
                return false;
            }
            more.addAll(0, names(before));
        }
        issue(authority(), id, more);
        return true;
    }

    private void issue(Issued issuer, int id, List<String> names) throws IOException, GeneralSecurityException {
        Path own = directory.resolve("node-" + id);
        createDirectory(own);
        Issued issued = new CertificateIssuer(issuer).issue("node-" + id, names(id, names), validity(NODE_DAYS));
        write(own.resolve(NODE_KEYS), store(issued, password(own.resolve(NODE_PASSWORD)), trusted()));
    }

    /** Creates a file with the key and the certificate of a user. Returns false if there is one. */
    boolean addUser(String name, boolean renew) throws IOException, GeneralSecurityException {
        Path file = directory.resolve(name + ".pem");
        if (Files.exists(file) && !renew) {
            return false;
        }
        Issued issued = new CertificateIssuer(authority()).issue(name, Names.NONE, validity(USER_DAYS));
        write(
                file,
                CertificateIssuer.pem(List.of(issued.key(), issued.certificate()))
                        .getBytes(StandardCharsets.US_ASCII));
        return true;
    }

    private Validity validity(int days) {
        // other machines' clocks may be behind
        return new Validity(now.minus(1, ChronoUnit.HOURS), now.plus(days, ChronoUnit.DAYS));
    }

    private static List<String> names(X509Certificate certificate) throws GeneralSecurityException {
        return certificate.getSubjectAlternativeNames().stream()
                .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    private Names names(int id, List<String> more) {
        Set<String> all = new LinkedHashSet<>(LOCAL_NAMES);
        all.addAll(more);
        List<String> dns = new ArrayList<>();
        List<byte[]> addresses = new ArrayList<>();
        for (String name : all) {
            try {
                byte[] address = InetAddress.ofLiteral(name).getAddress();
                if (addresses.stream().noneMatch(known -> Arrays.equals(known, address))) {
                    addresses.add(address);
                }
            } catch (IllegalArgumentException noAddress) {
                dns.add(name);
            }
        }
        return new Names(dns, addresses, List.of("jofka://" + cluster + "/node/" + id));
    }

    /** The password in this file, which is created if missing. */
    private static char[] password(Path file) throws IOException {
        if (!Files.exists(file)) {
            byte[] random = new byte[PASSWORD_BYTES];
            new SecureRandom().nextBytes(random);
            write(file, (HexFormat.of().formatHex(random) + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        return Files.readString(file).strip().toCharArray();
    }

    private static byte[] store(Issued issued, char[] password, List<X509Certificate> trusted)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(ENTRY, issued.key(), password, new Certificate[] {issued.certificate()});
        int count = 0;
        for (X509Certificate each : trusted) {
            store.setCertificateEntry("ca-" + count++, each);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, password);
        return out.toByteArray();
    }

    private static void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Path parent = directory.toAbsolutePath().getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    /** A node that looks at the file meanwhile sees the old one or the new one. */
    static void write(Path file, byte[] content) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        try (var channel = Files.newByteChannel(
                fresh,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
