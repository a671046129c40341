package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.StreamsApplication;
import io.jofka.api.model.StreamsPage;
import io.jofka.api.model.StreamsQuestions;
import io.jofka.api.model.StreamsReport;
import io.jofka.api.model.StreamsRow;
import io.jofka.api.model.StreamsRowPage;
import io.jofka.api.model.StreamsSummary;
import io.jofka.sdk.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stream-processing applications that run, wherever their members are. See {@link Admin} for what all calls have in
 * common.
 */
public final class StreamsAdmin {
    private static final String ROWS = "/streams/{}/tables/{}/rows";
    /** A node responds after about a second. */
    private static final Duration EXCHANGE = Duration.ofSeconds(5);

    private final AdminRequests calls;

    StreamsAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns all applications that run, sorted by name. */
    public List<StreamsSummary> list() {
        return calls.getAllPages(StreamsPage.class, "/streams", StreamsPage::items, StreamsPage::nextPageToken);
    }

    /** Returns the topology, members and tasks of an application. */
    public StreamsApplication get(String application) {
        return calls.get(StreamsApplication.class, path("/streams/{}", application));
    }

    /** Returns the row of a key; several if the key is in more than one partition, none if it has no row. */
    public List<StreamsRow> row(String application, String table, String key) {
        return calls.get(StreamsRowPage.class, path(ROWS + "?key={}", application, table, key))
                .items();
    }

    /** Like {@link #row}, with the bytes of the key and the row in Base64. */
    public List<StreamsRow> rowOfBytes(String application, String table, String key) {
        return calls.get(StreamsRowPage.class, path(ROWS + "?format=base64&key={}", application, table, key))
                .items();
    }

    /**
     * Returns some rows of a table, in an order that never changes. Continue with the token of the previous page until
     * there is none.
     *
     * @param format {@code text} or {@code base64}
     * @param limit 1 to 1,000
     */
    public StreamsRowPage rows(String application, String table, String format, int limit, @Nullable String pageToken) {
        String address = path(ROWS + "?format={}&limit={}", application, table, format, limit);
        return calls.get(
                StreamsRowPage.class,
                pageToken == null ? address : address + "&pageToken=" + HttpRequest.encoded(pageToken));
    }

    /** Used by members: reports figures and answers, and waits about a second for questions. */
    public StreamsQuestions exchange(String application, String member, StreamsReport report) {
        return exchange(application, member, report, 1000);
    }

    /** Like {@link #exchange(String, String, StreamsReport)}, with another wait of up to 2 seconds. */
    public StreamsQuestions exchange(String application, String member, StreamsReport report, int waitMs) {
        HttpRequest request = HttpRequest.of(
                        "POST",
                        AdminRequests.address(
                                path("/streams/{}/members/{}/exchange?waitMs={}", application, member, waitMs)))
                .json(report)
                .timeout(EXCHANGE);
        return calls.nodes().call(request).as(StreamsQuestions.class);
    }
}
