import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Plays a case of cases.json. $STEPS has a line for each step, with tabs between its words. */
class CaseTest {
    // The one that is registered last ends first.
    @Order(1) @RegisterExtension
    final RecoveryTest.MockCluster own = new RecoveryTest.MockCluster();

    @Order(2) @RegisterExtension
    final RecoveryTest.MockCluster shared = new RecoveryTest.MockCluster();

    @Test
    void play() throws Exception {
        var mesos = own;
        for (String line : System.getenv("STEPS").split("\n")) {
            String[] words = line.split("\t");
            switch (words[0]) {
                case "start" -> {
                    mesos.agents = Integer.valueOf(words[1]);
                    mesos.flags = List.of(words[2].split(" "));
                    mesos.start(Arrays.copyOfRange(words, 3, words.length));
                    assertThrows(IllegalStateException.class, mesos::start);
                }
                case "connect" -> {
                    mesos = shared;
                    mesos.connect(words.length > 1 ? shell(words[1]) : own.url);
                }
                case "shell" -> shell(words[1]);
                case "url" -> System.out.println("url " + mesos.url + " of " + own.url);
                case "reset" -> mesos.reset();
                case "act" -> mesos.act(words[1]);
                case "expect_steady" -> mesos.expectSteady();
                case "expect_recovery" -> mesos.expectRecovery(words[1]);
                case "wait_for" -> mesos.waitFor(words[1]);
                case "expect_never" -> mesos.expectNever(words[1], Duration.ofSeconds(1));
                case "expect_no_findings" -> mesos.expectNoFindings("warning");
                case "timeout" -> mesos.timeout = Duration.ofSeconds(Long.parseLong(words[1]));
                case "await_exit" ->
                    new ProcessBuilder("sh", "../await-exit.sh", mesos.url).start().waitFor();
                case "fail" -> throw new AssertionError("the test's own mistake");
                case "die" -> Runtime.getRuntime().halt(9);
                default -> throw new IllegalArgumentException("unknown step " + line);
            }
        }
    }

    private String shell(String script) throws Exception {
        var shell = new ProcessBuilder("sh", "-ec", script, "sh", own.url).start();
        String line = shell.inputReader().readLine();
        assertEquals(0, shell.waitFor(), script);
        return line;
    }
}
