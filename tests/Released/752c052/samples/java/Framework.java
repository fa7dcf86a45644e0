// A Mesos framework that keeps three tasks running, on the standard library of Java 17 alone.
//
//     java Framework.java [MASTER_URL]
//
// It survives a crash if MESOSMOCK_STATE_DIR names a folder for its state.

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.joining;

import java.io.*;
import java.net.*;
import java.net.http.*;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;

public class Framework {
    static final Map<String, Double> NEEDS = Map.of("cpus", 0.1, "mem", 32.0);
    static final int CALL_TIMEOUT = 10; // all times are seconds
    static final int ASK_AGAIN = 30; // when a launch, a KILL or a RECONCILE has had no answer
    static final int RECONCILE_EVERY = 300;
    // Long: REVIVE brings offers back when there is work.
    static final Object FILTERS = Map.of("refuse_seconds", 60);
    // An unreachable task may still run. It is replaced now, and killed if it comes back.
    static final Set<String> ENDED = Set.of(
        "TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST", "TASK_DROPPED",
        "TASK_GONE", "TASK_GONE_BY_OPERATOR", "TASK_UNREACHABLE", "TASK_UNKNOWN");
    static final long STARTED = System.nanoTime();
    static final String STATE_DIR = System.getenv().getOrDefault("MESOSMOCK_STATE_DIR", "");
    static final Path STATE_FILE = Path.of(STATE_DIR, "state.json");

    /** A task that should run, and the launch that stands for it now. */
    static class Slot {
        String name, taskId, agentId, state; // taskId is null while nothing is launched
        int launches;
        double launchedAt, pause;
        double due; // without a task: when to launch; with one: when to reconcile it

        Slot(String name) { this.name = name; }
    }

    final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    final Map<String, Double> strays = new HashMap<>(); // task id -> when to send the next KILL
    final List<Object> unused = new ArrayList<>(); // ids of offers that are still to be declined
    final CountDownLatch stop = new CountDownLatch(1);
    final URI home;
    URI leader, url;
    String id, streamId, written;
    List<Slot> slots = newSlots();
    double pause, silenceMax, declineAt, reviveAt, reconcileAt;
    boolean hinted;

    Framework(String master) throws IOException {
        home = leader = URI.create(master).resolve("/api/v1/scheduler");
        load();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var framework = new Framework(arguments.length > 0 ? arguments[0]
            : System.getenv().getOrDefault("MESOSMOCK_URL", "http://127.0.0.1:5050"));
        // Only Ctrl-C tears down. A deployment sends SIGTERM, and the tasks must outlive it.
        // A shutdown hook cannot tell the two apart.
        sun.misc.Signal.handle(new sun.misc.Signal("INT"), signal -> framework.stop.countDown());
        framework.run();
    }

    void load() throws IOException {
        if (STATE_DIR.isEmpty() || !Files.exists(STATE_FILE)) return;
        var saved = new Json(new JsonReader(Files.readString(STATE_FILE)).read());
        id = (String) saved.at("id").value();
        for (var slot : slots) {
            var one = saved.at("slots").at(slot.name);
            slot.taskId = (String) one.at("task_id").value();
            slot.agentId = (String) one.at("agent_id").value();
            slot.launches = (int) one.number("launches", 0);
        }
        for (var stray : saved.list("strays")) strays.put((String) stray.value(), 0.0);
    }

    /** Stores what a restart needs. The rename is atomic: a crash leaves a whole file. */
    void save() throws IOException {
        if (STATE_DIR.isEmpty()) return;
        var byName = new HashMap<String, Object>();
        for (var slot : slots) {
            byName.put(slot.name, slot.taskId == null ? Map.of("launches", slot.launches) : Map.of(
                "task_id", slot.taskId, "agent_id", slot.agentId, "launches", slot.launches));
        }
        var saved = new HashMap<String, Object>(
            Map.of("slots", byName, "strays", List.copyOf(strays.keySet())));
        if (id != null) saved.put("id", id);
        var text = Json.write(saved);
        if (text.equals(written)) return; // most updates change nothing, and a disk is slow
        var next = Files.createDirectories(Path.of(STATE_DIR)).resolve("state.json.new");
        Files.writeString(next, text);
        rename(next, STATE_FILE);
        written = text;
    }

