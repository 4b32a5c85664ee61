package io.gavel.notifier;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.gavel.database.Sql;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** How a person is reached, and what he has chosen. It is stored as JSON, so the fields' names must stay. */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
@JsonIgnoreProperties(ignoreUnknown = true)
final class Contacts
{
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();
    private static final int PAUSES_MAX = 32;

    /** Channels by the topic's name, so that a later build's topics can be read. */
    Map<String, Set<Channel>> choices = new TreeMap<>();
    /** Null for none. */
    Address address;
    List<Browser> browsers = new ArrayList<>();
    /** Empty for none. */
    String webhook = "";
    int secretGeneration;
    /** Until when the secret before the newest signs too. */
    long oldSecretUntilMs;
    /** When he asked for the last few confirmations. */
    List<Long> confirmationsMs = new ArrayList<>();
    /** At most one for each URL. The one that ends last comes first. */
    List<Pause> pauses = List.of();

    /** An e-mail address, with the token in the links of its mails. */
    record Address(String text, String token, long askedMs, boolean isConfirmed)
    {
    }

    /** A subscription to push, as a browser has made it. The keys are in Base64 for URLs. */
    record Browser(String id, String endpoint, String p256dh, String auth, long sinceMs)
    {
    }

    Set<Channel> channels(final Topic topic)
    {
        return choices.getOrDefault(topic.name(), Set.of());
    }

    boolean hasMail()
    {
        return null != address && address.isConfirmed();
    }

    Optional<Pause> pauseOf(final String url, final long nowMs)
    {
        return pauses.stream().filter(pause -> pause.url().equals(url) && pause.holdsAt(nowMs)).findFirst();
    }

    void addPauses(final List<Pause> added, final long nowMs)
    {
        final Set<String> urls = new HashSet<>();
        pauses = Stream.concat(pauses.stream(), added.stream()).filter(pause -> pause.holdsAt(nowMs))
            .sorted(Comparator.comparingLong(Pause::untilMs).reversed()).filter(pause -> urls.add(pause.url()))
            .limit(PAUSES_MAX).toList();
    }

    /** Those of some people. One who has none gets empty ones. */
    static Map<String, Contacts> of(final Sql sql, final Stream<String> people)
    {
        final List<String> names = people.distinct().toList();
        final Map<String, Contacts> found = new HashMap<>();
        if (!names.isEmpty())
        {
            sql.list(row -> found.put(row.getString(1), parse(row.getString(2))),
                "SELECT person, contacts FROM notifier_people WHERE person" + Dialect.isAmong(sql),
                Dialect.texts(sql, names));
        }
        names.forEach(name -> found.computeIfAbsent(name, absent -> new Contacts()));
        return found;
    }

    static Contacts of(final Sql sql, final String person)
    {
        return of(sql, Stream.of(person)).get(person);
    }

    /** Changes a person's contacts within a transaction, and gives them as they are then. */
    static Contacts change(final Sql sql, final String person, final Consumer<Contacts> change)
    {
        // The write locks the row.
        final Contacts contacts = sql.list(row -> parse(row.getString(1)), "INSERT INTO notifier_people VALUES (?, " +
            "'{}') ON CONFLICT (person) DO UPDATE SET person = excluded.person RETURNING contacts", person).get(0);
        change.accept(contacts);
        sql.update("UPDATE notifier_people SET contacts = ? WHERE person = ?", JSON.valueToTree(contacts).toString(),
            person);
        return contacts;
    }

    private static Contacts parse(final String json) throws SQLException
    {
        try
        {
            return JSON.readValue(json, Contacts.class);
        }
        catch (final JacksonException e)
        {
            throw new SQLException("a row of notifier_people is damaged: " + e.getOriginalMessage(), e);
        }
    }
}
