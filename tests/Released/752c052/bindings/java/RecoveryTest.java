import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Copy this file. It needs Java 17, JUnit 5, and mesosmock on PATH. */
class RecoveryTest {
    @RegisterExtension final MockCluster mesos = new MockCluster();

    @Test
    void survivesAFailover() throws Exception {
        mesos.start("java", "Framework.java", "{url}");
        mesos.expectRecovery("master failover");
    }

    /** A mock on a free port, with the framework that it runs. Both end with the test. */
    static final class MockCluster implements AfterEachCallback {
        private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
        private static final String JSON_STRING = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
        private static final String OWN_TOKEN =
            System.getenv().getOrDefault("MESOSMOCK_TOKEN", "").strip();

        // The mock itself gives a framework 10 s to end.
        private static final int STOP_SECONDS = 30;

        // The mock itself opens a port after 30 s, if the fault conn.refused has closed it.
        private static final int RETRY_SECONDS = 40;
        private static final int RETRY_PAUSE_MILLISECONDS = 200;

        // By this header the mock notices that another test has reset the cluster.
        private static final String CLUSTER_HEADER = "MesosMock-Cluster";

        /** Null means three, or those of the file. */
        Integer agents;

        String configFile;

        /** Further options of mesosmock. */
        List<String> flags = List.of();

        /** What an expectation may take. Once set, it replaces [framework] timeout. */
        Duration timeout = DEFAULT_TIMEOUT;

        /** The master's address, once it has started. */
        String url;

        private String controlUrl;
        private String token;
        private String clusterId;
        private Process mock;
        private Path log;
        private int lastStatus;

        /** Starts the mock and the framework's command, in which {url} stands for the master. */
        void start(String... command) throws IOException, InterruptedException {
            begin();
            log = Files.createTempFile("mesosmock", ".log");
            log.toFile().deleteOnExit();
            try {
                mock = new ProcessBuilder(words(command)).redirectError(log.toFile()).start();
            } catch (IOException error) {
                throw new IOException("cannot start mesosmock from PATH; install it as a .NET tool"
                    + " or a native program: see docs/INSTALL.md of MesosMock", error);
            }

            String line = mock.inputReader().readLine();
            if (line == null) {
                stop();
                throw new IOException("mesosmock printed no address");
            }

            url = member(line, "url").orElseThrow();
            controlUrl = member(line, "control_url").orElseThrow();
            token = member(line, "control_token").orElse(OWN_TOKEN);
        }

        /** Uses a mock that runs already, as in a container, in place of start. It runs on. */
        void connect(String address) throws IOException {
            begin();
            url = (address.contains("://") ? address : "http://" + address).replaceAll("/+$", "");
            String prefix = url.replaceFirst("/*([?#].*)?$", "");

            // HttpURLConnection sends no credentials of a URL, and errors must not show them.
            controlUrl = prefix.replaceFirst("://[^/]*@", "://") + "/mesosmock/v1";
            token = OWN_TOKEN;
            try {
                greet();
            } catch (IOException | AssertionError failure) {
                // The caller may try again, as while a container starts.
                controlUrl = null;
                throw failure;
            }
        }

        /** Gives a fresh cluster at the same address. The mock starts its framework again. */
        void reset() throws IOException {
            // A crash in a shared mock is that of an earlier test.
            if (mock != null) {
                expectNoCrash();
            }
            try {
                String answer = post("actions", "{\"action\":\"cluster reset\"}");
                member(answer, "warning").ifPresent(MockCluster::warn);
            } catch (AssertionError refusal) {
                if (lastStatus == HttpURLConnection.HTTP_BAD_REQUEST) {
                    throw new IOException("reset needs mesosmock 0.10.0 or later", refusal);
                }
                throw refusal;
            }
        }

        /** Runs an action, such as "agents kill agent(S0)". */
        void act(String action) throws IOException {
            // A restart would hide an earlier crash.
            expectNoCrash();
            post("actions", "{\"action\":" + quote(action) + "}");
        }

        /** Waits until an expression holds. Calls and events count from the last action. */
        void waitFor(String expression) throws IOException {
            await(expression, timeout, false);
        }

        /** Expects that an expression stays false for a time. */
        void expectNever(String expression, Duration during) throws IOException {
            await(expression, during, true);
        }

        /** Waits until the framework is healthy, after the planned end of any failure. */
        void expectSteady() throws IOException {
            judge("null");
        }