    // On Windows, a virus scanner may hold a new file for a moment.
    static void rename(Path from, Path to) throws IOException {
        for (var retries = 20; ; retries--) {
            try {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (FileSystemException error) {
                if (retries == 0) throw error;
                LockSupport.parkNanos(MILLISECONDS.toNanos(50));
            }
        }
    }

    void startAnew() throws IOException {
        id = null;
        slots = newSlots();
        strays.clear();
        save();
    }

    void run() throws InterruptedException {
        do {
            try {
                subscribe();
                return;
            } catch (IOException error) {
                pause = Math.min(Math.max(2 * pause, 1), 15);
                log("no subscription: " + Objects.toString(error.getMessage(), error.toString()));
            }
        } while (!stop.await((long) (pause * (500 + Math.random() * 500)), MILLISECONDS));
    }

    /** Follows one event stream. Returns after Ctrl-C; throws when the stream is lost. */
    void subscribe() throws IOException, InterruptedException {
        var info = new HashMap<String, Object>(Map.of(
            "user", "nobody", "name", "sample-java", "checkpoint", true,
            "failover_timeout", 7 * 24 * 3600,
            "capabilities", List.of(Map.of("type", "PARTITION_AWARE"))));
        var call = new HashMap<String, Object>(
            Map.of("type", "SUBSCRIBE", "subscribe", Map.of("framework_info", info)));
        if (id != null) {
            call.put("framework_id", value(id));
            info.put("id", value(id));
        }
        url = leader;
        leader = home;
        var response = http.send(request(call).build(), BodyHandlers.ofInputStream());
        try (var body = response.body()) {
            if (response.statusCode() == 307) {
                leader = url.resolve(response.headers().firstValue("Location").orElse(""));
            }
            if (response.statusCode() != 200) {
                var text = new String(body.readAllBytes(), UTF_8).strip();
                throw new IOException(response.statusCode() + " " + text);
            }
            streamId = response.headers().firstValue("Mesos-Stream-Id").orElse("");
            var events = new LinkedBlockingQueue<Object>();
            var reader = new Thread(() -> readRecords(body, events));
            reader.setDaemon(true);
            reader.start();
            follow(events);
            if (id != null && call("TEARDOWN", null)) {
                startAnew();
                log("torn down");
            }
        }
    }

    void follow(BlockingQueue<Object> events) throws IOException, InterruptedException {
        var heardAt = now();
        var subscribed = false;
        silenceMax = CALL_TIMEOUT;
        while (stop.getCount() > 0) {
            var next = events.poll(200, MILLISECONDS);
            if (next instanceof IOException error) throw error;
            if (next instanceof Json event) {
                heardAt = now();
                subscribed |= event.text("type").equals("SUBSCRIBED");
                onEvent(event);
            } else if (now() - heardAt > silenceMax) {
                throw new IOException("no heartbeats");
            }
            if (subscribed) doWhatIsDue();
        }
    }

    void onEvent(Json event) throws IOException, InterruptedException {
        switch (event.text("type")) { // what is not named here is ignored
            case "SUBSCRIBED" -> onSubscribed(event.at("subscribed"));
            case "OFFERS" -> {
                for (var offer : event.list("offers.offers")) onOffer(offer);
            }
            case "UPDATE" -> onUpdate(event.at("update.status"));
            case "ERROR" -> onError(event.text("error.message"));
        }
    }

    void onSubscribed(Json subscribed) throws IOException {
        id = subscribed.text("framework_id.value");
        save();
        silenceMax = 5 * subscribed.number("heartbeat_interval_seconds", 15);
        pause = reviveAt = reconcileAt = 0;
        unused.clear(); // offers end with their subscription
        log("subscribed as " + id);
    }

    void onOffer(Json offer) throws IOException, InterruptedException {
        var slot = waitingSlot();
        var offerId = value(offer.text("id.value"));
        var fits = NEEDS.keySet().stream().allMatch(name -> offer.list("resources").stream()
            .anyMatch(one -> one.text("name").equals(name)
                && one.number("scalar.value", 0) >= NEEDS.get(name)));
        if (slot == null || !fits) {
            unused.add(offerId);
            return;
        }
        slot.taskId = slot.name + "." + ++slot.launches; // never the same id twice
        slot.agentId = offer.text("agent_id.value");
        slot.launchedAt = now();
        slot.due = now() + ASK_AGAIN;
        reviveAt = 0;
        save(); // before the call: a launch that is not stored would be made twice
        var task = Map.of(
            "name", slot.name, "task_id", value(slot.taskId), "agent_id", value(slot.agentId),
            "command", value("sleep 1000000"), "resources", NEEDS.keySet().stream().map(name ->
                Map.of("name", name, "type", "SCALAR", "scalar", value(NEEDS.get(name)))).toList());
        log(slot.taskId + " launching on " + offer.text("hostname"));
        var launch = Map.of("type", "LAUNCH", "launch", Map.of("task_infos", List.of(task)));
        var accept = Map.of(
            "offer_ids", List.of(offerId), "operations", List.of(launch), "filters", FILTERS);
        if (!call("ACCEPT", accept)) {
            unused.add(offerId); // reconciliation tells whether the task exists
        }
    }

    void onUpdate(Json status) throws IOException, InterruptedException {
        var taskId = status.text("task_id.value");
        var state = status.text("state");
        var slot = slots.stream().filter(one -> taskId.equals(one.taskId)).findAny().orElse(null);
        if (slot == null || !state.equals(slot.state)) {
            log((taskId + " " + state + " " + status.text("reason")).strip());
        }
        if (slot != null && ENDED.contains(state)) {
            var crashed = !state.equals("TASK_FINISHED") && now() - slot.launchedAt < 60;
            slot.pause = crashed ? Math.min(Math.max(2 * slot.pause, 0.5), 30) : 0;
            slot.taskId = slot.state = null;
            slot.due = now() + slot.pause;
        } else if (slot != null) {
            slot.state = state;
            slot.due = now() + RECONCILE_EVERY;
        } else if (ENDED.contains(state)) {
            strays.remove(taskId);
        } else {
            strays.putIfAbsent(taskId, 0.0);
        }
        save(); // before the acknowledgement: after it, the update never comes again
        if (!status.text("uuid").isEmpty()) {
            call("ACKNOWLEDGE", Map.of("agent_id", value(status.text("agent_id.value")),
                "task_id", value(taskId), "uuid", status.text("uuid")));
        }
        if (state.equals("TASK_FINISHED") && !hinted) {
            hinted = true;
            log("hint: tasks run on with `mesosmock --like-mesos`, unless a rule has run_for");
        }
    }

    void onError(String message) throws IOException {
        if (message.equals("Framework failed over")) {
            System.err.println("another scheduler has taken over");
            Runtime.getRuntime().halt(1); // exit() would wait for the shutdown hook
        }
        if (message.equals("Framework has been removed")) { // its id and tasks are gone for good
            startAnew();
        }
        throw new IOException(message);
    }

    void doWhatIsDue() throws IOException, InterruptedException {
        if (!unused.isEmpty() && now() >= declineAt) {
            if (call("DECLINE", Map.of("offer_ids", unused, "filters", FILTERS))) {
                unused.clear();
            } else {
                declineAt = now() + 5;
            }
        }
        if (waitingSlot() != null && now() >= reviveAt) {
            reviveAt = now() + 10;
            call("REVIVE", null);
        }
        var everything = now() >= reconcileAt;
        var asked = new ArrayList<Object>();
        for (var slot : slots) {
            if (slot.taskId != null && (everything || now() >= slot.due)) {
                slot.due = now() + ASK_AGAIN;
                asked.add(Map.of("task_id", value(slot.taskId), "agent_id", value(slot.agentId)));
            }
        }
        if (!asked.isEmpty()) { // finds tasks that the master does not know
            call("RECONCILE", Map.of("tasks", asked));
        }
        if (everything) { // finds tasks that we do not know
            reconcileAt = now() + RECONCILE_EVERY;
            call("RECONCILE", Map.of("tasks", List.of()));
        }
        for (var stray : strays.entrySet()) {
            if (now() < stray.getValue()) continue;
            stray.setValue(now() + ASK_AGAIN);
            log(stray.getKey() + " was replaced: killing it");
            call("KILL", Map.of("task_id", value(stray.getKey())));
        }
    }

    Slot waitingSlot() {
        return slots.stream()
            .filter(slot -> slot.taskId == null && now() >= slot.due).findFirst().orElse(null);
    }

    /** Tells whether the master took the call. */
    boolean call(String type, Object body) throws IOException, InterruptedException {
        var call = new HashMap<String, Object>(Map.of("type", type, "framework_id", value(id)));
        if (body != null) call.put(type.toLowerCase(Locale.ROOT), body);
        HttpResponse<String> response;
        try {
            response = http.send(
                request(call).header("Mesos-Stream-Id", streamId).build(), BodyHandlers.ofString());
        } catch (IOException error) {
            log(type + " failed: no answer " + error);
            return false;
        }
        var status = response.statusCode();
        var text = status + " " + response.body().strip();
        // This master no longer leads, or has dropped the subscription.
        if (status == 307 || status == 403) throw new IOException(type + ": " + text);
        if (status != 202) log(type + " failed: " + text);
        return status == 202;
    }

    HttpRequest.Builder request(Object call) {
        return HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(CALL_TIMEOUT))
            .headers("Content-Type", "application/json", "Accept", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(Json.write(call)));
    }

