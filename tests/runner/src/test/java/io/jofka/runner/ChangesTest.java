package io.jofka.runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangesTest {
    private final SampleCheckout checkout;

    ChangesTest(@TempDir Path root) {
        checkout = new SampleCheckout(root);
        checkout.write("api/src/test/java/PageTest.java", "\"../docs/problems.md\"");
        checkout.write("node/src/test/java/PagesIT.java", "class PagesIT {}");
        checkout.write("docs/problems.md", "");
        checkout.write(Costs.FILE, "header\napi\tLongIT\t0\t0\tdeploy/lib/ jofka\n");
        checkout.commit();
    }

    private List<String> selected() {
        return checkout.select("--changed").modules().stream()
                .map(MavenModule::name)
                .toList();
    }

    @Test
    void aChangeSelectsItsModuleAndThoseThatDependOnIt() {
        checkout.write("node/groups/src/main/java/New.java", "");
        assertThat(selected(), contains("node", "groups"));
    }

    @Test
    void aChangedPageSelectsTheTestsThatReadIt() {
        checkout.write("docs/problems.md", "changed");
        assertThat(selected(), hasItem("api"));
        assertThat(Changes.of(checkout.project(), new Git(checkout.root())).tests(), contains("PagesIT"));
    }

    @Test
    void aChangeSelectsTheClassesThatCoverItsPath() {
        checkout.write("deploy/README", "");
        assertThat(Changes.of(checkout.project(), new Git(checkout.root())).tests(), empty());
        checkout.write("deploy/lib/run.sh", "");
        assertThat(Changes.of(checkout.project(), new Git(checkout.root())).tests(), contains("LongIT"));
        assertThat(selected(), hasItem("api"));
    }

    @Test
    void aChangedClassRunsWithAllItsTests() {
        checkout.write("api/src/test/java/PageTest.java", "changed");
        assertThat(Changes.of(checkout.project(), new Git(checkout.root())).tests(), contains("PageTest"));
    }

    @Test
    void withoutChangesNothingIsSelected() {
        assertThat(selected(), empty());
    }

    @Test
    void aCommitOfCodeBringsNewSeedsAndACommitOfPagesDoesNot() {
        Git git = new Git(checkout.root());
        long before = git.seedsBase();
        checkout.write("docs/problems.md", "changed");
        checkout.commit();
        assertThat(git.seedsBase(), is(before));
        checkout.write("api/src/main/java/New.java", "");
        checkout.commit();
        assertThat(git.seedsBase(), not(before));
    }
}
