package io.gavel.notifier;

import com.interaso.webpush.WebPush;
import io.gavel.database.Sql;
import io.gavel.http.ApiException;
import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Base64;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Checks and makes the changes that a person asks for. An {@link ApiException} says what is wrong with one. */
record ContactChanges(NotifierSettings settings, Queues queues, Keys keys, Clock clock)
{
    static final int BROWSERS_MAX = 10;
    /** A day, so that nobody can fill a stranger's inbox through the venue. */
    static final int CONFIRMATIONS_MAX = 5;

    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final long OLD_SECRET_SECONDS_MAX = TimeUnit.DAYS.toSeconds(7);
    private static final int ADDRESS_LENGTH_MAX = 254;
    private static final int ENDPOINT_LENGTH_MAX = 2_048;
    private static final String ATOM = "[A-Za-z0-9#$&'*+/=^_`{|}~-]+";
    private static final Pattern ADDRESS =
        Pattern.compile(ATOM + "(\\." + ATOM + ")*@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+");

    /** Reads the body of {@code PUT /choices}: channels by topic. A topic that it leaves out has none. */
    Map<Topic, Set<Channel>> choices(final JsonNode body, final Set<Topic> topics)
    {
        final Map<Topic, Set<Channel>> choices = new EnumMap<>(Topic.class);
        body.properties().forEach(field ->
        {
            final Topic topic = oneOf("topic", field.getKey(), topics);
            ApiException.check(field.getValue().isArray(),
                topic + ": expected a list of channels, such as [\"EMAIL\"]");
            field.getValue().forEach(channel -> choices.computeIfAbsent(topic, none -> EnumSet.noneOf(Channel.class))
                .add(oneOf("channel", channel.asString(""), settings.channels())));
        });
        return choices;
    }

    private static <T extends Enum<T>> T oneOf(final String what, final String name, final Set<T> known)
    {
        return known.stream().filter(each -> each.name().equals(name)).findAny()
            .orElseThrow(() -> ApiException.invalidParameter(
            what + " '" + Texts.line(name, 40) + "' is not offered here: expected one of " + new TreeSet<>(known)));
    }

    /** The address gets a mail with a link, and nothing else until that is opened. */
    Contacts setAddress(final Sql sql, final String person, final JsonNode body)
    {
        require(Channel.EMAIL);
        final String text = text(only(body, "address"), "address").strip();
        ApiException.check(text.length() <= ADDRESS_LENGTH_MAX && ADDRESS.matcher(text).matches(),
            "address: expected one e-mail address in ASCII, such as ann@example.com");

        final Contacts.Address address = new Contacts.Address(text, Texts.random(), clock.millis(), false);
        final Contacts changed = Contacts.change(sql, person, contacts ->
        {
            if (contacts.hasMail() && contacts.address.text().equals(text))
            {
                return;
            }
            contacts.confirmationsMs.removeIf(askedMs -> askedMs <= clock.millis() - DAY_MS);
            if (contacts.confirmationsMs.size() >= CONFIRMATIONS_MAX)
            {
                throw new ApiException(429, "TOO_MANY_CONFIRMATIONS", "you have asked for " + CONFIRMATIONS_MAX +
                    " confirmations within a day: use the link in the last one, or try again tomorrow");
            }
            contacts.confirmationsMs.add(clock.millis());
            contacts.address = address;
        });
        if (address == changed.address)
        {
            queues.add(sql,
                List.of(new Message(Message.idOf(person, address.token()), person, Channel.EMAIL, Message.CONFIRMATION,
                clock.millis(), "Confirm your address", "", address.token(), 0, 0, false, 0)));
        }
        return changed;
    }

