package io.gavel.notifier;

import io.gavel.database.Sql;
import io.gavel.format.Resources;
import io.gavel.http.ApiException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/**
 * The routes under {@code /v1/notifier}, for any HTTP server. The server finds out who calls, and bounds the body.
 * Each change is answered with the person's settings as they are then.
 */
public final class NotifierApi
{
    /** All paths begin so. */
    public static final String ROOT = "/v1/notifier";

    static final String CONFIRM = ROOT + "/confirm";
    static final String UNSUBSCRIBE = ROOT + "/unsubscribe";
    static final String UNAVAILABLE = "NOTIFIER_UNAVAILABLE";

    private static final String BROWSER = ROOT + "/push/{id}";
    private static final String JSON_TYPE = "application/json";
    private static final String SCRIPT_TYPE = "text/javascript; charset=utf-8";
    private static final Map<String, String> FILES = Map.of("/worker.js", SCRIPT_TYPE, "/panel.js", SCRIPT_TYPE,
        "/panel.css", "text/css; charset=utf-8", "/openapi.json", JSON_TYPE);
    private static final JsonMapper JSON =
        JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private final NotifierSettings settings;
    private final Outbox outbox;
    private final Store store;
    private final Keys keys;
    private final ContactChanges changes;
    private final Map<String, String> files = new ConcurrentHashMap<>();
    // By path, then by method.
    private final Map<String, Map<String, Function<Call, Answer>>> routes = new TreeMap<>();
    private volatile Set<Topic> topics = EnumSet.allOf(Topic.class);
    private volatile BiConsumer<String, Set<Topic>> onChoices = (person, chosen) -> {};

    /** What the server sends back. It must not let a cache keep it. */
    public record Answer(int status, String contentType, String body)
    {
    }

    private record Call(String person, String path, String token, byte[] body)
    {
    }

    private interface Change
    {
        Contacts apply(Sql sql, String person, JsonNode body);
    }

    NotifierApi(final NotifierSettings settings, final Outbox outbox, final Keys keys, final ContactChanges changes)
    {
        this.settings = settings;
        this.outbox = outbox;
        this.keys = keys;
        this.changes = changes;
        store = outbox.store();
        add("GET", ROOT, call -> view(call.person(), store.run(sql -> Contacts.of(sql, call.person()))));
        add("PUT", ROOT + "/choices", this::choose);
        add("PUT", ROOT + "/email", change(changes::setAddress));
        add("DELETE", ROOT + "/email", call -> edit(call, contacts -> contacts.address = null));
        add("POST", ROOT + "/push", change(changes::addBrowser));
        add("DELETE", BROWSER, call -> edit(call, contacts -> removeBrowser(contacts, call.path())));
        add("PUT", ROOT + "/webhook", change(changes::setWebhook));
        add("DELETE", ROOT + "/webhook",
            call -> view(call.person(), store.transact(sql -> changes.replaceWebhook(sql, call.person(), ""))));
        add("POST", ROOT + "/webhook/secret", change(changes::rotateSecret));
        add("GET", ROOT + "/mailbox", this::mailbox);
        // Scanners of mail open each link, so only a POST changes anything.
        add("GET", CONFIRM, call -> page(200, "Send notices to this address?", "Confirm"));
        add("GET", UNSUBSCRIBE, call -> page(200, "Send no more mail to this address?", "Unsubscribe"));
        add("POST", CONFIRM, call -> store.transact(sql -> changes.followLink(sql, call.token(), true)) ?
            page(200, "Your address is confirmed.", "") :
            page(404, "This link is no longer valid. Enter your address again for a new one.", ""));
        add("POST", UNSUBSCRIBE, call -> store.transact(sql -> changes.followLink(sql, call.token(), false)) ?
            page(200, "This address gets no more mail.", "") :
            page(404, "This link was used already, or its address was replaced. If mail still comes, use the link in " +
            "the newest one.", ""));
        FILES.forEach((name, type) ->
            add("GET", ROOT + name, call -> new Answer(200, type, files.computeIfAbsent(name, NotifierApi::resource))));
    }

