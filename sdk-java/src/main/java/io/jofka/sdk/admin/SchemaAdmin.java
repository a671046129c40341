package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.fault.Fault;
import io.jofka.api.fault.Problem;
import io.jofka.api.model.RegisteredSchema;
import io.jofka.api.model.SchemaSpec;
import io.jofka.api.model.TopicSchema;
import io.jofka.api.model.TopicSchemas;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.json.Problems;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The schema registry. See {@link Admin} for what all calls have in common. The code of a problem with a subject or schema is
 * {@code REGISTRY_} and the registry's error code, such as {@code REGISTRY_40401} for an unknown subject.
 */
public final class SchemaAdmin {
    /** Stands for the newest version of a subject. */
    public static final int LATEST = -1;

    private static final TopicSchema UNTYPED = new TopicSchema("off", null, null, null, null, null, null);

    private final AdminRequests calls;

    SchemaAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns the newest version of each subject whose name starts with this prefix. */
    public List<RegisteredSchema> list(String prefix, boolean withDeleted) {
        return Json.readAll(
                get(path("/schemas?latestOnly=true&subjectPrefix={}&deleted={}", prefix, withDeleted))
                        .text(),
                RegisteredSchema.class);
    }

    /** Returns the versions of a subject, the oldest first. */
    public List<RegisteredSchema> versions(String subject, boolean withDeleted) {
        return Json.items(get(path("/subjects/{}/versions?deleted={}", subject, withDeleted))
                        .text())
                .stream()
                .map(number -> get(subject, ((Number) number).intValue()))
                .toList();
    }

    /** Returns a version, even if it is soft-deleted, or the newest live one for {@link #LATEST}. */
    public RegisteredSchema get(String subject, int version) {
        return get(path("/subjects/{}/versions/{}?deleted={}", subject, version, version != LATEST))
                .as(RegisteredSchema.class);
    }

    public SchemaSpec byId(int id) {
        return get(path("/schemas/ids/{}", id)).as(SchemaSpec.class);
    }

    /** Adds a version, unless the subject has this schema. Status 409 means that it is incompatible. */
    public RegisteredSchema register(String subject, SchemaSpec schema) {
        return register(subject, schema, warning -> {});
    }

    /** The same, and passes on the node's warnings, which say that plain JSON will not use the version. */
    public RegisteredSchema register(String subject, SchemaSpec schema, Consumer<String> warnings) {
        HttpResponse response = send("POST", path("/subjects/{}/versions", subject), schema);
        passWarnings(Json.members(response.body()), warnings);
        return response.as(RegisteredSchema.class);
    }

    private static void passWarnings(Map<String, @Nullable Object> response, Consumer<String> warnings) {
        if (response.get("warnings") instanceof List<?> texts) {
            texts.forEach(text -> warnings.accept(String.valueOf(text)));
        }
    }

    /** Returns the version of the subject that has this schema. */
    public RegisteredSchema lookUp(String subject, SchemaSpec schema) {
        return send("POST", path("/subjects/{}", subject), schema).as(RegisteredSchema.class);
    }

    /** Returns why the schema cannot be the next version of the subject; empty if it can. */
    public List<String> check(String subject, SchemaSpec schema) {
        return check(subject, schema, warning -> {});
    }

    /** The same, and passes on the warnings that a registration would get. */
    public List<String> check(String subject, SchemaSpec schema, Consumer<String> warnings) {
        Map<String, @Nullable Object> result =
                Json.members(send("POST", path("/compatibility/subjects/{}/versions?verbose=true", subject), schema)
                        .body());
        passWarnings(result, warnings);
        if (Boolean.TRUE.equals(result.get("is_compatible"))) {
            return List.of();
        }
        return result.get("messages") instanceof List<?> messages && !messages.isEmpty()
                ? messages.stream().map(String::valueOf).toList()
                : List.of("The schema is incompatible.");
    }

    /** Soft-deletes a subject, or permanently deletes one that is soft-deleted. Returns its versions. */
    public List<Integer> delete(String subject, boolean permanent) {
        return Json.items(delete(path("/subjects/{}?permanent={}", subject, permanent))
                        .text())
                .stream()
                .map(number -> ((Number) number).intValue())
                .toList();
    }

    /** Like {@link #delete(String, boolean)}, for one version. Returns its number. */
    public int delete(String subject, int version, boolean permanent) {
        return Integer.parseInt(delete(path("/subjects/{}/versions/{}?permanent={}", subject, version, permanent))
                .text()
                .strip());
    }

    /** Soft-deletes a mistaken version, so that its defaults and aliases no longer apply to the records of other versions. */
    public void withdraw(String subject, int version) {
        delete(path("/subjects/{}/versions/{}?withdraw=true", subject, version));
    }

    /** Returns the compatibility level that applies to a subject; the global one for null. */
    public String compatibility(@Nullable String subject) {
        return setting("/config", subject, "compatibilityLevel");
    }

    /** @param subject null for the global level */
    public void setCompatibility(@Nullable String subject, String level) {
        send("PUT", scope("/config", subject), Map.of("compatibility", level));
    }

    /** Lets a subject use the global level again, or for null, resets that to its default. */
    public void resetCompatibility(@Nullable String subject) {
        delete(scope("/config", subject));
    }

    /** Returns the mode that applies to a subject; the global one for null. */
    public String mode(@Nullable String subject) {
        return setting("/mode", subject, "mode");
    }

    /**
     * @param subject null for the global mode
     * @param force allows IMPORT although there are versions
     */
    public void setMode(@Nullable String subject, String mode, boolean force) {
        send("PUT", scope("/mode", subject) + "?force=" + force, Map.of("mode", mode));
    }

    /** Lets a subject use the global mode again, or for null, resets that to its default. */
    public void resetMode(@Nullable String subject) {
        delete(scope("/mode", subject));
    }

    /** Returns what a topic requires of its records. Nodes without a registry require nothing. */
    public TopicSchemas ofTopic(String topic) {
        HttpResponse response = calls.nodes()
                .call(
                        HttpRequest.get(AdminRequests.address(path("/topics/{}/schemas", topic))),
                        SchemaAdmin::isUnknownPath);
        return response.isOk() ? response.as(TopicSchemas.class) : new TopicSchemas(UNTYPED, UNTYPED);
    }

    private String setting(String kind, @Nullable String subject, String member) {
        return String.valueOf(
                Json.members(get(scope(kind, subject) + "?defaultToGlobal=true").body())
                        .get(member));
    }

    private static String scope(String kind, @Nullable String subject) {
        if (subject != null && subject.isEmpty()) {
            throw new IllegalArgumentException("the subject must not be empty");
        }
        return subject == null ? kind : path(kind + "/{}", subject);
    }

    private HttpResponse get(String path) {
        return call(HttpRequest.get(path));
    }

    private HttpResponse delete(String path) {
        return call(HttpRequest.of("DELETE", path));
    }

    private HttpResponse send(String method, String path, Object body) {
        return call(HttpRequest.of(method, path).json(body).asRepeatable());
    }

    private HttpResponse call(HttpRequest request) {
        HttpResponse response =
                calls.nodes().call(request.header("Accept", "application/json"), SchemaAdmin::isUnknownPath);
        if (!response.isOk()) {
            throw new ProblemException(
                    Problems.of(
                            Fault.NOT_FOUND,
                            "There is no schema registry at this address: the node runs an earlier version, or a gateway forwards only /api."));
        }
        return response;
    }

    private static boolean isUnknownPath(Problem problem) {
        return problem.code().equals(Fault.NOT_FOUND.name());
    }
}