    /** RecordIO: a length in bytes, a newline, that many bytes. HTTP's chunks mean nothing. */
    static void readRecords(InputStream stream, Queue<Object> events) {
        try {
            var length = new StringBuilder();
            for (int next; (next = stream.read()) >= 0;) {
                if (next != '\n') {
                    length.append((char) next);
                    continue;
                }
                var record = stream.readNBytes(Integer.parseInt(length.toString()));
                events.add(new Json(new JsonReader(new String(record, UTF_8)).read()));
                length.setLength(0);
            }
            events.add(new IOException("the stream ended"));
        } catch (IOException | RuntimeException error) {
            events.add(new IOException("the stream broke: " + error.getMessage()));
        }
    }

    static List<Slot> newSlots() {
        return List.of(new Slot("web-0"), new Slot("web-1"), new Slot("web-2"));
    }

    static Object value(Object value) { return Map.of("value", value); }

    static double now() { return (System.nanoTime() - STARTED) / 1e9; }

    static void log(String text) { System.out.printf("%tT %s%n", LocalTime.now(), text); }

    // Java has no JSON. In a real framework, a library takes the place of all that follows.

    /** A Map, List, String, Double, Boolean or null. What is missing reads as empty. */
    record Json(Object value) {
        Json at(String path) {
            var found = value;
            for (var key : path.split("\\.")) {
                found = found instanceof Map<?, ?> map ? map.get(key) : null;
            }
            return new Json(found);
        }