        /** Expects that the linter has found nothing of this severity, or worse, so far. */
        void expectNoFindings(String severity) throws IOException {
            await("not lint(" + severity + ")", Duration.ZERO, false);
        }

        /** Expects a steady framework before and after an action, and no error of the linter. */
        void expectRecovery(String action) throws IOException {
            judge(quote(action));
        }

        @Override
        public void afterEach(ExtensionContext test) throws IOException, InterruptedException {
            try {
                // The framework may have crashed after the last expectation.
                if (controlUrl != null && test.getExecutionException().isEmpty()) {
                    expectNoCrash();
                } else if (controlUrl != null && mock != null) {
                    System.err.println(member(post("evidence", "{}"), "text").orElseThrow());
                }
            } finally {
                if (mock != null) {
                    stop();
                }
                controlUrl = null;
            }
        }

        private void begin() {
            if (mock != null || controlUrl != null) {
                throw new IllegalStateException("the cluster has started already");
            }
            clusterId = null;
        }

        private void greet() throws IOException {
            String answer;
            try {
                answer = get("connect");
            } catch (AssertionError refusal) {
                if (lastStatus != HttpURLConnection.HTTP_NOT_FOUND) {
                    throw refusal;
                }
                get("state?only=clock"); // an older mock lacks that route
                return;
            }

            url = member(answer, "url").orElse(url);
            var named = member(answer, "control_url");
            if (named.isPresent()) {
                controlUrl = URI.create(controlUrl + "/").resolve(named.get()).toString();
                answer = get("connect");
            }
            items(answer, "warnings").forEach(MockCluster::warn);
        }

        private void expectNoCrash() throws IOException {
            post("wait", "{\"expr\":\"\",\"fail_on_exit\":true}");
        }

        private List<String> words(String... command) {
            var words = new ArrayList<>(List.of("mesosmock", "--json", "--like-mesos"));
            words.addAll(flags);
            words.add("--exit-with=" + ProcessHandle.current().pid());
            if (configFile != null) {
                words.add("--config=" + configFile);
            }

            var given = words.stream().map(word -> word.split("=", 2)[0]).toList();
            boolean hasFile = Stream.of("--config", "-config", "-c").anyMatch(given::contains);
            if (!given.contains("--port")) {
                words.add("--port=0");
            }
            String seed = System.getenv().getOrDefault("MESOSMOCK_SEED", "");
            if (!given.contains("--seed") && (!seed.isEmpty() || !hasFile)) {
                words.add("--seed=" + (seed.isEmpty() ? "1" : seed));
            }
            boolean hasAgents = hasFile || given.contains("--from-state");
            if (!given.contains("--agents") && (agents != null || !hasAgents)) {
                words.add("--agents=" + (agents == null ? 3 : agents));
            }
            if (command.length > 0) {
                words.add("--");
                words.addAll(List.of(command));
            }
            return words;
        }

        private void stop() throws IOException, InterruptedException {
            if (controlUrl == null || !askToStop()) {
                mock.destroy(); // on Windows this is no orderly end
            }
            if (!mock.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                mock.destroyForcibly();
            }

            int code = mock.waitFor();
            mock = null;
            controlUrl = null;
            if (code != 0) {
                String text = Files.readString(log);
                throw new IOException("mesosmock exited with code " + code + ":\n" + text);
            }
        }

        private boolean askToStop() {
            try {
                send("stop", "{}", STOP_SECONDS);
                return true;
            } catch (IOException | AssertionError refusal) {
                return false;
            }
        }

        private void judge(String actionJson) throws IOException {
            // By identity, since a minute that the test has set counts, too.
            String time = timeout == DEFAULT_TIMEOUT ? "null" : quote(timeout.toMillis() + "ms");
            String body = "{\"action\":%s,\"timeout\":%s}".formatted(actionJson, time);
            showNotes(post("recovery", body));
        }

        private void await(String expression, Duration time, boolean never) throws IOException {
            String body = """
                {"expr":%s,"timeout":"%sms","after":"last-action",
                 "never":%s,"fail_on_exit":true}""";
            showNotes(post("wait", body.formatted(quote(expression), time.toMillis(), never)));
        }

        private static void showNotes(String answer) {
            for (String clause : items(answer, "unverified")) {
                System.err.println("not verified: " + clause);
            }
            member(answer, "weakness").ifPresent(text -> System.err.println("weak: " + text));
        }

