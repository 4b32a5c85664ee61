package io.gavel.ops.console;

import io.gavel.format.UncheckedIo;
import io.gavel.format.VersionFile;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.Role;
import io.gavel.trading.http.TradingJson;
import io.gavel.venue.ScramSha256;
import tools.jackson.core.JacksonException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Who may log on while the venue can't say: those whom it let in lately. The operator of the venue's file is known too,
 * so that strangers can't crowd him out. A file that only its owner can read has a salted hash of each password. For
 * any thread.
 */
final class KnownPeople
{
    /** Behind the name of somebody whose password is not enough. No name has a space, so no other logon finds him. */
    static final String WITH_FACTOR = " with a factor";

    private static final int VERSION = 1;
    private static final long KEPT_MS = TimeUnit.DAYS.toMillis(30);
    private static final Known NOBODY = Known.of(Secrets.random(), null, null, 0);

    private final Path file;
    private final VersionFile versionFile;
    private final InstantSource clock;
    private final boolean hasOperatorOnFile;
    private final Map<String, Known> people = new ConcurrentHashMap<>();

    private record Known(String verifier, Role role, String address, long timeMs)
    {
        static Known of(final String password, final Role role, final String address, final long timeMs)
        {
            return new Known(Secrets.verifier(password.toCharArray()).format(), role, address, timeMs);
        }
    }

    KnownPeople(final Path file, final VenueFile venue, final InstantSource clock) throws IOException
    {
        this.file = file;
        this.clock = clock;
        versionFile = new VersionFile("known people", file.resolveSibling("people.version"), VERSION);
        versionFile.check();
        if (Files.exists(file))
        {
            try
            {
                people.putAll(TradingJson.MAPPER.readerForMapOf(Known.class).readValue(file.toFile()));
            }
            catch (final JacksonException e)
            {
                throw new IOException(file + " is damaged: remove it, and it is written anew", e);
            }
        }
        final String password = venue.passwords().get(VenueFile.OPERATOR);
        hasOperatorOnFile = password != null;
        if (hasOperatorOnFile && !people.containsKey(VenueFile.OPERATOR))
        {
            people.put(VenueFile.OPERATOR, Known.of(password, Role.OPERATOR, null, clock.millis()));
        }
    }

    /** Null where name or password is not known; either takes the same time. */
    Role roleOf(final String name, final String password)
    {
        final Known known = people.getOrDefault(name, NOBODY);
        final ScramSha256.Verifier kept = ScramSha256.Verifier.parse(known.verifier);
        final byte[] key = ScramSha256.verifier(password.toCharArray(), kept.salt(), kept.iterations()).storedKey();
        final boolean isCurrent =
            hasOperatorOnFile && VenueFile.OPERATOR.equals(name) || clock.millis() - known.timeMs < KEPT_MS;
        return MessageDigest.isEqual(key, kept.storedKey()) && isCurrent ? known.role : null;
    }

    /** Whether the venue has taken his password. That of the venue's file may have been changed long ago. */
    boolean wasLetIn(final String name)
    {
        return people.getOrDefault(name, NOBODY).address != null;
    }

    boolean cameLastFrom(final String name, final String address)
    {
        return address.equals(people.getOrDefault(name + WITH_FACTOR, people.getOrDefault(name, NOBODY)).address);
    }

    /** Who came last from an origin that only one person has, such as an account at the provider. */
    Optional<String> nameFrom(final String origin)
    {
        return people.entrySet().stream().filter(each -> origin.equals(each.getValue().address) &&
            clock.millis() - each.getValue().timeMs < KEPT_MS).map(Map.Entry::getKey).findAny();
    }

    void remember(final Person person, final String password, final String address) throws IOException
    {
        remember(person.name(), person.role(), password, address);
    }

    synchronized void remember(final String name, final Role role, final String password, final String address)
        throws IOException
    {
        people.put(name, Known.of(password, role, address, clock.millis()));
        save();
    }

    synchronized void forget(final String name) throws IOException
    {
        people.remove(name);
        save();
    }

    /** Forgets who was let in before his password, role or right to log on changed. */
    synchronized void forgetBefore(final String name, final long timeMs)
    {
        final Known known = people.get(name);
        // A logon that lies ahead was stamped by a wrong clock, and may have come before the change.
        if (known != null && (known.timeMs <= timeMs || known.timeMs > clock.millis()))
        {
            UncheckedIo.run(() -> forget(name));
        }
    }

    private void save() throws IOException
    {
        versionFile.mark();
        Secrets.write(file, TradingJson.text(people));
    }
}
