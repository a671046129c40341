package io.jofka.tests.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What goes in by the command line is what comes out of it. */
@Tag("extended")
class InputIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static Path scratch;

    @SuppressWarnings("NullAway.Init")
    private static Shell shell;

    @BeforeAll
    static void start() {
        scratch = Folders.temporary("input");
        node = TestNode.start("input");
        shell = new Shell(node, scratch);
    }

    @AfterAll
    static void stop() {
        node.close();
        Folders.delete(scratch);
    }

    @Test
    void aLineThatTheClusterRefusesIsNamedWithWhatIsStored() {
        shell.run("jofka topic create long -p 1").orFail();
        Commands.Result result =
                shell.run("{ echo a; head -c 1500000 /dev/zero | tr '\\0' x; echo; echo b; } | jofka produce long; exit"
                        + " ${PIPESTATUS[1]}");
        assertThat(result.err(), containsString("standard input: Line 2: "));
        assertThat(result.err(), containsString("The record before it was stored."));
        assertThat(result.exit(), is(6));
    }

    @Test
    void anOptionThatTheNodeRejectsIsAWrongCommandLine() {
        shell.run("jofka topic create options -p 1").orFail();
        for (String option : List.of("-H nothing", "-f json --schema-id 1")) {
            Commands.Result result = shell.run("echo a | jofka produce options " + option);
            assertThat(result.err(), result.exit(), is(2));
            assertThat(result.err().lines().count(), is(1L));
        }
    }

    @Test
    void aKeyIsStoredAsItWasTypedAlsoWithoutALocale() {
        shell.run("jofka topic create typed -p 1").orFail();
        shell.run("echo x | LC_ALL=C jofka produce typed -k größe").orFail();
        assertThat(shell.run("jofka consume typed -e -f '%k %K'").orFail(), is("größe 7"));

        Commands.Result latin1 = shell.run("echo x | LC_ALL=C jofka produce typed -k \"$(printf 'gr\\366sse')\"");
        assertThat(latin1.err(), containsString("is not in the encoding of the locale"));
        assertThat(latin1.exit(), is(2));
    }

    @Test
    void aCopyHasTheSameBytes() {
        shell.run("jofka topic create one -p 1; jofka topic create two -p 1").orFail();
        shell.run("printf ' {\\n \"a\": [1 ,2]}\\r\\n' | jofka produce one -f whole -k '{ }' -H 'h= [1]'; "
                        + "printf '\\xff\\0\\n\\n' | jofka produce one; "
                        + "printf 'k:\\n' | jofka produce one -K : --tombstones")
                .orFail();
        shell.run("jofka consume one -e -f json | jofka produce two -f json").orFail();
        String shown = "jofka consume %s -e -f '%%K %%k %%S %%s %%h|' | od -An -tx1";
        assertThat(
                shell.run(String.format(shown, "two")).orFail(),
                is(shell.run(String.format(shown, "one")).orFail()));
    }

    @Test
    void aNewGroupBeginsWhereItIsTold() {
        shell.run("jofka topic create counted -p 1; seq 1 9 | jofka produce counted")
                .orFail();
        assertThat(shell.run("jofka consume counted -g g --from -2 -e").orFail(), is("8\n9\n"));
        assertThat(shell.run("jofka consume counted -g g --from -2 -e").orFail(), is(""));
    }

    @Test
    void aFullDiskIsNotAReaderThatHasLeft() {
        Commands.Result full = shell.run("jofka node list >/dev/full");
        assertThat(full.err(), containsString("The output is incomplete"));
        assertThat(full.exit(), is(5));
    }
}
