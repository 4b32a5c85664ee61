package io.gavel.chaos.simulation;

import io.gavel.client.StaffDesk;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** How staff log on, in a {@link Comparison}. These steps end a story, as each needs those before it. */
final class ComparedStaff
{
    enum Kind
    {
        CONSOLE, EMERGENCY, OPERATOR_AS_SERVICE, OFFICER_AS_SERVICE, DEMAND, ADMIT, FACTOR, PASS
    }

    private ComparedStaff()
    {
    }

    static CompletableFuture<?> send(final Kind kind, final long seed, final ComparedVenue venue)
    {
        final StaffDesk desk = venue.admin().staff();
        // A shortened story may lack the console.
        final StaffDesk console = null == venue.console ? desk : venue.console.api().operator().staff();
        final Role role = 0 == seed % 2 ? Role.OPERATOR : Role.RISK_OFFICER;

        return switch (kind)
        {
            case CONSOLE -> addConsole(venue);
            case EMERGENCY -> desk.setKind(add(venue, Role.OPERATOR), LogonKind.EMERGENCY);
            case OPERATOR_AS_SERVICE -> desk.setKind(0, LogonKind.SERVICE);
            case OFFICER_AS_SERVICE -> desk.setKind(ComparedVenue.OFFICER_ID, LogonKind.SERVICE);
            case DEMAND -> desk.demand(true);
            case ADMIT -> console.admit("paula", "issuer", "subject", role);
            case FACTOR -> console.setFactor(add(venue, role), 0, seed);
            case PASS -> console.grantPass(venue.await(console.find(add(venue, role))).orElseThrow(),
                "a pass of more than twenty letters".toCharArray(), Duration.ofMinutes(1));
        };
    }

    private static CompletableFuture<?> addConsole(final ComparedVenue venue)
    {
        final int id = add(venue, Role.MARKET_DATA_READER);
        venue.console = venue.load.connect(id, false);

        return venue.admin().staff().setKind(id, LogonKind.CONSOLE);
    }

    private static int add(final ComparedVenue venue, final Role role)
    {
        final String name = "p" + venue.first().participants().count();

        return (int)venue.await(venue.admin().addParticipant(name, "secret".toCharArray(), role)).resultId();
    }
}