        String text(String path) { return at(path).value instanceof String text ? text : ""; }

        double number(String path, double otherwise) {
            return at(path).value instanceof Double number ? number : otherwise;
        }

        List<Json> list(String path) {
            return at(path).value instanceof List<?> list
                ? list.stream().map(Json::new).toList() : List.of();
        }

        static String write(Object value) {
            if (value instanceof Map<?, ?> map) {
                return map.keySet().stream().map(key -> write(key) + ":" + write(map.get(key)))
                    .collect(joining(",", "{", "}"));
            }
            if (value instanceof List<?> list) {
                return list.stream().map(Json::write).collect(joining(",", "[", "]"));
            }
            if (!(value instanceof String text)) return value.toString();
            return text.chars().mapToObj(c -> c < ' ' || c > '~' || c == '"' || c == '\\'
                ? "\\u%04x".formatted(c) : Character.toString(c)).collect(joining("", "\"", "\""));
        }
    }

    static class JsonReader {
        final String text;
        int at;

        JsonReader(String text) { this.text = text; }

        Object read() {
            if (take('{')) {
                var map = new HashMap<Object, Object>();
                for (; !take('}'); take(',')) {
                    var key = read();
                    take(':');
                    map.put(key, read());
                }
                return map;
            }
            if (take('[')) {
                var list = new ArrayList<Object>();
                for (; !take(']'); take(',')) list.add(read());
                return list;
            }
            if (take('"')) return readString();
            var start = at;
            while (",]} \t\r\n".indexOf(text.charAt(at)) < 0) at++;
            var word = text.substring(start, at);
            return switch (word) {
                case "null" -> null;
                case "true", "false" -> (Object) Boolean.valueOf(word);
                default -> (Object) Double.valueOf(word);
            };
        }

        String readString() {
            var result = new StringBuilder();
            for (char c; (c = text.charAt(at++)) != '"'; result.append(c)) {
                if (c != '\\') continue;
                c = text.charAt(at++);
                c = c == 'u' ? (char) Integer.parseInt(text.substring(at, at += 4), 16)
                    : "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(c));
            }
            return result.toString();
        }

        boolean take(char wanted) {
            while (Character.isWhitespace(text.charAt(at))) at++;
            if (text.charAt(at) != wanted) return false;
            at++;
            return true;
        }
    }
}
