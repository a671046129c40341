package io.jofka.node.storage.snapshot;

import io.jofka.node.storage.snapshot.ImageTable.Column;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** An image file as an H2 database. Confined to one thread. */
public final class ImageDatabase implements AutoCloseable {
    private static final int BATCH = 1_000;
    private static final int BATCH_CHARACTERS = 1 << 20;
    private static final String HEADER_TABLE = "image";

    /** Writes are followed by an explicit sync; nothing else may close or clean up the file. */
    private static final String WRITE_OPTIONS = ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0";

    private static final String READ_OPTIONS =
            ";ACCESS_MODE_DATA=r;CACHE_SIZE=1024;LAZY_QUERY_EXECUTION=TRUE;IFEXISTS=TRUE;DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0";

    private final Connection connection;
    private final ImageHeader header;

    private ImageDatabase(Connection connection, ImageHeader header) {
        this.connection = connection;
        this.header = header;
    }

    static void write(Path database, ImageHeader header, List<ImageTable> tables) throws SQLException {
        try (Connection connection = connect("jdbc:h2:file:" + database + WRITE_OPTIONS)) {
            connection.setAutoCommit(false);
            Map<String, TableChecksum> sums = new HashMap<>();
            for (ImageTable table : tables) {
                sums.put(table.name(), writeTable(connection, table));
            }
            writeHeader(connection, header, sums);
            connection.commit();
            try (Statement statement = connection.createStatement()) {
                statement.execute("CHECKPOINT SYNC");
            }
        }
    }

