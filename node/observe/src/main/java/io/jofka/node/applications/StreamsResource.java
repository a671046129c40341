package io.jofka.node.applications;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.StreamsAnswer;
import io.jofka.api.model.StreamsApplication;
import io.jofka.api.model.StreamsPage;
import io.jofka.api.model.StreamsPoint;
import io.jofka.api.model.StreamsQuestion;
import io.jofka.api.model.StreamsQuestions;
import io.jofka.api.model.StreamsReport;
import io.jofka.api.model.StreamsRow;
import io.jofka.api.model.StreamsRowPage;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.applications.ClusterApplications.NodeResult;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Running stream-processing applications. An application has the name of its group. */
@Singleton
@Path("/streams")
@Produces(MediaType.APPLICATION_JSON)
public final class StreamsResource {
    /** More than a member sends. */
    private static final int MAX_ITEMS = 500;

    private static final int MAX_TEXT = 1_000;
    /** As for the groups and members of consumers. */
    private static final int MAX_NAME = 249;
    /** A page may end early, so that a table with few rows among many others does not hold back the caller. */
    private static final long PAGE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ClusterApplications applications;

    @Inject
    StreamsResource(ClusterApplications applications) {
        this.applications = applications;
    }

    @GET
    public StreamsPage list(
            @QueryParam("limit") @DefaultValue("100") int limit, @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        CallerAccess access = CallerAccess.current();
        access.requireLoginForList(AclOperation.DESCRIBE, ResourceType.GROUP);
        Map<String, List<MemberSnapshot>> members = applications.members().stream()
                .filter(member -> access.isVisible(AclOperation.DESCRIBE, ResourceType.GROUP, member.application()))
                .collect(Collectors.groupingBy(MemberSnapshot::application, TreeMap::new, Collectors.toList()));
        Paging.Slice<String> slice = paging.byText(members.keySet(), name -> name);
        return new StreamsPage(
                slice.map(name -> ApplicationViews.summary(members.getOrDefault(name, List.of()))),
                slice.nextPageToken().orElse(null),
                slice.total());
    }

    @GET
    @Path("/{group}")
    public StreamsApplication get(@PathParam("group") String application) {
        List<MemberSnapshot> members = applications.members(application);
        requireRunning(application, members);
        return ApplicationViews.application(members);
    }

    /** Also requires the right to read the state topic, since callers can query its rows. */
    private static void requireRunning(String application, List<MemberSnapshot> members) {
        if (members.isEmpty()) {
            throw new ProblemException(
                    Fault.NOT_FOUND,
                    "No member of a stream-processing application '" + Parameters.abbreviate(application) + "' runs.");
        }
        CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, stateTopic(application));
    }

    private static String stateTopic(String application) {
        return application + ".state";
    }

    @GET
    @Path("/{group}/tables/{table}/rows")
    public StreamsRowPage rows(
            @PathParam("group") String application,
            @PathParam("table") String table,
            @QueryParam("key") @Nullable String key,
            @QueryParam("format") @DefaultValue("text") String format,
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken) {
        checkName("table", table, MAX_TEXT);
        StreamsQuestion question = new StreamsQuestion(
                0,
                table,
                key,
                format,
                pageToken == null ? -1 : Parameters.integer("pageToken", pageToken, 0, Long.MAX_VALUE),
                limit);
        if (question.format().equals("base64") && question.key() != null) {
            requireBase64(question.key());
        }
        long began = System.nanoTime();
        StreamsAnswer response = ask(application, question);
        while (response.rows().isEmpty() && response.end() != null && System.nanoTime() - began < PAGE_NANOS) {
            response = ask(
                    application,
                    new StreamsQuestion(0, table, question.key(), question.format(), response.end(), question.limit()));
        }
        return new StreamsRowPage(
                response.rows().stream()
                        .map(row -> new StreamsRow(row.task(), row.key(), row.value(), null))
                        .toList(),
                response.end() == null ? null : Long.toString(response.end()));
    }

    private static void requireBase64(String key) {
        try {
            var _ = Base64.getDecoder().decode(key);
        } catch (IllegalArgumentException e) {
            throw ProblemException.parameter("key", "'key' must be base64, since 'format' is.");
        }
    }

    /** Queries all tasks. Throws a problem if a task that may have matching rows does not respond. */
    private StreamsAnswer ask(String application, StreamsQuestion question) {
        NodeResult found = applications.ask(application, question);
        requireRunning(application, found.members());
        StreamsAnswer response = StreamsAnswer.together(0, found.answers(), question.limit());
        if (response.tasks().isEmpty() && response.problem() != null) {
            throw new ProblemException(Fault.NOT_FOUND, response.problem());
        }
        int tasks = found.members().stream()
                .mapToInt(member -> member.report().tasks())
                .max()
                .orElse(1);
        boolean isFound = question.key() != null && !response.rows().isEmpty();
        List<Integer> silent = new ArrayList<>();
        for (int task = 0; task < tasks; task++) {
            if (!response.tasks().contains(task)) {
                silent.add(task);
            }
        }
        if (!silent.isEmpty() && !isFound) {
            throw new ProblemException(
                    Fault.TASK_NOT_AVAILABLE,
                    (silent.size() == 1 ? "Task " + silent.getFirst() : silent.size() + " tasks") + " of "
                            + application + " cannot answer now: " + (silent.size() == 1 ? "it is" : "they are")
                            + " restored or moved.");
        }
        return response;
    }

    @POST
    @Path("/{group}/members/{member}/exchange")
    @Consumes(MediaType.APPLICATION_JSON)
    public StreamsQuestions exchange(
            @PathParam("group") String application,
            @PathParam("member") String member,
            @QueryParam("waitMs") @DefaultValue("0") int waitMs,
            StreamsReport report)
            throws InterruptedException {
        checkName("group", application, MAX_NAME);
        checkName("member", member, MAX_NAME);
        check(report);
        // only callers that may write the state topic may report as members
        CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, stateTopic(application));
        return applications.exchange(application, member, report, waitMs);
    }

    private static void checkName(String parameter, String name, int maxLength) {
        if (name.length() > maxLength) {
            throw ProblemException.parameter(
                    parameter, "The name of a " + parameter + " must have at most " + maxLength + " characters.");
        }
    }

    private static void check(StreamsReport report) {
        int steps = report.steps().size();
        boolean isTooLong = steps > MAX_ITEMS
                || report.arrows().size() > MAX_ITEMS
                || report.taskFigures().size() > MAX_ITEMS
                || report.answers().size() > MAX_ITEMS
                || report.steps().stream().anyMatch(StreamsResource::isTooLong);
        boolean hasValidArrows = report.arrows().stream()
                .allMatch(
                        arrow -> Math.min(arrow.from(), arrow.to()) >= 0 && Math.max(arrow.from(), arrow.to()) < steps);
        if (isTooLong || !hasValidArrows) {
            throw new ProblemException(
                    Fault.INVALID_BODY,
                    isTooLong
                            ? "A report has at most " + MAX_ITEMS + " steps, arrows, tasks and answers, and names of up"
                                    + " to " + MAX_TEXT + " characters."
                            : "An arrow leads to a step that is not in the report.");
        }
    }

    private static boolean isTooLong(StreamsPoint step) {
        String operation = step.operation();
        return step.name().length() > MAX_TEXT || (operation != null && operation.length() > MAX_TEXT);
    }
}
