package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.client.StaffDesk;
import io.gavel.factor.FactorSettings;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/** A venue with an emergency logon, and a console that checks second factors by a clock that the test moves. */
final class FactorVenue implements AutoCloseable
{
    private static final String KEY = "a-key-for-the-factors-of-32-or-more";

    final ConsoleVenue rig;
    final StaffDesk staff;
    volatile Instant now = Instant.now().plus(1, ChronoUnit.HOURS);
    Console console;

    FactorVenue(final ConsoleVenue rig) throws IOException
    {
        this.rig = rig;
        staff = rig.venue.operator().staff();
        add("console", Role.MARKET_DATA_READER, LogonKind.CONSOLE);
        add("sealed", Role.OPERATOR, LogonKind.EMERGENCY);
        TradedVenue.done(staff.setKind(staff.find("operator").join().orElseThrow().participantId(), LogonKind.SERVICE));
        console = new Console(settings(4));
    }

    private void add(final String name, final Role role, final LogonKind kind)
    {
        final long id = rig.venue.operator().addParticipant(name, ConsoleVenue.PASSWORD.toCharArray(), role).join()
            .resultId();
        TradedVenue.done(staff.setKind((int)id, kind));
    }

    Console.Settings settings(final int connectionId)
    {
        final Console.Settings settings = rig.settings(connectionId);
        settings.clock = () -> now;
        settings.ownPassword = ConsoleVenue.PASSWORD.toCharArray();
        settings.factors = new FactorSettings(KEY, null);
        return settings;
    }

    /** On the same port. */
    void restart(final Consumer<Console.Settings> change) throws IOException
    {
        final Console.Settings settings = settings(4);
        settings.port = URI.create(console.url()).getPort();
        change.accept(settings);
        console.close();
        console = new Console(settings);
    }

    void allowPasskeysAt(final String origin) throws IOException
    {
        restart(settings -> settings.factors = new FactorSettings(KEY, URI.create(origin)));
    }

    void logOnBySdk(final String name, final String password)
    {
        GavelClient.connect(rig.settings(9).logon(password.toCharArray()).participant(name)).close();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(console, rig);
    }
}