    private void add(final String method, final String path, final Function<Call, Answer> handler)
    {
        routes.computeIfAbsent(path, none -> new TreeMap<>()).put(method, handler);
    }

    /** Whether a path is under {@link #ROOT}. */
    public static boolean serves(final String path)
    {
        return ROOT.equals(path) || path.startsWith(ROOT + "/");
    }

    /** Whether a path needs no person: the files, and the links in mails, which have a token of their own. */
    public static boolean isPublic(final String path)
    {
        return CONFIRM.equals(path) || UNSUBSCRIBE.equals(path) || serves(path) &&
            FILES.containsKey(path.substring(ROOT.length()));
    }

    /** Each route as its method, a space and its path. */
    public List<String> routes()
    {
        return routes.entrySet().stream()
            .flatMap(path -> path.getValue().keySet().stream().map(method -> method + " " + path.getKey())).toList();
    }

    /** Limits the topics that people can choose at this server to those that it tells of. */
    public void offer(final Set<Topic> offered)
    {
        topics = EnumSet.copyOf(offered);
    }

    /**
     * Has a listener called with a person and all topics for which he has a channel, when he has chosen. It runs
     * after the commit and before the answer, and may block. If it throws, the request fails, and he repeats it.
     */
    public void onChoices(final BiConsumer<String, Set<Topic>> listener)
    {
        onChoices = listener;
    }

    /**
     * Answers a request, and does not block.
     *
     * @param person who calls; null on a public path.
     * @param query  as it came, without the question mark; or null.
     * @return completed on any thread; exceptionally with an {@link ApiException}.
     */
    public CompletableFuture<Answer> answer(
        final String person, final String method, final String path, final String query, final byte[] body)
    {
        final Map<String, Function<Call, Answer>> there = routes.get(path.startsWith(ROOT + "/push/") ? BROWSER : path);
        if (null == there)
        {
            return failedFuture(
                new ApiException(404, "NOT_FOUND", "there is nothing at this path: see GET " + ROOT + "/openapi.json"));
        }
        final Function<Call, Answer> handler = there.get("HEAD".equals(method) ? "GET" : method);
        if (null == handler)
        {
            final String allowed = String.join(", ", there.keySet());
            return failedFuture(new ApiException(405, "METHOD_NOT_ALLOWED", "expected the method " + allowed)
                .withHeader("Allow", allowed));
        }
        if (isPublic(path))
        {
            final String token =
                Stream.of(Objects.toString(query, "").split("&")).filter(part -> part.startsWith("token="))
                .map(part -> part.substring("token=".length())).findFirst().orElse("");
            final Call call = new Call(null, path, token, body);
            return "POST".equals(method) ? store.ask(UNAVAILABLE, () -> handler.apply(call)) :
                completedFuture(handler.apply(call));
        }
        Objects.requireNonNull(person, "the server must say who calls");
        return store.ask(UNAVAILABLE, () ->
        {
            keys.load(store);
            return handler.apply(new Call(person, path, "", body));
        });
    }

    private static JsonNode json(final byte[] body)
    {
        try
        {
            final JsonNode document = 0 == body.length ? JSON.createObjectNode() : JSON.readTree(body);
            if (document.isObject())
            {
                return document;
            }
        }
        catch (final JacksonException e)
        {
            throw new ApiException(400, "MALFORMED_JSON",
                "the body is not a JSON document: " + Texts.line(e.getMessage().lines().findFirst().orElse(""), 200));
        }
        throw new ApiException(400, "MALFORMED_JSON", "the body is not a JSON object");
    }

    private Function<Call, Answer> change(final Change change)
    {
        return call ->
        {
            final JsonNode body = json(call.body());
            final Contacts contacts = store.transact(sql -> change.apply(sql, call.person(), body));
            outbox.wake();
            return view(call.person(), contacts);
        };
    }

