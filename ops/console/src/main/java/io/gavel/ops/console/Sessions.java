package io.gavel.ops.console;

import io.gavel.client.StaffLogon;
import io.gavel.factor.FactorStore;
import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;
import io.gavel.http.HttpSettings;
import io.gavel.ops.cli.Secrets;
import io.gavel.schema.Role;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** Logs people on, slows guessing down, and ends sessions when their time is up. For any thread. */
final class Sessions implements AutoCloseable
{
    private static final int SESSIONS_OF_ONE_MAX = 16;
    private static final int CREDENTIAL_LENGTH_MAX = 256;

    private final Console.Settings settings;
    private final KnownPeople known;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();
    // Ten tries at once and then one a second, of an address and of a name.
    private final ClientLimits tries = new ClientLimits(new HttpSettings.Limits(0, 1, 1, 0, 0));
    // Asking the venue takes a media driver, and seconds where the password is wrong.
    private final Semaphore strangers = new Semaphore(2);
    private volatile BooleanSupplier accessReader = () -> false;

    /** A browser that is logged on. Its id is in a cookie, its token in a header of each POST. */
    record Session(String id, String token, Person person, Proof proof, Instant begun, AtomicReference<Instant> used)
    {
    }

    Sessions(final Console.Settings settings) throws IOException
    {
        this.settings = settings;
        known = new KnownPeople(settings.directory.resolve("people.json"), settings.venue, settings.clock);
    }

    /** Comes before any check of a password. Throws where it is malformed, or one try too many. */
    void countLogon(final String name, final String password, final String address)
    {
        if (name == null || !name.matches("[!-~]{1,64}") || password == null || password.isEmpty() ||
            password.length() > CREDENTIAL_LENGTH_MAX)
        {
            countTry(null, address);
            throw wrongLogon();
        }
        // Whoever guesses from elsewhere does not keep a person from his usual desk.
        countTry(known.cameLastFrom(name, address) ? null : name, address);
    }

    /** Begins a session with a new id, or throws an {@link ApiException} that says why not. */
    Session logOn(final String name, final String password, final String address) throws IOException
    {
        final Role knownRole = known.roleOf(name, password);
        final Session joined = knownRole == null ? null : join(name);
        if (joined != null)
        {
            return joined;
        }
        final Person person = admit(name, password, knownRole);
        final Session session = beginByPassword(person);
        if (person.isConnected())
        {
            known.remember(person, password, address);
        }
        return session;
    }

    Instant now()
    {
        return settings.clock.instant();
    }

    /** Throws where an address, or a name unless it is null, tries too often. */
    void countTry(final String name, final String address)
    {
        try
        {
            tries.request(address);
            if (name != null)
            {
                tries.requestOf(name);
            }
        }
        catch (final ApiException e)
        {
            throw tooMany();
        }
    }

    private Person admit(final String name, final String password, final Role knownRole) throws IOException
    {
        final int permits = knownRole == null ? 1 : 0;
        if (!strangers.tryAcquire(permits))
        {
            throw tooMany();
        }
        try
        {
            final Person person = new Person(name, knownRole, settings.logon(password.toCharArray()));
            final boolean hasAnswered = person.connect();
            if (!hasAnswered && (settings.singleSignOn != null || settings.factors != null))
            {
                throw new ApiException(503, "VENUE_AWAY", "the venue does not answer, and only it knows whose " +
                    "password is enough: use single sign-on or a second factor, or ./gavel status");
            }
            if (!hasAnswered && (knownRole == null || roleWhileAway(name, password) == null))
            {
                throw new ApiException(503, "VENUE_AWAY", "the venue does not answer, and this console has not seen " +
                    "this name with this password before: ./gavel status needs no logon");
            }
            if (person.isEnded())
            {
                if (knownRole != null)
                {
                    known.forget(name);
                }
                throw person.isRevoked() ? refusedByVenue() :
                    new ApiException(403, "NOT_PERMITTED", "the console is for operators and risk officers");
            }
            return person;
        }
        catch (final IllegalArgumentException e)
        {
            // The SDK refuses a name that no participant can have.
            throw wrongLogon();
        }
        finally
        {
            strangers.release(permits);
        }
    }

    // The venue refuses a password that is not enough as it does a wrong one.
    private ApiException refusedByVenue()
    {
        return settings.factors != null ? wrongLogon() : new ApiException(401, "WRONG_LOGON", "the name or the " +
            "password is wrong. If you have a second factor, use the console where you added it: this one checks none");
    }

    /** The reader passes the newest changes of access to {@link #onAccessChanged}, and says whether it could. */
    void readAccessBy(final BooleanSupplier reader)
    {
        accessReader = reader;
    }

    /** Learns the newest changes of access from a node that still runs. Throws where none tells them. */
    void requireNewestAccess()
    {
        if (!accessReader.getAsBoolean())
        {
            throw new ApiException(503, "VENUE_AWAY", "no node answers, so the console can't tell whose access has " +
                "changed: start a node on its machine. ./gavel status needs no logon");
        }
    }

