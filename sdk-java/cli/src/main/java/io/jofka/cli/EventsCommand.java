package io.jofka.cli;

import io.jofka.api.VisibleText;
import io.jofka.api.model.Event;
import io.jofka.api.model.EventPage;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(name = "events", description = "Show cluster events.")
final class EventsCommand implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep running and show new events.")
    private boolean follow;

    @Option(
            names = "--type",
            defaultValue = "",
            paramLabel = "PREFIX",
            description = "Only events with this type prefix, for example topic.")
    private String type = "";

    @Option(names = "--after", defaultValue = "0", paramLabel = "ID", description = "Only events with a higher id.")
    private long after;

    @Override
    public Integer call() throws InterruptedException {
        long last = after;
        while (true) {
            EventPage page = main.admin().events().after(last, type);
            page.items().forEach(this::show);
            boolean more = page.lastId() > last && !page.items().isEmpty();
            last = page.lastId();
            if (!more && (!follow || !main.interruption().pause(POLL_INTERVAL))) {
                return ExitCode.DONE.number();
            }
        }
    }

    private void show(Event event) {
        if (main.out().json()) {
            main.out().json(event);
        } else {
            main.out()
                    .line(event.at().truncatedTo(ChronoUnit.SECONDS) + "  node " + event.node() + "  "
                            + VisibleText.of(event.sentence()));
        }
    }
}