        private static void warn(String warning) {
            System.err.println("mesosmock: " + warning);
        }

        private String get(String route) throws IOException {
            return send(route, null, 0);
        }

        private String post(String route, String body) throws IOException {
            return send(route, body, 0); // no limit, since a verdict may take minutes
        }

        private String send(String route, String body, int seconds) throws IOException {
            String address = controlUrl + "/" + route;
            boolean isShared = mock == null;
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RETRY_SECONDS);
            for (; System.nanoTime() - deadline < 0; pause()) {
                String answer;
                try {
                    answer = exchange(address, body, seconds);
                } catch (ConnectException refusal) {
                    if (isShared) {
                        continue;
                    }
                    throw refusal;
                }

                boolean isJson = answer.startsWith("{") && answer.strip().endsWith("}");
                if (isJson && lastStatus == HttpURLConnection.HTTP_OK) {
                    return answer;
                }
                var reason = member(answer, "report").or(() -> member(answer, "error"));
                if (isJson && reason.isPresent()) {
                    throw new AssertionError(reason.get());
                }
                if (!isShared || lastStatus != HttpURLConnection.HTTP_BAD_GATEWAY) {
                    throw new IOException("HTTP " + lastStatus + " from " + address
                        + " is not an answer of mesosmock; a proxy is the likely cause:"
                        + " check its path and its time limits");
                }
            }
            throw new IOException("mesosmock does not answer at " + controlUrl + " for "
                + RETRY_SECONDS + " s; if it runs, set [control] port, which keeps the control API"
                + " open during conn.refused");
        }

        private String exchange(String address, String body, int seconds) throws IOException {
            var target = URI.create(address).toURL();
            var request = (HttpURLConnection) target.openConnection(Proxy.NO_PROXY);
            try {
                // The mock then knows that an endless conn.refused would lock this test out.
                request.setRequestProperty("Connection", "close");
                request.setRequestProperty("Content-Type", "application/json");
                if (!token.isEmpty()) {
                    request.setRequestProperty("Authorization", "Bearer " + token);
                }
                if (clusterId != null) {
                    request.setRequestProperty(CLUSTER_HEADER, clusterId);
                }
                request.setReadTimeout(seconds * 1000);
                if (body != null) {
                    write(request, body.getBytes(UTF_8));
                }

                lastStatus = request.getResponseCode();
                if (request.getHeaderField(CLUSTER_HEADER) != null) {
                    clusterId = request.getHeaderField(CLUSTER_HEADER);
                }
                boolean isError = lastStatus >= HttpURLConnection.HTTP_BAD_REQUEST;
                var stream = isError ? request.getErrorStream() : request.getInputStream();
                return stream == null ? "" : new String(stream.readAllBytes(), UTF_8);
            } finally {
                request.disconnect();
            }
        }

        private void write(HttpURLConnection request, byte[] body) throws IOException {
            // Otherwise the JDK repeats a request whose connection breaks. This mode loses the text
            // of a 401, which only a shared mock has given before, in connect.
            if (mock == null) {
                request.setFixedLengthStreamingMode(body.length);
            }
            request.setDoOutput(true);
            request.getOutputStream().write(body);
        }

        private static void pause() throws InterruptedIOException {
            try {
                Thread.sleep(RETRY_PAUSE_MILLISECONDS);
            } catch (InterruptedException interruption) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for mesosmock");
            }
        }

        // The JDK has no JSON library. If your project has one, it replaces the rest of this file.
        private static String quote(String text) {
            String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            return '"' + escaped + '"';
        }

        private static Optional<String> member(String json, String name) {
            var string = Pattern.compile('"' + name + "\":" + JSON_STRING);
            return string.matcher(json).results().findFirst().map(one -> unescape(one.group(1)));
        }

        private static List<String> items(String json, String name) {
            // An item follows the array's bracket, or the item before it (\G).
            var item = Pattern.compile("(?:\"" + name + "\":\\[|\\G,)" + JSON_STRING);
            return item.matcher(json).results().map(one -> unescape(one.group(1))).toList();
        }

        private static String unescape(String text) {
            return Pattern.compile("\\\\(?:u(....)|.)").matcher(text).replaceAll(escape -> {
                String hex = escape.group(1);
                String plain = hex == null
                    ? escape.group().translateEscapes()
                    : Character.toString(Integer.parseInt(hex, 16));
                return Matcher.quoteReplacement(plain);
            });
        }
    }
}