    /** As {@link KnownPeople#roleOf}, after {@link #requireNewestAccess()}. */
    Role roleWhileAway(final String name, final String password)
    {
        if (known.roleOf(name, password) == null || !known.wasLetIn(name))
        {
            return null;
        }
        requireNewestAccess();
        return known.roleOf(name, password);
    }

    static ApiException wrongLogon()
    {
        return new ApiException(401, "WRONG_LOGON", "the name or the password is wrong");
    }

    private static ApiException tooMany()
    {
        return new ApiException(429, "TOO_MANY_LOGONS", "there were too many logons: try again in a few seconds")
            .withHeader("Retry-After", 2);
    }

    private synchronized Session join(final String name)
    {
        return people().stream().filter(person -> person.name().equals(name) && !person.isEnded()).findAny()
            .filter(person -> person.pass() == null).map(this::beginByPassword).orElse(null);
    }

    private Session beginByPassword(final Person person)
    {
        return begin(person, new Proof(person.isEmergency() ? Proof.EMERGENCY : Proof.PASSWORD, now()));
    }

    /** Begins a session for somebody whom the console has checked itself, also while the venue is away. */
    Session vouch(final String name, final Role role, final Pass pass, final Proof proof)
    {
        synchronized (this)
        {
            for (final Person each : people())
            {
                if (each.name().equals(name) && each.role() == role && each.pass() != null && !each.isEnded())
                {
                    return begin(each, proof);
                }
            }
        }
        final Person person = new Person(name, role, settings, pass);
        person.connect();
        if (person.isEnded())
        {
            person.close();
            throw new ApiException(403, "NOT_PERMITTED", "the venue refuses " + name + " a pass");
        }
        return begin(person, proof);
    }

    KnownPeople known()
    {
        return known;
    }

    synchronized Session begin(final Person person, final Proof proof)
    {
        sessions.values().stream().filter(each -> each.person == person)
            .sorted(Comparator.comparing(Session::begun).reversed()).skip(SESSIONS_OF_ONE_MAX - 1).forEach(this::end);
        final Instant now = settings.clock.instant();
        final Session session = new Session(
            Secrets.random() + Secrets.random(), Secrets.random(), person, proof, now, new AtomicReference<>(now));
        sessions.put(session.id, session);
        return session;
    }

    /** Null where there is none, or its time is up. A page that refreshes itself does not count as use. */
    Session find(final String id, final boolean isUse)
    {
        final Session session = id == null ? null : sessions.get(id);
        if (session == null || isOver(session))
        {
            return null;
        }
        if (isUse)
        {
            session.used.set(settings.clock.instant());
        }
        return session;
    }

    private boolean isOver(final Session session)
    {
        final Instant now = settings.clock.instant();
        // After the clock was set back, nobody knows for how long the session has been idle.
        final boolean isSetBack = now.plusSeconds(60).isBefore(session.used.get());
        return isSetBack || session.person.isEnded() || now.isAfter(session.used.get().plus(settings.sessionIdle)) ||
            now.isAfter(session.begun.plus(settings.sessionMax)) || session.proof.hasEnded(now);
    }

    synchronized void end(final Session session)
    {
        if (sessions.remove(session.id) != null && !people().contains(session.person))
        {
            session.person.close();
        }
    }

    /** Ends somebody's sessions but one, which may be null. */
    void endAllOf(final String name, final Session kept)
    {
        sessions.values().stream().filter(each -> each != kept && each.person.name().equals(name)).forEach(this::end);
    }

    /** Lets the sessions of somebody go on, whose enrolment has just got a new id for a recovery code. */
    void onRecoveryCodeUsed(final StaffLogon logon)
    {
        for (final Session each : sessions.values())
        {
            final boolean isHis = each.person.name().equals(logon.name());
            if (isHis && FactorStore.areOfSameFactors(each.proof.enrolment(), logon.factorId()))
            {
                each.proof.enrolment(logon.factorId());
                each.person.pass().holder(logon);
            }
        }
    }

    /** Ends what is over, and connects those who logged on while the venue was away. For one thread. */
    void tend()
    {
        // Unless he has logged on anew since.
        sessions.values().stream().filter(each -> each.person.isRevoked()).forEach(each ->
        {
            if (people().stream().noneMatch(other -> other.name().equals(each.person.name()) && !other.isEnded()))
            {
                onAccessChanged(each.person.name(), settings.clock.millis());
            }
        });
        sessions.values().stream().filter(this::isOver).forEach(this::end);
        people().forEach(Person::connect);
    }

    /** What the console knew of somebody before this time no longer lets him in while the venue is away. */
    void onAccessChanged(final String name, final long timeMs)
    {
        known.forgetBefore(name, timeMs);
        known.forgetBefore(name + KnownPeople.WITH_FACTOR, timeMs);
    }

    private List<Person> people()
    {
        return sessions.values().stream().map(Session::person).distinct().toList();
    }

    @Override
    public void close()
    {
        sessions.values().forEach(this::end);
    }
}