    /** Follows a link in a mail. Returns false where its address is no longer the person's, or it has expired. */
    boolean followLink(final Sql sql, final String token, final boolean isConfirmation)
    {
        if (!token.matches("([\\w-]{4}){0,50}([\\w-]{2,3})?\\.[\\w-]{32}"))
        {
            return false;
        }
        final String[] parts = token.split("\\.");
        final String person =
            Texts.line(new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8), 200);
        final Predicate<Contacts> isValid = contacts -> null != contacts.address &&
            MessageDigest.isEqual(
            contacts.address.token().getBytes(StandardCharsets.UTF_8), parts[1].getBytes(StandardCharsets.UTF_8)) &&
            (!isConfirmation || contacts.hasMail() || clock.millis() < contacts.address.askedMs() + DAY_MS);
        // A stranger's token must not make a row.
        if (!isValid.test(Contacts.of(sql, person)))
        {
            return false;
        }
        Contacts.change(sql, person, contacts ->
        {
            if (isValid.test(contacts))
            {
                final Contacts.Address old = contacts.address;
                contacts.address =
                    isConfirmation ? new Contacts.Address(old.text(), old.token(), old.askedMs(), true) : null;
            }
        });
        return true;
    }

    /** Takes a subscription as a browser's {@code PushSubscription.toJSON()} gives it. */
    Contacts addBrowser(final Sql sql, final String person, final JsonNode body)
    {
        require(Channel.PUSH);
        final String endpoint = text(only(body, "endpoint", "keys", "expirationTime"), "endpoint");
        Poster.check("endpoint", endpoint, ENDPOINT_LENGTH_MAX, settings.allowedNetworks());
        final JsonNode given = only(body.path("keys"), "p256dh", "auth");
        final Contacts.Browser browser =
            new Contacts.Browser(Message.idOf(endpoint).substring("msg_".length()), endpoint,
            key(given, "p256dh", 65), key(given, "auth", 16), clock.millis());
        try
        {
            tryOut(browser);
        }
        catch (final GeneralSecurityException | IllegalArgumentException e)
        {
            throw ApiException.invalidParameter("p256dh is no public key on the curve P-256: " + Carrier.reason(e));
        }
        return Contacts.change(sql, person, contacts ->
        {
            contacts.browsers.removeIf(each -> each.id().equals(browser.id()));
            if (contacts.browsers.size() >= BROWSERS_MAX)
            {
                throw new ApiException(
                    409, "TOO_MANY_BROWSERS", "you have " + BROWSERS_MAX + " browsers, which is the most: remove one");
            }
            contacts.browsers.add(browser);
        });
    }

    // The library is written in Kotlin, which declares no exception.
    private void tryOut(final Contacts.Browser browser) throws GeneralSecurityException
    {
        PushCarrier.encrypt(new WebPush("mailto:", keys.push()), "", browser);
    }

    private static String key(final JsonNode keys, final String name, final int bytes)
    {
        final String text = text(keys, name).replace('+', '-').replace('/', '_').replace("=", "");
        if (!text.matches("[\\w-]{" + (4 * bytes + 2) / 3 + "}"))
        {
            throw ApiException.invalidParameter(name + ": expected " + bytes + " bytes in Base64");
        }
        return text;
    }

    Contacts setWebhook(final Sql sql, final String person, final JsonNode body)
    {
        final String url = text(only(body, "url"), "url");
        Poster.check("url", url, Poster.URL_LENGTH_MAX, settings.allowedNetworks());
        return replaceWebhook(sql, person, url);
    }

    /** Also ends the pauses of all the person's webhooks, those of alerts included. An empty URL stands for none. */
    Contacts replaceWebhook(final Sql sql, final String person, final String url)
    {
        final Contacts changed = Contacts.change(sql, person, contacts ->
        {
            contacts.webhook = url;
            contacts.pauses = contacts.browsers.stream()
                .flatMap(browser -> contacts.pauseOf(browser.endpoint(), clock.millis()).stream()).toList();
        });
        sql.update("UPDATE notifier_messages SET due_ms = ? WHERE person = ? AND channel = ? AND state = ? AND " +
            "error LIKE ?", clock.millis(), person, Channel.WEBHOOK.name(), Message.WAITING, "%" + Pause.ERROR_END);
        return changed;
    }

    /** The old secret signs beside the new one for a while, so that a receiver can change over without a gap. */
    Contacts rotateSecret(final Sql sql, final String person, final JsonNode body)
    {
        final JsonNode given = only(body, "keepOldSeconds").path("keepOldSeconds");
        final long seconds = given.isMissingNode() ? DAY_MS / 1_000 : given.isInt() ? given.intValue() : -1;
        ApiException.check(seconds >= 0 && seconds <= OLD_SECRET_SECONDS_MAX,
            "keepOldSeconds: expected a whole number from 0 to " + OLD_SECRET_SECONDS_MAX);
        return Contacts.change(sql, person, contacts ->
        {
            contacts.secretGeneration++;
            contacts.oldSecretUntilMs = clock.millis() + 1_000 * seconds;
        });
    }

    private void require(final Channel channel)
    {
        if (!settings.channels().contains(channel))
        {
            throw new ApiException(409, "CHANNEL_NOT_OFFERED", "the operator has not set up " + channel + " here");
        }
    }

    private static JsonNode only(final JsonNode body, final String... names)
    {
        body.propertyNames().forEach(name ->
        {
            if (!List.of(names).contains(name))
            {
                throw ApiException.invalidParameter(
                    "field '" + Texts.line(name, 40) + "' is not known: expected " + String.join(", ", names));
            }
        });
        return body;
    }

    private static String text(final JsonNode body, final String name)
    {
        ApiException.check(body.path(name).isString(), name + " is missing, or is not a string");
        return body.path(name).stringValue(null);
    }
}