    private Answer edit(final Call call, final Consumer<Contacts> edit)
    {
        return view(call.person(), store.transact(sql -> Contacts.change(sql, call.person(), edit)));
    }

    private Answer choose(final Call call)
    {
        if (0 == call.body().length)
        {
            throw ApiException.invalidParameter("the body is empty: expected channels by topic, or {} for none");
        }
        final Map<Topic, Set<Channel>> chosen = changes.choices(json(call.body()), topics);
        final Answer answer = edit(call, contacts ->
        {
            contacts.choices.clear();
            chosen.forEach((topic, channels) -> contacts.choices.put(topic.name(), channels));
        });
        onChoices.accept(call.person(), chosen.keySet());
        return answer;
    }

    private static void removeBrowser(final Contacts contacts, final String path)
    {
        if (!contacts.browsers.removeIf(browser -> path.equals(BROWSER.replace("{id}", browser.id()))))
        {
            throw new ApiException(
                404, "UNKNOWN_BROWSER", "you have no such browser: GET " + ROOT + " lists those that you have");
        }
    }

    private Answer mailbox(final Call call)
    {
        if (settings.mailbox().isEmpty())
        {
            throw new ApiException(404, "NO_MAILBOX", "this venue sends real mail, and has no mailbox");
        }
        final List<String> letters = store.run(sql -> Mailbox.of(sql, call.person()));
        return new Answer(200, JSON_TYPE, "{\"messages\":[" + String.join(",", letters) + "]}");
    }

    private Answer view(final String person, final Contacts contacts)
    {
        final ObjectNode view = JSON.createObjectNode();
        view.set("topics", JSON.valueToTree(topics));
        view.set("channels", JSON.valueToTree(settings.channels()));
        view.set("mailbox", JSON.valueToTree(settings.mailbox()));
        final ObjectNode choices = view.putObject("choices");
        topics.forEach(topic -> choices.set(topic.name(), JSON.valueToTree(new TreeSet<>(contacts.channels(topic)))));
        view.set("email", null == contacts.address ? null :
            JSON.createObjectNode().put("address", contacts.address.text()).put("confirmed", contacts.hasMail()));
        final ArrayNode browsers = view.putObject("push")
            .put("key", Texts.base64Url(keys.push().getApplicationServerKey())).putArray("browsers");
        contacts.browsers.forEach(
            browser -> browsers.addObject().put("id", browser.id()).put("endpoint", browser.endpoint())
            .put("since", Instant.ofEpochMilli(browser.sinceMs()).toString()));
        view.putObject("webhook").put("url", contacts.webhook.isEmpty() ? null : contacts.webhook)
            .put("secret",
            "whsec_" + Base64.getEncoder().encodeToString(keys.webhookSecret(person, contacts.secretGeneration)))
            .put("oldSecretUntil", changes.clock().millis() < contacts.oldSecretUntilMs ?
            Instant.ofEpochMilli(contacts.oldSecretUntilMs).toString() : null)
            .put("lastError", contacts.pauseOf(contacts.webhook, changes.clock().millis()).map(Pause::error)
            .orElseGet(() -> store.run(sql -> Queues.lastError(sql, person, Channel.WEBHOOK))));
        return new Answer(200, JSON_TYPE, view.toString());
    }

    /** A page with a sentence, and perhaps a button that posts to the same address. */
    private Answer page(final int status, final String sentence, final String button)
    {
        final String name = Texts.html(settings.name());
        return new Answer(status, "text/html; charset=utf-8", "<!DOCTYPE html><html lang=\"en\"><meta " +
            "charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\"><meta name=\"referrer\" " +
            "content=\"same-origin\"><meta name=\"color-scheme\" content=\"light dark\"><title>" + name +
            "</title><h1>" + name + "</h1><p>" + sentence + "</p>" + (button.isEmpty() ? "" : "<form " +
            "method=\"post\"><button>" + button + "</button></form>") + "</html>");
    }

    private static String resource(final String name)
    {
        return Resources.text(NotifierApi.class, name.substring(1));
    }
}
