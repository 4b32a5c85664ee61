package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import org.junit.jupiter.api.Test;

import static io.gavel.ops.cli.VenueOptions.done;

class CourierLogonTest
{
    private static final char[] PASSWORD = Sandbox.PASSWORD.toCharArray();

    @Test
    void shouldAddACourierThatCanLogOnUnderTheDemandOnStaff() throws InterruptedException
    {
        try (Sandbox sandbox = Sandbox.start(); GavelClient client = GavelClient.connect(sandbox.context("operator")))
        {
            final GavelOperator operator = client.operator();
            add(operator, Role.MARKET_DATA_READER, LogonKind.CONSOLE);
            add(operator, Role.OPERATOR, LogonKind.EMERGENCY);
            done(operator.staff().setKind(0, LogonKind.SERVICE));
            done(operator.staff().demand(true));

            FolderShards.addCourier(client, PASSWORD);

            GavelClient.connect(sandbox.context(NewShards.COURIER)).close();
        }
    }

    private static void add(final GavelOperator operator, final Role role, final LogonKind kind)
        throws InterruptedException
    {
        final long id = operator.addParticipant(kind.name(), PASSWORD, role).join().resultId();
        done(operator.staff().setKind((int)id, kind));
    }
}