    private static TableChecksum writeTable(Connection connection, ImageTable table) throws SQLException {
        String columns = table.columns().stream()
                .map(column -> column.name() + " " + column.type().sql() + " NOT NULL")
                .collect(Collectors.joining(", "));
        String key = table.columns().stream()
                .limit(table.keyColumns())
                .map(Column::name)
                .collect(Collectors.joining(", "));
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE " + table.name() + " (" + columns + ", PRIMARY KEY (" + key + "))");
        }
        String marks = table.columns().stream().map(column -> "?").collect(Collectors.joining(", "));
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO " + table.name() + " VALUES (" + marks + ")")) {
            Inserter inserter = new Inserter(insert);
            table.rows().each(inserter);
            return inserter.finish();
        }
    }

    private static void writeHeader(Connection connection, ImageHeader header, Map<String, TableChecksum> sums)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE " + HEADER_TABLE + " (log_index BIGINT NOT NULL, term INTEGER NOT NULL,"
                    + " cluster_id VARCHAR NOT NULL, schema_version INTEGER NOT NULL)");
            statement.execute("CREATE TABLE image_rows (table_name VARCHAR PRIMARY KEY, row_count BIGINT NOT NULL,"
                    + " sha256 VARCHAR NOT NULL)");
        }
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO " + HEADER_TABLE + " VALUES (?, ?, ?, ?)")) {
            insert.setLong(1, header.index());
            insert.setInt(2, header.term());
            insert.setString(3, header.clusterId());
            insert.setInt(4, header.schemaVersion());
            insert.executeUpdate();
        }
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO image_rows VALUES (?, ?, ?)")) {
            for (Map.Entry<String, TableChecksum> sum : sums.entrySet()) {
                insert.setString(1, sum.getKey());
                insert.setLong(2, sum.getValue().rows());
                insert.setString(3, sum.getValue().sha256());
                insert.executeUpdate();
            }
        }
    }

    static ImageDatabase open(H2Images.Stored image) throws DamagedImage {
        String name = image.file().toString();
        String base = name.substring(0, name.length() - ".mv.db".length());
        try {
            Connection connection = connect("jdbc:h2:file:" + base + READ_OPTIONS);
            try {
                ImageHeader header = readHeader(connection);
                if (header.index() != image.index() || header.term() != image.term()) {
                    throw new DamagedImage(
                            "image " + image.file() + " contains index " + header.index() + ", term " + header.term());
                }
                return new ImageDatabase(connection, header);
            } catch (SQLException | RuntimeException | DamagedImage e) {
                connection.close();
                throw e;
            }
        } catch (SQLException | RuntimeException e) {
            throw new DamagedImage("image " + image.file() + " cannot be read: " + firstLine(e), e);
        }
    }

    private static ImageHeader readHeader(Connection connection) throws SQLException, DamagedImage {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT log_index, term, cluster_id, schema_version FROM " + HEADER_TABLE)) {
            if (!row.next()) {
                throw new DamagedImage("the image has no header");
            }
            return new ImageHeader(row.getLong(1), row.getInt(2), row.getString(3), row.getInt(4));
        }
    }

    private TableChecksum storedChecksum(String table) throws SQLException, DamagedImage {
        try (PreparedStatement query =
                connection.prepareStatement("SELECT row_count, sha256 FROM image_rows WHERE table_name = ?")) {
            query.setString(1, table);
            try (ResultSet row = query.executeQuery()) {
                if (!row.next()) {
                    throw new DamagedImage("the image has no checksum for table " + table);
                }
                return new TableChecksum(row.getLong(1), row.getString(2));
            }
        }
    }

    public ImageHeader header() {
        return header;
    }

    /**
     * Passes on the rows of a table in the order in which they were written. Throws {@link DamagedImage} if the table
     * is unreadable or its rows do not match their checksum; the rows passed on so far must then be discarded.
     */
    public void each(String table, List<Column> columns, Consumer<Object[]> row) throws DamagedImage {
        String names = columns.stream().map(Column::name).collect(Collectors.joining(", "));
        TableChecksum.Adder read = new TableChecksum.Adder();
        TableChecksum written;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT " + names + " FROM " + table + " ORDER BY _ROWID_")) {
            while (rows.next()) {
                Object[] values = new Object[columns.size()];
                for (int i = 0; i < values.length; i++) {
                    values[i] = value(rows, i + 1, columns.get(i));
                }
                read.add(values);
                row.accept(values);
            }
            written = storedChecksum(table);
        } catch (SQLException | RuntimeException e) {
            throw new DamagedImage("table " + table + " cannot be read: " + firstLine(e), e);
        }
        TableChecksum found = read.sum();
        if (!found.equals(written)) {
            throw new DamagedImage("table " + table + " has " + found + ", expected " + written);
        }
    }

    private static Object value(ResultSet rows, int at, Column column) throws SQLException {
        return switch (column.type()) {
            case ID -> rows.getObject(at, UUID.class);
            case TEXT -> rows.getString(at);
            case INT -> rows.getInt(at);
            case LONG -> rows.getLong(at);
            case FLAG -> rows.getBoolean(at);
        };
    }

    /** Uses the H2 driver directly, so that DriverManager does not search for all available drivers. */
    private static Connection connect(String url) throws SQLException {
        Connection connection = new org.h2.Driver().connect(url, new Properties());
        if (connection == null) {
            throw new SQLException("no connection for " + url);
        }
        return connection;
    }

    private static String firstLine(Exception e) {
        String message = String.valueOf(e.getMessage());
        int end = message.indexOf('\n');
        return end < 0 ? message : message.substring(0, end);
    }

    @Override
    public void close() throws DamagedImage {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new DamagedImage("cannot close the image", e);
        }
    }

    /** Inserts rows in batches with one prepared statement. */
    private static final class Inserter implements Consumer<Object[]> {
        private final PreparedStatement insert;
        private final TableChecksum.Adder sum = new TableChecksum.Adder();
        private int waiting;
        private long characters;

        Inserter(PreparedStatement insert) {
            this.insert = insert;
        }

        @Override
        public void accept(Object[] row) {
            try {
                for (int i = 0; i < row.length; i++) {
                    insert.setObject(i + 1, row[i]);
                    characters += row[i] instanceof String text ? text.length() : 0;
                }
                insert.addBatch();
                sum.add(row);
                if (++waiting == BATCH || characters >= BATCH_CHARACTERS) {
                    insert.executeBatch();
                    // H2 keeps the rows of an open transaction in memory, and writes them twice
                    if (characters >= BATCH_CHARACTERS) {
                        insert.getConnection().commit();
                        characters = 0;
                    }
                    waiting = 0;
                }
            } catch (SQLException e) {
                throw new IllegalStateException("cannot write a row of an image: " + e.getMessage(), e);
            }
        }

        TableChecksum finish() throws SQLException {
            insert.executeBatch();
            return sum.sum();
        }
    }
}
